/** How sure an answer is: what luck leaves open, what the inputs do, and which of them to measure. */
import type { Result, ServiceResult } from "../../experiment/result/result.ts";
import { formatPrecision, precisionReached } from "../../experiment/run/precision.ts";
import { formatExactPercent } from "../../format/format.ts";
import { grouped } from "../../format/grouped.ts";
import { fromTo, TIME } from "../../format/rough.ts";
import { parsePath } from "../../scenario/paths.ts";
import type { Sentence } from "./brief.ts";
import { isInDoubt } from "./services.ts";

/** Of the services that are told; an input is named once, with the first service that hangs on it most. */
export function surenessSentences(result: Result, services: readonly ServiceResult[]): Sentence[] {
  if (services.length === 0) return [];
  const doubted = grouped(services.filter(isInDoubt), ({ each }) => each.doubt_share[0].of);
  const measures = doubted.map(([input, [{ name, metrics, each }]]) => {
    const { middle } = result.run.unknowns?.find((one) => one.name === input) ?? {};
    const given = fromTo(each.downtime_per_year_given[0].value, TIME);
    return `Measure ${inputInWords(input)} first: ${name} is down ${fromTo(metrics.downtime_per_year, TIME)} a year; if that proves to be ${middle}, ${given}.`;
  });
  return [intervalsSentence([result], services), ...measures].map((text) => ({ text }));
}

/** What the intervals of these runs are due to. */
export function intervalsSentence(runs: readonly Result[], services: readonly ServiceResult[]): string {
  const intervals = `Intervals at ${formatExactPercent(runs[0].run.confidence)}`;
  const { size } = new Set(runs.flatMap(({ run }) => run.unknowns ?? []).map(({ name }) => name));
  if (size === 0) return `${intervals}, by luck alone: all inputs are taken as known.`;
  const reached = services.flatMap((service) => precisionReached(service) ?? []);
  const luck = reached.length === 0 ? "" : ` (${formatPrecision(Math.max(...reached))})`;
  return `${intervals}, by ${size} unknown input${size === 1 ? "" : "s"} and by luck${luck}.`;
}

/** Keys that only say what kind of thing follows. */
const SECTIONS = ["domains", "clusters", "hosts", "instances", "services", "changes", "people", "failures"];

/** `array outage mtbf` of `domains.array.failures.outage.mtbf` */
export function inputInWords(path: string): string {
  return parsePath(path)
    .filter((key, i, all) => i % 2 === 1 || i === all.length - 1 || !SECTIONS.includes(key))
    .join(" ");
}
