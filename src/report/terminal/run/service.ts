/** What a run tells of one service, or of several alike. */
import { toldMetrics, type ValueFor } from "../../../experiment/metrics/metric.ts";
import {
  type Objective,
  REPLICATIONS_TO_DECIDE_MIN,
  type Verdict,
} from "../../../experiment/metrics/service/objective.ts";
import { SET_METRICS } from "../../../experiment/metrics/service-set.ts";
import { countedKinds } from "../../../experiment/result/cut-sets.ts";
import { savedBy } from "../../../experiment/result/importance.ts";
import type { RunManifest } from "../../../experiment/result/manifest.ts";
import type { ServiceResult, SetResult } from "../../../experiment/result/result.ts";
import { formatPrecision, precisionReached } from "../../../experiment/run/precision.ts";
import {
  formatAvailability,
  formatCount,
  formatDurationInterval,
  formatExactPercent,
  formatExpected,
  formatPart,
  formatShare,
} from "../../../format/format.ts";
import { VERDICTS } from "../../brief/brief.ts";
import { inputInWords } from "../../brief/sureness.ts";
import { labelledMetrics } from "../../labelled-metrics.ts";
import type { Appearance } from "../appearance.ts";
import { type Row, table } from "../table.ts";

/** Smaller shares of the downtime than this are put together, and so are those beyond the first few. */
const SHARE_MIN = 0.01;
const SHARES_MAX = 6;

/** Parts that would save less than this share of the downtime do not stand out. */
const PART_SHARE_MIN = 0.1;
const PARTS_MAX = 3;
const SETS_MAX = 4;

export function serviceSection(service: ServiceResult, run: RunManifest, look: Appearance): string {
  const { name, objective, shares } = service;
  const came = objective === undefined ? "" : `   ${verdict(objective, run.replications.finished, look)}`;
  const rows = [...labelledMetrics(service, "alone"), ...precisionRows(service, run)];
  const parts = [`${look.colors.bold(name)}${came}`, table(rows, look)];
  const add = (heading: string, more: readonly Row[]) => {
    if (more.length > 0) parts.push(`  ${look.colors.dim(heading)}`, table(more, look));
  };
  add("years that keep to what is promised", thresholdRows(service));
  add("downtime a year if this input had its middle value", inputRows(service));
  add("share of its downtime by root cause", shareRows(shares.downtime_share));
  add("share of its downtime spent waiting for", shareRows(shares.downtime_share_phase));
  add("less downtime a year if this part never failed", partRows(service));
  add("share of its downtime by the failures that together caused it", cutSetRows(service));
  return parts.join("\n");
}

/** Of many services alike: all together, the best and the worst. The rest is in the tables. */
export function alikeSection({ name, services, metrics }: SetResult, look: Appearance): string {
  const [{ objective: wanted }] = services;
  const met = services.filter(({ objective }) => objective?.verdict === "met").length;
  const objective =
    wanted === undefined
      ? ""
      : `   objective ${formatExactPercent(wanted.availability)}: met by ${met} of ${services.length}`;
  const extreme = (words: string, service: ServiceResult): Row[] => [
    { label: `${words}: ${service.name}`, ...formatAvailability(service.metrics.availability) },
    { label: "  downtime per year", ...formatDurationInterval(service.metrics.downtime_per_year) },
  ];
  const sorted = services.toSorted(
    (a, b) => b.metrics.availability.estimate - a.metrics.availability.estimate,
  );
  const rows = [
    ...toldMetrics(SET_METRICS, "alone").map(({ name: metric, label, tell, unit }, i) => ({
      label: i === 0 ? label : `  ${label}`,
      ...tell(metrics[metric], unit),
    })),
    ...extreme("best", sorted[0]),
    ...extreme("worst", sorted[sorted.length - 1]),
  ];
  return `${look.colors.bold(`${name}: ${services.length} alike`)}${objective}\n${table(rows, look)}`;
}

