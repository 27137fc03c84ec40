/**
 * How large a model can be. A few lines can ask for any number of things, and for the product of two such numbers: what is too much
 * is found before it is made, and ends compiling at once.
 */

import type { Path } from "../paths.ts";
import type { Finding } from "../schema/given.ts";

/** What one worker can hold in a few gigabytes, and get through in minutes. */
export const MOST = {
  clusters: 1000,
  services: 2000,
  domains: 200_000,
  hosts: 50_000,
  "groups of instances": 50_000,
  instances: 500_000,
  "ways to fail": 2_000_000,
  /** Between a thing and what it needs, is kept from, or can be hit by. */
  ties: 10_000_000,
  /** Looks at a domain, to find the nearest. */
  searches: 30_000_000,
  "failures in a history": 10_000_000,
} as const;

/** How error messages name the limits whose keys are internal terms. */
const LABELS: Partial<Record<keyof typeof MOST, string>> = {
  "groups of instances": "instance groups",
  "ways to fail": "failure modes across all components",
  ties: "dependencies between components",
  searches: "dependency lookups",
  "failures in a history": "failures per replication",
};

/** Things in each other, or each needing the next. */
export const DEEPEST = 100;

export class TooLarge extends Error {
  readonly finding: Finding;

  constructor(path: Path, message: string) {
    super(message);
    this.finding = { path, message };
  }
}

export class Limits {
  readonly #taken = new Map<keyof typeof MOST, number>();

  /** Counts what is about to be made for what stands at a path. Throws TooLarge. */
  take(what: keyof typeof MOST, count: number, path: Path): void {
    const total = (this.#taken.get(what) ?? 0) + count;
    this.#taken.set(what, total);
    if (total <= MOST[what]) return;
    const called = LABELS[what] ?? what;
    const remedy =
      what === "failures in a history"
        ? "shorten the horizon"
        : "simulate a smaller part of the infrastructure";
    throw new TooLarge(
      path,
      `this brings the scenario to more than ${MOST[what].toLocaleString("en-US")} ${called}; check the numbers, or ${remedy}`,
    );
  }
}

/** Throws TooLarge if one of so many things begins a chain that is too long to be followed. Circles are for others to find. */
export function checkDepth(
  count: number,
  next: (one: number) => readonly number[],
  pathOf: (one: number) => Path,
): void {
  const depths = new Int32Array(count).fill(-1);
  const depthOf = (one: number, above: number): number => {
    if (depths[one] < 0 && above <= DEEPEST) {
      depths[one] = 0;
      depths[one] = next(one).reduce((most, other) => Math.max(most, 1 + depthOf(other, above + 1)), 0);
    }
    if (above + Math.max(0, depths[one]) <= DEEPEST) return depths[one];
    throw new TooLarge(pathOf(one), `this dependency chain is more than ${DEEPEST} levels deep`);
  };
  for (let one = 0; one < count; one++) depthOf(one, 0);
}
