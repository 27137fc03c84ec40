/** The sentinel for a missing index, such as no host, no incident or no stream. */
export const NONE = -1;
