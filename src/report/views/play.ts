/**
 * Builds the terminal output of `quorate play`: a text summary of the state in which the browser playground
 * opens.
 */
import { formatDayTime } from "../../text/format/day-time.ts";
import { type Blocks, type Line, quiet, text } from "../document/document.ts";
import { servicesDownText, statusLines } from "../narrative/status.ts";
import { blastRadiusSentences } from "../topology/blast-radius.ts";
import { placementNote, type SiteSnapshot, untestedNote } from "../topology/snapshot.ts";

const IMPACTS_MAX = 8;

/** Summarizes the playground that was written to `file`. `time` is the time of `snapshot`, in seconds. */
export function playView(file: string, snapshot: SiteSnapshot, time: number): Blocks {
  const state = stateText(snapshot);
  const impacts = blastRadiusLines(snapshot);
  return text(
    (time > 0 || state !== "") && `State at ${formatDayTime(time)}. ${state || "All components are up."}`,
    ...impacts.slice(0, IMPACTS_MAX),
    impacts.length > IMPACTS_MAX && "The playground shows the impact of the other components.",
    blastRadiusCaveat(snapshot),
    quiet(`Playground (one offline HTML file): ${file}`),
  );
}

/** Lists the services that are down and the unhealthy components. Returns "" if there are none. */
export function stateText({ plan, moment }: SiteSnapshot): string {
  const down = servicesDownText(plan, moment);
  const services = down === "" ? [] : [{ what: "Services down", who: down }];
  return [...services, ...statusLines(plan, moment)].map(({ what, who }) => `${what}: ${who}.`).join(" ");
}

/** Describes the outages that the failure of a single host or failure domain would cause. */
export function blastRadiusLines({ plan, blastRadii }: SiteSnapshot): Line[] {
  return blastRadiusSentences(plan, blastRadii).map(({ text, lasts }) => ({
    text,
    tone: lasts ? "bad" : "warn",
  }));
}

/**
 * Returns a note if some single failures were not tested, if no single failure adds downtime, or if the
 * initial placement is random.
 */
export function blastRadiusCaveat(snapshot: SiteSnapshot): string | undefined {
  const none = "No single failure of a host or failure domain adds 10 s or more of downtime within 1 h.";
  const remark = untestedNote(snapshot) || (blastRadiusLines(snapshot).length === 0 ? none : "");
  return `${remark} ${placementNote(snapshot)}`.trim() || undefined;
}
