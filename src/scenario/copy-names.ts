/** The names of the copies that `per` makes of a cluster, service, team or hazard. */

/** The maximum number of copies of one entry. */
export const COPIES_MAX = 1000;

/** Returns the name of the copy of `entry` at `position`, counted from 0. */
export function copyName(entry: string, position: number): string {
  return `${entry}-${position + 1}`;
}

export function entryOfCopy(copy: string): string {
  return copy.slice(0, copy.lastIndexOf("-"));
}
