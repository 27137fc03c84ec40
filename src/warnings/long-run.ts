/** Warns where the simulated time does not stand for the long run. */
import { isScriptOnly } from "../model/injection/without-random-faults.ts";
import type { Model } from "../model/model.ts";
import { processesWithoutLongRun } from "../model/start/no-long-run.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { causeDisplayName } from "../text/format/cause-name.ts";
import { YEAR } from "../text/units.ts";
import type { ScenarioFinding } from "./warning.ts";

export function longRunFindings({ scenario }: ResolvedScenario, model: Model): ScenarioFinding[] {
  if (scenario.only === "script" || isScriptOnly(model)) return [];
  // After an explicit warm-up of a year, the results are not those of the first year.
  const isFirstYear = model.warmUp < YEAR;
  if (model.start.state === "new")
    return isFirstYear ? [{ code: "first-year", parts: [], path: ["initialState"] }] : [];
  return [...shortWarmUp(model), ...(isFirstYear && model.horizon < 2 * YEAR ? withoutLongRun(model) : [])];
}

function shortWarmUp({ start: { warmUp, unsettled } }: Model): ScenarioFinding[] {
  if (unsettled === undefined) return [];
  const figures = { needed_s: unsettled.needs, warm_up_s: warmUp };
  return [{ code: "short-warm-up", parts: [causeDisplayName(unsettled.name)], figures, path: [] }];
}

function withoutLongRun(model: Model): ScenarioFinding[] {
  const { processes, causes, hosts } = model;
  const names = new Set([
    ...[...processesWithoutLongRun(model)].map((index) => causeDisplayName(causes[processes[index].cause])),
    ...hosts.flatMap(({ name, joins }) => (joins === undefined ? [] : name)),
  ]);
  return names.size === 0 ? [] : [{ code: "no-long-run", parts: [...names], path: [] }];
}
