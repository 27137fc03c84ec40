/// <reference lib="esnext.disposable" preserve="true" />
/** The public API: `import { loadScenario, run, compare, advise, size } from "quorate"`. */
export type { Advice, AdvisedChange } from "./analysis/advise/advice.ts";
export type { ComparisonRecommendation } from "./analysis/compare/choice.ts";
export type { SizedDesign, Sizing } from "./analysis/size/sizing.ts";
export type { Difference } from "./analysis/study/differences/difference.ts";
export type { SweepRecommendation } from "./analysis/sweep/conclusions/recommendation.ts";
export type { WhatIfAnswer, WhatIfCheck, WhatIfRoll, WhatIfTable } from "./analysis/whatif/answer.ts";
export { type AdviseOptions, advise } from "./api/advise.ts";
export { type Batch, type BatchOptions, batch } from "./api/batch.ts";
export { type Comparison, compare, type RunOptions, run } from "./api/run.ts";
export {
  type Changes,
  type LoadedScenario,
  loadScenario,
  parseScenario,
  type ScenarioValue,
} from "./api/scenario.ts";
export { type SizeOptions, size } from "./api/size.ts";
export type { DesignRow, StudyTables } from "./api/study.ts";
export { type SweepOptions, type SweepResult, type SweepRow, type SweepValue, sweep } from "./api/sweep.ts";
export { type WhatIfOptions, whatif, whatifTable } from "./api/whatif.ts";
export type { Result, ServiceResult } from "./metrics/estimates/result.ts";
export type { Conclusion } from "./report/views/compare/conclusion.ts";
export type { Progress } from "./runner/pool/progress.ts";
export { type Problem, ScenarioError } from "./scenario/index.ts";
export type { Interval } from "./statistics/interval.ts";
export { ResultsError } from "./storage/results-error.ts";
export { version } from "./version.ts";
export type { Warning } from "./warnings/warning.ts";
