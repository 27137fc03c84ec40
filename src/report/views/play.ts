/** The terminal output of `quorate play`: a summary of the moment at which the page opens. */
import { formatDayTime } from "../../text/format/day-time.ts";
import { type Blocks, type Line, quiet, text } from "../document/document.ts";
import { servicesDown, troublesAt } from "../narrative/troubles.ts";
import { fateSentences } from "../topology/fates.ts";
import { type Still, untriedOf } from "../topology/still.ts";

const IMPACTS_MAX = 8;

/** `time` is the moment of `still`, in seconds. */
export function playView(file: string, still: Still, time: number): Blocks {
  const state = stateText(still);
  const impacts = impactLines(still);
  return text(
    (time > 0 || state !== "") && `State at ${formatDayTime(time)}. ${state || "All components are up."}`,
    ...impacts.slice(0, IMPACTS_MAX),
    impacts.length > IMPACTS_MAX && "The playground shows the impact of the other components.",
    impactRemark(still),
    quiet(`Playground (one offline HTML file): ${file}`),
  );
}

/** Lists the services that are down and the components that are not healthy. Empty if there are none. */
export function stateText({ plan, moment }: Still): string {
  const down = servicesDown(plan, moment);
  const services = down === "" ? [] : [{ what: "Services down", who: down }];
  return [...services, ...troublesAt(plan, moment)].map(({ what, who }) => `${what}: ${who}.`).join(" ");
}

/** Describes the outages that the failure of a single host or failure domain would cause. */
export function impactLines({ plan, fates }: Still): Line[] {
  return fateSentences(plan, fates).map(({ text, lasts }) => ({ text, tone: lasts ? "bad" : "warn" }));
}

/** Says that `impactLines` is incomplete, or that it is empty. Returns undefined otherwise. */
export function impactRemark(still: Still): string | undefined {
  const none = "No single failure of a host or failure domain adds 10 s or more of downtime within 1 h.";
  return untriedOf(still) || (impactLines(still).length === 0 ? none : undefined);
}
