/** The entry point through which src/api/ keeps programs written for release 0.1.0 working. */
export { withLegacyComparisonFields, withLegacyResultFields } from "./results.ts";
export { LEGACY_DEFAULT_REPLICATIONS, legacyDefaultRunOptions } from "./run-defaults.ts";
export type { Difference, MetricRow, Result, RunResult, ServiceEstimates, ServiceResult } from "./types.ts";
