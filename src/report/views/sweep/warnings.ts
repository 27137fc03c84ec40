/** Sorts the warnings of a sweep by whether they could change the choice of a design. */

import { designVerdictOf } from "../../../analysis/study/decision/design.ts";
import { leadingDesignsOf } from "../../../analysis/sweep/conclusions/recommendation.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { formatCountWithNoun } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import type { WarningCode } from "../../../warnings/catalog.ts";
import { formatWarningLine, isCaveat, type Warning, warningCategoryOf } from "../../../warnings/warning.ts";
import { quietLine, type TextLine, warningToneLine } from "../../document/document.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { isImportGapWarning } from "../import-gaps.ts";
import { isAssumedRecoveryWarning, isSinglePointWarning, urgencyOf } from "../warnings.ts";
import { isDecidedByCost } from "./missing-prices.ts";
import { designNumbered, designQualifierOf, hasSlightDowntime } from "./ranking.ts";

interface SortedWarnings {
  /** Those that belong beside the recommendation: first on the choice, and then on a verdict. */
  readonly pressing: Warning[];
  /** The others that could change the choice, most important first. */
  readonly decisive: Warning[];
  readonly others: Warning[];
  /** Those that restate another warning or a verdict, or concern downtime that is far below its budget. */
  readonly notes: Warning[];
}

/** A screen shows more only if further kinds of warning are pressing. */
const WARNINGS_ON_SCREEN = 3;

const UNFAIR: readonly WarningCode[] = [
  "sweep-interrupted",
  "skipped-baseline",
  "sweep-omits-services",
  "unequal-capacity",
  "unequal-recovery",
  "unpriced-designs",
  "unshared-outage-costs",
  "translation-prices-hosts",
];

const ON_SERVICES: readonly WarningCode[] = [
  "assumed-component",
  "assumed-pause",
  "rebalancer-downtime",
  "assumed-recovery",
];

/** Returns whether a warning concerns only services without an SLO or a price. */
function isOnOtherServices({ designs, run }: SweepReportData, warning: Warning): boolean {
  const { code, parts } = warning;
  const namesServices =
    ON_SERVICES.includes(code) ||
    isSinglePointWarning(warning) ||
    warningCategoryOf(warning) === "statistics";
  return (
    namesServices &&
    parts.length > 0 &&
    !run.services.some((name) => parts.includes(name)) &&
    !designs.some(({ services }) => services.some(({ name }) => parts.includes(name)))
  );
}

/** An assumption could change the choice if its services cause this share of a leader's outage cost. */
const COST_SHARE_MIN = 0.1;

function outageCostShareOf({ services }: DesignResult, names: readonly string[]): number {
  const costOf = (some: typeof services): number =>
    sumBy(some, ({ outageCost }) => outageCost?.estimate ?? 0);
  return costOf(services.filter(({ name }) => names.includes(name))) / costOf(services);
}

/** What a warning could change, most important first. */
const STAKES = ["comparison", "choice", "verdict", "estimate"] as const;

/** Returns undefined for a warning that is not pressing. `leaders` are the best and the tied designs. */
function stakeOf(
  data: SweepReportData,
  warning: Warning,
  leaders: ReadonlySet<unknown>,
): (typeof STAKES)[number] | undefined {
  const { code, figures, designs } = warning;
  const isOnLeader = designs?.some((design) => leaders.has(design)) ?? true;
  if (UNFAIR.includes(code)) return "comparison";
  // The answer itself states the condition under which a leader without a price is the cheapest.
  if (code === "translation-lacks-price")
    return isOnLeader && isDecidedByCost(data, leaders.size) ? undefined : "estimate";
  if (figures.verdict_of !== undefined) return isOnLeader ? "choice" : "verdict";
  if (isAssumedRecoveryWarning(warning)) {
    const own = data.designs.filter(({ number }) => leaders.has(number) && designs?.includes(number));
    return own.some((design) => outageCostShareOf(design, warning.parts) > COST_SHARE_MIN)
      ? "choice"
      : undefined;
  }
  // Without this cautious assumption, a design that has lost could lead.
  if (code === "assumed-pause" && designs !== undefined && designs.length < data.designs.length)
    return "choice";
  if (code === "drains-blocked")
    return isOnLeader && Number(figures.abandoned_share) > 0 ? "choice" : undefined;
  if (code === "broken-rule" && figures.kind !== "shared") return isOnLeader ? "estimate" : undefined;
  if (isCaveat(warning) || code === "broken-rule") return isOnLeader ? "choice" : undefined;
  if (urgencyOf(warning) > 0) return undefined;
  return isOnLeader ? "choice" : "estimate";
}

