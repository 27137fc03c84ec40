/** What src/api/ calls so that programs written against 0.1.0 keep working. */
export { compatibleComparison, compatibleResult } from "./results.ts";
export { DEFAULT_REPLICATIONS, legacyDefaults } from "./run-defaults.ts";
export type { Difference, MetricRow, Result, RunResult, ServiceEstimates, ServiceResult } from "./types.ts";
