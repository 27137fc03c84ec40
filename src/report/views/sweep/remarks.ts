/** The sentences that follow the table of a sweep: other services, main causes, omissions and warnings. */
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import { formatCount, formatCountWithNoun } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import type { WarningCode } from "../../../warnings/catalog.ts";
import { formatWarningLine, type Warning } from "../../../warnings/warning.ts";
import { quietLine, type TextLine, warningToneLine } from "../../document/document.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { briefYearlyDowntime } from "../floor.ts";
import { isImportGapWarning } from "../import-gaps.ts";
import { omittedCausesByDesignLine } from "../omissions.ts";
import { DEGRADED_SHOWN_MIN } from "../services.ts";
import { isAssumedRecoveryWarning, urgencyOf } from "../warnings.ts";
import { downtimeRangeText } from "./finding.ts";
import { designsByParameterPhrase } from "./names.ts";
import { hasNonLongRunSlo } from "./slos.ts";

const SERVICES_MAX = 3;
const CAUSES_MAX = 3;

/**
 * The number of warnings that a summary shows. It shows more if necessary to include every warning that makes
 * the comparison unfair.
 */
const WARNINGS_ON_SCREEN = 3;

/**
 * The codes of the warnings that make a comparison of designs unfair. `makesComparisonUnfair` also counts
 * urgent warnings, which cast doubt on any result.
 */
const UNFAIR: readonly WarningCode[] = [
  "sweep-interrupted",
  "sweep-omits-services",
  "unequal-capacity",
  "unequal-recovery",
];

/**
 * Returns sentences on what a service's downtime table omits: which SLO is missed in which designs, and the
 * degraded time.
 */
export function missedSloAndDegradedRemarks(data: SweepReportData, service: number): string[] {
  const name = data.run.services[service];
  const missed = data.designs.flatMap((design) => {
    const { slos } = design.services[service];
    return hasNonLongRunSlo(slos)
      ? slos.filter(({ verdict }) => verdict === "missed").map(({ words }) => ({ words, design }))
      : [];
  });
  const misses = groupByKey(missed, ({ words }) => words).map(
    ([words, found]) =>
      `${name} misses its SLO of ${words} ${designsByParameterPhrase(
        data,
        found.map(({ design }) => design),
      )}.`,
  );
  const degraded = data.designs.flatMap((design) => {
    const time = design.services[service].degraded;
    return time !== undefined && time.estimate >= DEGRADED_SHOWN_MIN ? { design, time } : [];
  });
  if (degraded.length === 0) return misses;
  const { time } = degraded.reduce((most, each) => (each.time.estimate > most.time.estimate ? each : most));
  const scope = designsByParameterPhrase(
    data,
    degraded.map(({ design }) => design),
  );
  return [
    ...misses,
    `${name} is also degraded for up to ${briefYearlyDowntime(time).estimate} a year ${scope}.`,
  ];
}

/**
 * Returns a sentence for each of up to `SERVICES_MAX` services other than the one with index `shown`.
 * Services with the most missed or undecided verdicts come first.
 */
export function otherServiceLines(data: SweepReportData, shown: number): (TextLine | string)[] {
  const having = (service: number, verdict: string): DesignResult[] =>
    data.designs.filter(({ services }) => services[service].verdict === verdict);
  const trouble = (service: number): number =>
    2 * having(service, "missed").length + having(service, "undecided").length;
  const others = [...data.run.services.keys()]
    .filter((service) => service !== shown)
    .sort((a, b) => trouble(b) - trouble(a));
  const sentences = others.slice(0, SERVICES_MAX).map((service) => {
    const [met, missed, open] = ["met", "missed", "undecided"].map((verdict) => having(service, verdict));
    const verdicts = [
      missed.length > 0 && `misses its SLO ${designsByParameterPhrase(data, missed)}`,
      open.length > 0 && `is undecided ${designsByParameterPhrase(data, open)}`,
      met.length === data.designs.length && "always meets its SLO",
    ].flatMap((verdict) => (verdict ? `, and ${verdict}` : []));
    return `${data.run.services[service]} is down for ${downtimeRangeText(data, service)} a year${verdicts.join("")}.`;
  });
  const rest = others.length - sentences.length;
  return [
    ...sentences,
    ...(rest > 0 ? [quietLine(`--full lists ${formatCountWithNoun(rest, "more service")}.`)] : []),
  ];
}

