/** Checks the options that choose the designs of a sweep. */
import { UsageError } from "../../../usage-error.ts";
import type { DesignGenerationMethod } from "./design.ts";

/**
 * The options of `sweep` that determine which designs are simulated, and how many replications they
 * get.
 */
export interface SweepDesignOptions {
  readonly latin?: number;
  readonly morris?: number;
  readonly sobol?: number;
  readonly oneAtATime?: boolean;
  readonly select?: boolean;
  readonly indifference?: number;
  readonly replications?: number;
  readonly precision?: unknown;
}

/** Returns the method that the options select. Throws a UsageError if they conflict. */
export function designMethodFromOptions(
  options: SweepDesignOptions,
  hasTable: boolean,
): DesignGenerationMethod {
  const { latin, morris, sobol, oneAtATime, select, indifference } = options;
  const designs = Object.entries({ latin, morris, sobol, "one-at-a-time": oneAtATime || undefined })
    .filter(([, value]) => value !== undefined)
    .map(([name]) => `--${name}`);
  if (designs.length > 1)
    throw new UsageError(`${designs.join(" and ")} cannot be combined; specify only one of them`);
  if (hasTable && designs.length > 0)
    throw new UsageError(`--designs and ${designs[0]} cannot be combined; specify only one of them`);
  if (select && designs.length > 0 && latin === undefined)
    throw new UsageError(`--select cannot be combined with ${designs[0]}; use it alone or with --latin`);
  if (select && options.replications === 1)
    throw new UsageError(
      "--select requires at least two replications per design; increase or omit --replications",
    );
  if (select && options.precision !== undefined)
    throw new UsageError(
      "--select cannot be combined with --precision; use --indifference to make it more exact",
    );
  if (indifference !== undefined && !select) throw new UsageError("--indifference requires --select");
  if (hasTable) return { kind: "table" };
  if (latin !== undefined) return { kind: "latin", size: latin };
  if (morris !== undefined) return { kind: "morris", size: morris };
  if (sobol !== undefined) return { kind: "sobol", size: sobol };
  return { kind: oneAtATime ? "one-at-a-time" : "grid" };
}
