/** Why a host or node refuses a VM or pod, in both grammatical numbers: "is cordoned" and "are cordoned". */
export interface HostRefusal {
  readonly singular: string;
  readonly plural: string;
}

/** Returns the refusal "is `state`" with its plural, such as "is cordoned" and "are cordoned". */
export function refusalForState(state: string): HostRefusal {
  return { singular: `is ${state}`, plural: `are ${state}` };
}

/** Returns a refusal with the wording "lacks `thing`" for one host, and "lack `thing`" for several. */
export function refusalForLackOf(thing: string): HostRefusal {
  return { singular: `lacks ${thing}`, plural: `lack ${thing}` };
}
