/**
 * Limits on the size of a model. A few lines of YAML can ask for any number of components, or for the product
 * of two such numbers, so components are counted before they are created and compilation stops at the first
 * excess.
 */

import type { KeyPath } from "../paths.ts";
import type { Diagnostic } from "../schema/config-node.ts";

/**
 * The limits on the size of a model, such as its number of hosts. They are chosen so that one worker can hold
 * a model in a few gigabytes and simulate it in minutes.
 */
export const MODEL_SIZE_LIMITS = {
  clusters: 1000,
  services: 2000,
  domains: 200_000,
  hosts: 50_000,
  "groups of instances": 50_000,
  instances: 500_000,
  "ways to fail": 2_000_000,
  /**
   * The maximum number of references in the whole model from a component to a dependency, a placement rule or
   * a common cause.
   */
  ties: 10_000_000,
  /**
   * The maximum number of failure domains that the compiler examines in total to resolve dependencies. For
   * example, resolving a host's `1 of switch` means searching for switches in its rack, then in each larger
   * enclosing location.
   */
  searches: 30_000_000,
  "failures in a history": 10_000_000,
} as const;

/**
 * The wording that error messages use for those keys of `MODEL_SIZE_LIMITS` that users would not understand.
 */
const LABELS: Partial<Record<keyof typeof MODEL_SIZE_LIMITS, string>> = {
  "groups of instances": "instance groups",
  "ways to fail": "failure modes across all components",
  ties: "dependencies between components",
  searches: "dependency lookups",
  "failures in a history": "failures per replication",
};

/** The maximum length of a chain of nested or dependent components. */
export const CHAIN_DEPTH_MAX = 100;

/** Signals that a scenario exceeds a size limit, which stops compilation immediately. */
export class ModelTooLargeError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(path: KeyPath, message: string) {
    super(message);
    this.diagnostic = { path, message };
  }
}

/** Keeps running totals of what the compiler creates, and enforces `MODEL_SIZE_LIMITS`. */
export class ModelSizeLimiter {
  readonly #taken = new Map<keyof typeof MODEL_SIZE_LIMITS, number>();

  /**
   * Counts `count` more items of the kind `what` toward the model's size limit. If the limit is exceeded,
   * throws a ModelTooLargeError that points to the scenario entry at `path`.
   */
  take(what: keyof typeof MODEL_SIZE_LIMITS, count: number, path: KeyPath): void {
    const total = (this.#taken.get(what) ?? 0) + count;
    this.#taken.set(what, total);
    if (total <= MODEL_SIZE_LIMITS[what]) return;
    const label = LABELS[what] ?? what;
    const advice =
      what === "failures in a history"
        ? "shorten the horizon"
        : "simulate a smaller part of the infrastructure";
    throw new ModelTooLargeError(
      path,
      `this brings the scenario to more than ${MODEL_SIZE_LIMITS[what].toLocaleString("en-US")} ${label}; check the numbers, or ${advice}`,
    );
  }
}

/**
 * Throws a ModelTooLargeError if a graph of `count` nodes, whose edges `next` returns, has a chain longer
 * than `CHAIN_DEPTH_MAX`. Cycles are not reported here.
 */
export function checkChainDepth(
  count: number,
  next: (node: number) => readonly number[],
  pathOf: (node: number) => KeyPath,
): void {
  const depths = new Int32Array(count).fill(-1);
  const depthOf = (node: number, above: number): number => {
    if (depths[node] < 0 && above <= CHAIN_DEPTH_MAX) {
      depths[node] = 0;
      depths[node] = next(node).reduce(
        (deepest, other) => Math.max(deepest, 1 + depthOf(other, above + 1)),
        0,
      );
    }
    if (above + Math.max(0, depths[node]) <= CHAIN_DEPTH_MAX) return depths[node];
    throw new ModelTooLargeError(
      pathOf(node),
      `this dependency chain is more than ${CHAIN_DEPTH_MAX} levels deep`,
    );
  };
  for (let node = 0; node < count; node++) depthOf(node, 0);
}