/**
 * Names the main root cause of a service's downtime in each group of designs, starting with the designs that
 * have the most downtime.
 */
export function mainCausesLine(data: SweepReportData, service: number): string | false {
  const of = ({ services }: DesignResult) => services[service];
  const sorted = data.designs
    .filter((design) => of(design).mainCause !== undefined)
    .sort((a, b) => of(b).downtime.estimate - of(a).downtime.estimate);
  const groups = groupByKey(sorted, (design) => causeDisplayName(of(design).mainCause ?? ""));
  if (groups.length === 0) return false;
  const named = groups.length <= CAUSES_MAX ? groups : groups.slice(0, CAUSES_MAX - 1);
  const phrases = named.map(([cause, designs], i) => {
    const isRest = i > 0 && i === groups.length - 1 && sorted.length === data.designs.length;
    return isRest ? `otherwise ${cause}` : `${cause} ${designsByParameterPhrase(data, designs)}`;
  });
  const rest = groups.slice(named.length).map(([cause]) => cause);
  const others = rest.length === 0 ? [] : [`otherwise ${formatAbridgedNameList(rest, CAUSES_MAX, " or ")}`];
  return `Main cause: ${[...phrases, ...others].join("; ")}.`;
}

/**
 * Returns a line that names the causes of downtime that the designs omit for the service with index
 * `service`.
 */
export function sweepOmittedCausesLine(data: SweepReportData, service: number): TextLine | false {
  const name = data.run.services[service];
  const causes = new Map(
    (data.run.omitted_causes ?? [])
      .filter((each) => each.service === name)
      .flatMap((each) => each.designs.map((number) => [number, each.causes] as const)),
  );
  return omittedCausesByDesignLine(
    name,
    data.designs,
    ({ number }) => causes.get(number) ?? [],
    (some) => designsByParameterPhrase(data, some),
  );
}

/** Returns a sweep's warnings, except those about import gaps, which are printed on a separate line. */
export function sweepWarningsExceptImportGaps({ run: { diagnostics = [] } }: SweepReportData): Warning[] {
  return diagnostics.filter((warning) => !isImportGapWarning(warning));
}

export function makesComparisonUnfair(warning: Warning): boolean {
  return UNFAIR.includes(warning.code) || urgencyOf(warning) <= 0;
}

export function sweepWarningLine(warning: Warning): TextLine {
  return warningToneLine(formatWarningLine(warning));
}

/**
 * Returns the warning lines that fit on one screen. All warnings that the comparison is unfair come first.
 * Warnings about a single point of failure or an assumed recovery take priority if they affect only some
 * designs, because they explain differences between the designs.
 */
export function sweepWarningLinesForOneScreen(data: SweepReportData, service: number): TextLine[] {
  const all = sweepWarningsExceptImportGaps(data);
  const isPartial = ({ designs }: Warning): boolean => (designs?.length ?? Infinity) < data.designs.length;
  const rank = (warning: Warning): number => {
    if (urgencyOf(warning) === 1) return isPartial(warning) ? 0 : 2;
    if (isAssumedRecoveryWarning(warning)) return warning.parts.includes(data.run.services[service]) ? 1 : 5;
    return warning.designs === undefined ? 3 : 4;
  };
  const others = all.filter((warning) => !makesComparisonUnfair(warning)).sort((a, b) => rank(a) - rank(b));
  const unfair = all.filter(makesComparisonUnfair);
  const recovery = others.find((warning) => isAssumedRecoveryWarning(warning) && isPartial(warning));
  const shown = others.filter(
    (warning, i) => warning === recovery || i < Math.max(1, WARNINGS_ON_SCREEN - unfair.length),
  );
  const rest = others.length - shown.length;
  const more = `--full lists ${formatCount(rest)} more warning${rest === 1 ? "" : "s"}.`;
  return [...[...unfair, ...shown].map(sweepWarningLine), ...(rest > 0 ? [quietLine(more)] : [])];
}
