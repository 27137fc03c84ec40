/** A site at one moment of a history, for what is drawn once. */
import { Recorder } from "../../analysis/live/recorder.ts";
import type { History } from "../../analysis/replay/history.ts";
import type { Model } from "../../model/model.ts";
import type { Moment } from "../../model/moment.ts";
import { type Fates, fatesOf, LOOK_AHEAD, lossesOf } from "./fates.ts";
import { counted } from "./names.ts";
import { partsInSight, planOf, type SitePlan } from "./plan.ts";

export interface Still {
  readonly plan: SitePlan;
  readonly moment: Moment;
  readonly fates: Fates;
}

/** Of a folded site, where each takes long; the outermost come first. */
const TRIED_MAX = 24;

/** Simulates up to a time, s, and from there the loss of each part in sight. */
export function stillOf(model: Model, history: History, time: number): Still {
  const plan = planOf(model);
  const recorder = new Recorder(model, history);
  const parts = partsInSight(plan).slice(0, plan.scale === "folded" ? TRIED_MAX : undefined);
  const fates = fatesOf(parts, recorder.lookAhead(time, lossesOf(plan, parts), LOOK_AHEAD));
  return { plan, moment: recorder.momentAt(time), fates };
}

/** What a reader must know where a part without letters may not have been tried; otherwise empty. */
export function untriedOf({ plan, fates }: Still): string {
  if (plan.scale !== "folded") return "";
  if (fates.size === 0) return "The topology is too large to simulate the failure of each host.";
  return `Because the topology is large, failures were simulated for only ${counted(fates.size, "failure domain")}.`;
}
