/** The defaults of `run`, `compare` and `sweep` for scenario files of 0.1.0. */

import type { Model } from "../../model/model.ts";
import type { Method } from "../../runner/method.ts";
import { AS_STATED, legacyDefaults, statesPrecision } from "../api/run-defaults.ts";

interface Given {
  readonly method?: Method;
  readonly replications?: number;
  readonly precision?: number;
}

/** The options of scenarios that are run together. Their size is what the options say, else the precision that services state, else the largest `replications`. */
export function withLegacyDefaults<Options extends Given>(
  options: Options,
  models: readonly Model[],
): Options {
  const { method, replications } = legacyDefaults(models);
  const hasSize = options.replications !== undefined || options.precision !== undefined;
  const size = statesPrecision(models) ? { precision: AS_STATED } : { replications };
  return { ...options, method: options.method ?? method, ...(!hasSize && size) };
}

/** A sweep ignores the precision of services, and a selection has its own limit. */
export function withLegacySweepDefaults<Options extends Given & { readonly select?: boolean }>(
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
