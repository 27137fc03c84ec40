/** Warns where the simulated time does not stand for the long run. */

import { isScriptOnly } from "../model/injection/without-random-faults.ts";
import type { Model } from "../model/model.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { YEAR } from "../text/units.ts";
import type { ScenarioFinding } from "./warning.ts";

export function longRunFindings({ scenario }: ResolvedScenario, model: Model): ScenarioFinding[] {
  if (model.start.state === "settled" || scenario.only === "script" || isScriptOnly(model)) return [];
  // An explicit warm-up discards the beginning, so the results are not those of the first year.
  return model.warmUp >= YEAR ? [] : [{ code: "first-year", parts: [], path: ["initialState"] }];
}
