/** The answer in plain words: sentences made from the estimates of a run. */
import type { ValueFor } from "../../experiment/metrics/metric.ts";
import { REPLICATIONS_TO_DECIDE_MIN } from "../../experiment/metrics/service/objective.ts";
import type { RunManifest } from "../../experiment/result/manifest.ts";
import type { ServiceEstimates, ServiceResult, SetResult } from "../../experiment/result/result.ts";
import {
  type Estimate,
  formatAvailability,
  formatCount,
  formatDuration,
  formatDurationInterval,
  formatExactPercent,
  formatNumber,
  formatPart,
} from "../../format/format.ts";
import { joined } from "../../format/joined.ts";
import { formatReplicationsToDecide } from "../../format/objective.ts";
import { formatSpan } from "../../format/span.ts";
import { type Content, type Html, html } from "./html.ts";

/** Root causes are named until they make up this much of the downtime together, and at most so many. */
const MOST_OF_IT = 0.7;
const CAUSES_MAX = 3;
/** A share of the downtime that is worth naming. */
const CAUSE_MIN = 0.05;

/** What came of the objectives, in a few words for the head of a page. */
export function verdictOnObjectives(services: readonly ServiceEstimates[]): string {
  const [first] = services;
  if (first === undefined) return "No replication was finished";
  const stated = services.flatMap(({ thresholds }) => thresholds);
  if (stated.length === 0) return "How often it is down, and why";
  const of = (verdict: string) => stated.filter((one) => one.verdict === verdict).length;
  const [met, missed, open] = [of("met"), of("missed"), of("undecided")];
  if (stated.length === 1) {
    if (open === 1) return "Whether the objective is met is undecided";
    return `The objective ${met === 1 ? "is met" : "is not met"}`;
  }
  if (met === stated.length) return `All ${met} objectives are met`;
  if (missed === stated.length) return `None of ${missed} objectives is met`;
  const counts = [
    ...(missed > 0 ? [`${missed} not met`] : []),
    ...(met > 0 ? [`${met} met`] : []),
    ...(open > 0 ? [`${open} undecided`] : []),
  ];
  return `Of ${stated.length} objectives ${joined(counts)}`;
}

/** How long and how often a service is down, and whether that is good enough. */
export function leadSentences(service: ServiceEstimates, run: RunManifest): Html {
  const { name, metrics } = service;
  const { availability, downtime_per_year: downtimePerYear, outages_per_year: outagesPerYear } = metrics;
  const undecided = undecidedSentence(service);
  if (availability.estimate === 1) {
    const bound = formatDuration(downtimePerYear.upper);
    return html`<b>${name}</b> was never down in ${simulated(run)}: with ${formatExactPercent(run.confidence)} confidence it is down ${strong(`less than ${bound} a year`)}. ${undecided}`;
  }
  const downtime = formatDurationInterval(downtimePerYear);
  const available = formatAvailability(availability);
  return html`<b>${name}</b> is down ${strong(`${downtime.estimate} a year`)}${range(downtime.interval)}, ${frequencyInWords(outagesPerYear)}: it is available ${strong(available.estimate)} of the time${range(available.interval)}. ${undecided}`;
}

/** How long its outages are, and what they are due to. */
export function furtherSentences({ metrics, shares }: ServiceResult): Html {
  return html`${durationSentence(metrics)} ${causeSentence(shares.downtime_share)}${infrastructureSentence(metrics)}`;
}

function infrastructureSentence({
  availability_infrastructure: alone,
}: ServiceEstimates["metrics"]): Content {
  if (alone === undefined || alone.estimate === 1) return undefined;
  const { estimate, interval } = formatAvailability(alone);
  return html` By infrastructure alone it would be available ${strong(estimate)} of the time${range(interval)}.`;
}

/** What is to be said of services alike. */
export function setSentences({ name, services, metrics }: SetResult): Html {
  const downtime = formatDurationInterval(metrics.mean_downtime_per_year);
  const available = formatAvailability(metrics.mean_availability);
  const stated = services.flatMap(({ objective }) => objective ?? []);
  const met = stated.filter(({ verdict }) => verdict === "met").length;
  const objective =
    stated.length > 0 &&
    ` The objective of ${formatExactPercent(stated[0].availability)} is met by ${met} of them.`;
  return html`<b>${name}</b>, ${services.length} alike, are each down ${strong(`${downtime.estimate} a year`)} on average${range(downtime.interval)}: available ${strong(available.estimate)} of the time${range(available.interval)}.${objective}`;
}