/** Leaves out the gaps of an import, which are printed separately. */
export function sortSweepWarnings(data: SweepReportData): SortedWarnings {
  const { diagnostics = [], recommendation, selection } = data.run;
  const all = diagnostics.filter((warning) => !isImportGapWarning(warning));
  const open = recommendation?.cases.flatMap(({ undecided }) => undecided) ?? [];
  const leaders = new Set(
    recommendation ? leadingDesignsOf(recommendation) : [selection?.selected ?? []].flat(),
  );
  const contenders = new Set([...leaders, ...open]);
  const minor = new Set(all.filter((warning) => isOnOtherServices(data, warning)));
  const pressing = STAKES.flatMap((stake) =>
    all.filter((each) => !minor.has(each) && stakeOf(data, each, leaders) === stake),
  );
  const sorted: SortedWarnings = { pressing, decisive: [], others: [], notes: [] };
  for (const warning of all
    .filter((each) => !pressing.includes(each))
    .sort((a, b) => Number(minor.has(a)) - Number(minor.has(b)) || urgencyOf(a) - urgencyOf(b)))
    sorted[isRestated(warning, all) ? "notes" : kindOf(data, warning, contenders)].push(warning);
  return sorted;
}

/** Returns whether a warning about an unfair comparison already says the same of all these designs. */
function isRestated({ code, figures, designs = [] }: Warning, all: readonly Warning[]): boolean {
  const isCoveredBy = (general: WarningCode): boolean => {
    const covered = new Set(all.flatMap((other) => (other.code === general ? (other.designs ?? []) : [])));
    return covered.size > 0 && designs.every((design) => covered.has(design));
  };
  if (code === "control-plane-hosts") return isCoveredBy("unequal-capacity");
  return code === "assumed-recovery" && figures.kind === "restart" && isCoveredBy("unequal-recovery");
}

function kindOf(
  data: SweepReportData,
  warning: Warning,
  contenders: ReadonlySet<number>,
): keyof SortedWarnings {
  if (warning.code === "translated") return "notes";
  if (warning.code === "translation-lacks-price") return "others";
  if (warning.designs === undefined || urgencyOf(warning) <= 0) return "decisive";
  const designs = warning.designs.flatMap((number) => designNumbered(data, number) ?? []);
  const hasContender = contenders.size === 0 || designs.some(({ number }) => contenders.has(number));
  const isPartial = designs.length < data.designs.length;
  const isSampling = warningCategoryOf(warning) === "statistics";
  if ((isSampling || warning.code === "depends-on-default") && designs.every(hasSlightDowntime))
    return "notes";
  if (warning.code === "depends-on-default")
    return designs.some((design) => design.totalCost ?? designQualifierOf(design)) ? "decisive" : "others";
  if (isAssumedRecoveryWarning(warning)) {
    if (!warning.parts.some((name) => data.run.services.includes(name))) return "notes";
    return hasContender && (isPartial || !designs.every(hasSlightDowntime)) ? "decisive" : "others";
  }
  if (hasContender) return "decisive";
  return isSinglePointWarning(warning) && designs.every((design) => designVerdictOf(design) === "missed")
    ? "notes"
    : "others";
}

export function sweepWarningLine(warning: Warning): TextLine {
  return warningToneLine(formatWarningLine(warning));
}

/**
 * Shows one warning of each kind that could change the choice, preferably about a reported service, and
 * counts the rest.
 */
export function sweepWarningLinesForOneScreen(data: SweepReportData): TextLine[] {
  const { pressing, decisive, others, notes } = sortSweepWarnings(data);
  const mustShow = (warning: Warning): boolean => pressing.includes(warning);
  const isReported = ({ parts }: Warning): boolean => parts.some((name) => data.run.services.includes(name));
  const shown = groupByKey(
    [...pressing, ...decisive],
    (warning) =>
      isSinglePointWarning(warning) ||
      `${warning.code} ${mustShow(warning) && "verdict_of" in warning.figures}`,
  )
    .map(([, alike]) => alike.find(mustShow) ?? alike.find(isReported) ?? alike[0])
    .filter((warning, i) => i < WARNINGS_ON_SCREEN || mustShow(warning));
  const rest = pressing.length + decisive.length + others.length - shown.length;
  const counts = [
    ...(rest > 0 ? [formatCountWithNoun(rest, shown.length > 0 ? "more warning" : "warning")] : []),
    ...(notes.length > 0 ? [formatCountWithNoun(notes.length, "note")] : []),
  ];
  return [
    ...shown.map(sweepWarningLine),
    ...(counts.length > 0 ? [quietLine(`--full lists ${joined(counts)}.`)] : []),
  ];
}
