/** Decides whether to make one change, as a study of the designs before and after it. */
import { type Decision, decide } from "../study/decision/decide.ts";
import type { RankedDesign } from "../study/decision/design.ts";
import type { Evidence } from "../study/decision/evidence.ts";
import { ALL_SERVICES } from "../study/differences/difference.ts";
import { type DowntimeSaving, isSignificantSaving } from "./savings.ts";

const BEFORE = 0;
const AFTER = 1;

export interface ChangeChoice {
  readonly isWorthwhile: boolean;
  /** The key of an assumed component, without whose failures the change would not be worthwhile. */
  readonly guess?: string;
}

/** A saving below `threshold` is negligible. The effort of the change counts as a cost, so it loses a tie. */
export function chooseChange(saving: DowntimeSaving, threshold: number): ChangeChoice {
  const { weighted, guessed } = saving;
  const service = { name: ALL_SERVICES, negligible: threshold };
  const designs: RankedDesign[] = [
    { number: BEFORE, cost: 0, services: [{ ...service, downtime: weighted, guessed }] },
    { number: AFTER, cost: 1, services: [{ ...service, downtime: { estimate: 0, lower: 0, upper: 0 } }] },
  ];
  const rule = { criterion: "downtime", service: 0, services: 1, hasSlo: false } as const;
  const { best, guess }: Decision = decide(designs, rule, { differenceOf: differencesOf(saving, threshold) });
  return { isWorthwhile: best === AFTER, guess: guess?.setting };
}

function differencesOf(saving: DowntimeSaving, threshold: number): Evidence["differenceOf"] {
  const { estimate, upper } = saving.weighted;
  return (_earlier, later, { metric }) => {
    if (metric !== "downtime_per_year") return undefined;
    const lower = saving.weightedAtLeast;
    if (later === AFTER) return { estimate: -estimate, lower: -upper, upper: -lower, verdict: "undecided" };
    return {
      estimate,
      lower,
      upper,
      verdict: isSignificantSaving(saving, threshold) ? "worse" : "undecided",
    };
  };
}
