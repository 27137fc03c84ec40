/** The defaults of `run`, `compare` and `sweep` for scenario files of 0.1.0. */

import type { Model } from "../../model/model.ts";
import type { Method } from "../../runner/method.ts";
import { AS_STATED, legacyDefaults, statesPrecision } from "../api/run-defaults.ts";

interface SizeOptions {
  readonly method?: Method;
  readonly replications?: number;
  readonly precision?: number;
}

/**
 * Fills in the default run options of release 0.1.0 for scenarios that run together. The number of
 * replications comes from `options`, or else from the target precision that services state, or else from the
 * largest `replications` in the files.
 */
export function withLegacyDefaults<Options extends SizeOptions>(
  options: Options,
  models: readonly Model[],
): Options {
  const { method, replications } = legacyDefaults(models);
  const hasSize = options.replications !== undefined || options.precision !== undefined;
  const size = statesPrecision(models) ? { precision: AS_STATED } : { replications };
  return { ...options, method: options.method ?? method, ...(!hasSize && size) };
}

/**
 * Fills in the default sweep options of release 0.1.0. Per-service precision targets are ignored, and
 * `--select` keeps its own replication limit.
 */
export function withLegacySweepDefaults<Options extends SizeOptions & { readonly select?: boolean }>(
  options: Options,
  model: Model,
): Options {
  const { method, replications } = legacyDefaults([model]);
  return {
    ...options,
    method: options.method ?? method,
    replications: options.replications ?? (options.select ? undefined : replications),
  };
}
