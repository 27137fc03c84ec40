/** Histories that are simulated unless somebody says how many, or how exactly: enough for a first look. */
export const HISTORIES = 200;
