/** The sentences that follow the table of a sweep: caveats, other services and omissions. */

import { designVerdictOf } from "../../../analysis/study/decision/design.ts";
import { leadingDesignsOf } from "../../../analysis/sweep/conclusions/recommendation.ts";
import { conditionsOf } from "../../../analysis/sweep/parameters/conditions.ts";
import { formatCountWithNoun, formatWholePercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { YEAR } from "../../../text/units.ts";
import { quietLine, type TextLine } from "../../document/document.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { briefYearlyDowntime } from "../floor.ts";
import { omittedCausesByDesignLine } from "../omissions.ts";
import { isDrill, perPeriod } from "../period.ts";
import { SCRIPTED_FAULTS_NOTE } from "../services.ts";
import { isNotablyDegraded } from "../study/service-columns.ts";
import { hasNonLongRunSlo } from "../study/slo-tables.ts";
import { downtimeRangeText } from "./finding.ts";
import { designsByParameterPhrase, parameterNames } from "./names.ts";
import { equalServiceGroups, pooledCopiesOf } from "./ranking.ts";

const SERVICES_MAX = 3;
/** The chance of a year over budget from which a recommended design gets a remark. */
const BAD_YEAR_CHANCE_MIN = 0.05;

/**
 * Returns sentences on what a service's downtime table omits: which SLO is missed in which designs, and the
 * degraded time.
 */
export function missedSloAndDegradedRemarks(data: SweepReportData, service: number): string[] {
  const name = data.run.services[service];
  const missed = data.designs.flatMap((design) => {
    const { slos } = design.services[service];
    return hasNonLongRunSlo({ slos })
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
  const copies = data.run.service_sets?.find((set) => set.includes(name)) ?? [name];
  const degraded = data.designs.flatMap((design) =>
    design.services.flatMap((copy) =>
      copy.degraded !== undefined && copies.includes(copy.name) && isNotablyDegraded(copy)
        ? { design, worst: copy.name, time: copy.degraded }
        : [],
    ),
  );
  const [traded] = data.run.trade_offs ?? [];
  const isInTable =
    traded?.designs.length === data.designs.length &&
    traded.figures.some(({ metric, subject }) => metric === "degraded_per_year" && copies.includes(subject));
  if (degraded.length === 0 || isInTable) return misses;
  const { time, worst } = degraded.reduce((most, each) =>
    each.time.estimate > most.time.estimate ? each : most,
  );
  const scope = designsByParameterPhrase(
    data,
    data.designs.filter((design) => degraded.some((each) => each.design === design && each.worst === worst)),
  );
  return [
    ...misses,
    `${worst} is also degraded for up to ${briefYearlyDowntime(time).estimate} ${perPeriod(data)} ${scope}.`,
  ];
}

/**
 * Returns a sentence for each of up to `SERVICES_MAX` groups of equal services, without the service `shown`.
 * Those with the most missed or undecided verdicts come first.
 */
export function otherServiceLines(data: SweepReportData, shown: number): (TextLine | string)[] {
  const having = (group: readonly number[], verdict: string): DesignResult[] =>
    data.designs.filter(
      ({ services }) => designVerdictOf({ services: group.map((i) => services[i]) }) === verdict,
    );
  const trouble = (group: readonly number[]): number =>
    2 * having(group, "missed").length + having(group, "undecided").length;
  // Copies share their downtime, but not the verdicts on their years and windows.
  const copies = pooledCopiesOf(data, shown);
  const isShown = (service: number): boolean =>
    copies.includes(data.run.services[service]) &&
    data.designs.every(({ services }) => services[service].verdict === services[shown].verdict);
  const others = equalServiceGroups(data)
    .map((group) => group.filter((service) => !isShown(service)))
    .filter(({ length }) => length > 0)
    .sort((a, b) => trouble(b) - trouble(a));
  const sentences = others.slice(0, SERVICES_MAX).map((group) => {
    const [met, missed, open] = ["met", "missed", "undecided"].map((verdict) => having(group, verdict));
    const [is, misses, meets] =
      group.length === 1 ? ["is", "misses its", "meets its"] : ["are", "miss an", "meet their"];
    const verdicts = [
      missed.length > 0 && `${misses} SLO ${designsByParameterPhrase(data, missed)}`,
      open.length > 0 && `${is} undecided ${designsByParameterPhrase(data, open)}`,
      met.length === data.designs.length && `always ${meets} SLO`,
    ].flatMap((verdict) => (verdict ? `, and ${verdict}` : []));
    const names = formatAbridgedNameList(
      group.map((i) => data.run.services[i]),
      SERVICES_MAX,
      " and ",
    );
    return `${names} ${is} down for ${downtimeRangeText(data, ...group)} ${perPeriod(data)}${verdicts.join("")}.`;
  });
  const rest = others.slice(SERVICES_MAX).flat().length;
  return [
    ...sentences,
    ...(rest > 0 ? [quietLine(`--full lists ${formatCountWithNoun(rest, "more service")}.`)] : []),
  ];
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

/** Returns what the chosen designs' verdicts and ranks leave out. */
export function choiceCaveats(data: SweepReportData): (string | false)[] {
  const { run, designs } = data;
  const conditions = run.selection ? conditionsOf(run.parameters, designs, run.design.kind === "table") : [];
  const chosen = new Set(
    run.recommendation ? leadingDesignsOf(run.recommendation) : [run.selection?.selected],
  );
  const hasWholePeriods = run.drill || run.horizon_s - run.warm_up_s >= YEAR;
  const [worst] = designs
    .filter(({ number }) => hasWholePeriods && chosen.has(number))
    .flatMap(({ number, services }) =>
      services.map(({ name, goodYearChance = 1 }) => ({ number, name, chance: 1 - goodYearChance })),
    )
    .filter(({ chance }) => chance >= BAD_YEAR_CHANCE_MIN)
    .sort((a, b) => b.chance - a.chance);
  const isPriced = designs.some(({ totalCost }) => totalCost);
  const hasUnpricedHarm = designs.some(({ services }) =>
    services.some((service) => service.recovery.meanLoss !== undefined || isNotablyDegraded(service)),
  );
  return [
    isDrill(data) && SCRIPTED_FAULTS_NOTE,
    worst !== undefined &&
      `The verdicts hold on average: in design ${worst.number}, ${worst.name} exceeds its error budget in about ${formatWholePercent(worst.chance)} of ${run.drill ? "drills" : "years"}.`,
    isPriced && hasUnpricedHarm && "The costs leave out degraded time and data loss, which --full shows.",
    isPriced &&
      run.selection !== undefined &&
      "--select ignores the price of downtime. Omit it to rank the designs by total cost.",
    conditions.length > 0 &&
      `--select treats ${joined(conditions.map((i) => parameterNames(data)[i]))} as a choice. Omit it to get the best design for each value.`,
  ];
}