function verdict(
  { availability, verdict: result }: Objective,
  replications: number,
  { colors }: Appearance,
): string {
  const isTooFew = replications < REPLICATIONS_TO_DECIDE_MIN;
  const words: Record<Verdict, string> = {
    met: colors.green("met"),
    missed: colors.red("not met"),
    undecided: colors.yellow(
      isTooFew ? "undecided, too few replications" : "undecided, the interval includes it",
    ),
  };
  return `objective ${formatExactPercent(availability)}: ${words[result]}`;
}

/** The precision reached, if one was asked for, beside it and the replications that it takes. */
function precisionRows(service: ServiceResult, { method }: RunManifest): Row[] {
  const isAsked = method.kind === "precision" && method.events === undefined;
  const plan = isAsked ? method.services.find((one) => one.service === service.name) : undefined;
  if (plan === undefined) return [];
  const reached = precisionReached(service);
  const takes = plan.replications === null ? "out of reach" : `takes ${formatCount(plan.replications)}`;
  return [
    {
      label: "downtime known to",
      estimate: reached === undefined ? "no outage seen" : formatPrecision(reached),
      interval: `${formatPrecision(plan.precision)} asked, ${takes}`,
    },
  ];
}

function thresholdRows({ thresholds }: ServiceResult): Row[] {
  return thresholds.flatMap(({ years, words, reached, verdict: came }) =>
    years === undefined || reached === undefined
      ? []
      : { label: `  ${words}: ${VERDICTS[came].estimate}`, ...formatShare(reached) },
  );
}

/** The bar is its share of the doubt. */
function inputRows({ each }: ServiceResult): Row[] {
  return each.downtime_per_year_given.map(({ of, value }, i) => ({
    label: `  ${inputInWords(of)}`,
    ...formatDurationInterval(value),
    bar: each.doubt_share[i].value.estimate,
  }));
}

function shareRows(shares: readonly ValueFor[]): Row[] {
  const shown = shares.filter(({ value }) => value.estimate >= SHARE_MIN).slice(0, SHARES_MAX);
  const rows: Row[] = shown.map(({ of, value }) => ({
    label: `  ${of}`,
    ...formatPart(value),
    bar: value.estimate,
  }));
  const others = shares.length - shown.length;
  if (others === 0) return rows;
  const rest = 1 - shown.reduce((sum, { value }) => sum + value.estimate, 0);
  const estimate = rest < 0.005 ? "below 1 %" : `${(100 * rest).toFixed(0)} %`;
  return [...rows, { label: `  ${others} other${others === 1 ? "" : "s"}`, estimate, interval: "" }];
}

/** Parts that matter more than others: where all are alike, as hosts of a large cluster are, there is none. */
function partRows({ importance, metrics }: ServiceResult): Row[] {
  return importance
    .map((row) => ({ row, share: row.saved_s_per_year / metrics.downtime_per_year.estimate }))
    .filter(({ share }) => share >= PART_SHARE_MIN)
    .slice(0, PARTS_MAX)
    .map(({ row, share }) => ({
      label: `  ${row.part}`,
      ...formatDurationInterval(savedBy(row)),
      bar: Math.min(1, share),
    }));
}

/** Combinations of causes; shown when it did not always take just one failure. */
function cutSetRows({ cutSets }: ServiceResult): Row[] {
  if (cutSets.every(({ size }) => size < 2)) return [];
  const kindsSeen = new Map<string, { share: number; outages: number }>();
  for (const set of cutSets) {
    const kinds = countedKinds(set);
    const { share, outages } = kindsSeen.get(kinds) ?? { share: 0, outages: 0 };
    kindsSeen.set(kinds, { share: share + set.downtime_share, outages: outages + set.outages });
  }
  return [...kindsSeen]
    .filter(([, { share }]) => share >= SHARE_MIN)
    .sort(([, a], [, b]) => b.share - a.share)
    .slice(0, SETS_MAX)
    .map(([kinds, { share, outages }]) => ({
      label: `  ${kinds}`,
      estimate: `${(100 * share).toFixed(0)} %`,
      interval: outages === 1 ? "1 outage" : `${formatExpected(outages)} outages`,
      bar: share,
    }));
}