/** What the intervals mean and what they rest on. */
export function sureness(run: RunManifest): string {
  return `Ranges in brackets are ${formatExactPercent(run.confidence)} confidence intervals, from ${simulated(run)}.`;
}

/** "400 simulated histories of 1 year each" */
export function simulated({ replications, horizon_s, warm_up_s }: RunManifest): string {
  const length = formatSpan(horizon_s - warm_up_s);
  return replications.finished === 1
    ? `1 simulated history of ${length}`
    : `${formatCount(replications.finished)} simulated histories of ${length} each`;
}

/** Why nothing can be said of an objective yet; that it is met or not, its badge says. */
function undecidedSentence({ objective, metrics }: ServiceEstimates): Content {
  if (objective?.verdict !== "undecided") return undefined;
  const { availability, replications_to_decide: toDecide } = metrics;
  if (availability.observations < REPLICATIONS_TO_DECIDE_MIN)
    return `Fewer than ${REPLICATIONS_TO_DECIDE_MIN} replications decide no objective.`;
  const advice =
    toDecide !== undefined && Number.isFinite(toDecide.estimate)
      ? `; ${formatReplicationsToDecide(toDecide)} replications would probably tell`
      : "";
  return html`The objective of ${formatExactPercent(objective.availability)} lies within the interval of the availability${range(formatAvailability(availability).interval)}${advice}.`;
}

function durationSentence({
  outage_duration_median: median,
  outage_duration_p95: p95,
}: ServiceEstimates["metrics"]): Content {
  if (median === undefined || !Number.isFinite(median.estimate)) return undefined;
  const tail =
    p95 !== undefined &&
    Number.isFinite(p95.estimate) &&
    html`, one in twenty takes longer than ${quantity(formatDuration(p95.estimate))}`;
  return html`Half of its outages are over within ${quantity(formatDuration(median.estimate))}${tail}.`;
}

/** The root causes of most of the downtime. */
function causeSentence(causes: readonly ValueFor[]): Content {
  const named: ValueFor[] = [];
  let sum = 0;
  for (const cause of causes) {
    if (named.length === CAUSES_MAX || sum >= MOST_OF_IT || cause.value.estimate < CAUSE_MIN) break;
    named.push(cause);
    sum += cause.value.estimate;
  }
  const [first] = named;
  if (first === undefined) return undefined;
  if (causes.length === 1) return html`All of its downtime that was seen is due to ${first.of}.`;
  const parts = named.map(({ of, value }, i) => {
    const { estimate, interval } = formatPart(value);
    const before = i === 0 ? "" : i === named.length - 1 ? " and " : ", ";
    return html`${before}${of} (${quantity(interval === "" ? estimate : `${estimate}, ${interval}`)})`;
  });
  return html`${sum > 0.5 ? "Most" : "Part"} of its downtime is due to ${parts}.`;
}

/** "1.3 times a year (1.2 … 1.4)", "once in 2.3 years (2.0 … 2.7)": what is rarer than once a year is told in years. */
export function frequencyInWords(perYear: Estimate): Html {
  if (perYear.estimate >= 1) {
    const { estimate, interval } = formatNumber(perYear);
    return html`${quantity(`${estimate} times`)} a year${range(interval)}`;
  }
  const years = {
    ...perYear,
    estimate: 1 / perYear.estimate,
    lower: 1 / perYear.upper,
    upper: 1 / perYear.lower,
  };
  const { estimate, interval } = formatNumber(years);
  const often = estimate === "1" ? "once a year" : html`once in ${quantity(`${estimate} years`)}`;
  return html`${often}${range(interval)}`;
}

function strong(text: string): Html {
  return html`<b class="q">${text}</b>`;
}

/** Kept on one line. */
function quantity(text: string): Html {
  return html`<span class="q">${text}</span>`;
}

function range(interval: string): Content {
  return interval !== "" && html` <span class="q range">(${interval})</span>`;
}
