/** Builds the warnings of a sweep. */

import { overallVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { unequalCapacityWarnings } from "../../../warnings/unequal-capacity.ts";
import { unequalRecoveryWarnings } from "../../../warnings/unequal-recovery.ts";
import { toWarning, type Warning, warningCategoryOf, warningGroupKey } from "../../../warnings/warning.ts";
import { unsharedPricedServices } from "../../study/differences/shared-prices.ts";
import { totalCostsOf } from "../../study/studied-design.ts";
import type { DesignMatrix } from "../designs/design.ts";
import type { DesignFindings, SimulatedDesign, SweepDesignResult } from "../simulation/design-accumulator.ts";
import { type DesignParameterValues, describeDesignSubset, restrictionTo } from "./scope.ts";
import { SENSITIVITY_REPLICATIONS_MIN } from "./sensitivity.ts";

export type DesignWithFindings = DesignParameterValues & DesignFindings;

interface Occurrence {
  readonly design: DesignWithFindings;
  readonly warning: Warning;
}

/**
 * Merges the warnings of all designs, so that each appears once. If only some designs have a warning, its
 * message begins with the parameter values that identify them. `names` lists the sweep parameters.
 */
export function designWarnings(
  names: readonly string[],
  designs: readonly DesignWithFindings[],
  chosen: readonly (number | null)[] = [],
): Warning[] {
  const unequal = [
    unequalCapacityWarnings(designs.map(({ capacity }) => capacity)),
    unequalRecoveryWarnings(designs.map(({ recovery }) => recovery)),
  ];
  const all = [
    ...unequal.flatMap((found) =>
      found.flatMap((warning, i) => (warning ? { design: designs[i], warning } : [])),
    ),
    ...designs.flatMap((design) => design.warnings.map((warning) => ({ design, warning }))),
  ];
  return groupByKey(all, ({ warning }) => subjectOf(warning))
    .flatMap(([, similar]) => byRank(similar))
    .map((found) => merged(names, designs, found, chosen));
}

/** Returns a key that is equal for warnings that make the same statement about the same thing. */
function subjectOf(warning: Warning): string {
  const { parts, figures, location } = warning;
  const { path, setting, gap, cause, points, platform, kind, subject: recovered } = figures;
  // In a warning about single points of failure, `points` is their number. `parts` lists those components
  // first, followed by what they take down.
  const named = typeof points === "number" ? parts.slice(0, points + 1) : parts[0];
  const subject = location?.path ?? path ?? setting ?? gap ?? cause ?? named;
  return JSON.stringify([warningGroupKey(warning), subject, platform, recovered, kind, figures.verdict_of]);
}

/**
 * Groups warnings about one subject so that no group has two from the same design. Each design's first
 * warning goes into the first group, its second into the second group, and so on.
 */
function byRank(similar: readonly Occurrence[]): Occurrence[][] {
  const ranked = groupByKey(similar, ({ design }) => design).flatMap(([, own]) => [...own.entries()]);
  return groupByKey(ranked, ([rank]) => rank).map(([, found]) => found.map(([, occurrence]) => occurrence));
}

/**
 * Merges the occurrences of one warning. For a warning that asks for more replications, the message comes
 * from the design that needs the most. Otherwise it comes from a `chosen` design, if one has it.
 */
function merged(
  names: readonly string[],
  all: readonly DesignWithFindings[],
  found: readonly Occurrence[],
  chosen: readonly (number | null)[],
): Warning {
  const scope = (some: readonly Occurrence[]) =>
    describeDesignSubset(
      names,
      all,
      some.map(({ design }) => design),
    );
  const needed = ({ warning }: Occurrence): number =>
    warningCategoryOf(warning) === "statistics" ? Number(warning.figures.needed ?? 0) : 0;
  const preferred = found.find(({ design }) => chosen.includes(design.number)) ?? found[0];
  const shown = found.reduce((most, each) => (needed(each) > needed(most) ? each : most), preferred);
  const { warning } = shown;
  const alike = found.filter((each) => each.warning.message === warning.message);
  const text = scope(found);
  const sentences = [
    ...(found.length < all.length ? [`${text[0].toUpperCase()}${text.slice(1)}:`] : []),
    warning.message,
    ...(alike.length < found.length ? [detailsSentence(names, found, alike, shown)] : []),
  ];
  return { ...warning, message: sentences.join(" "), designs: found.map(({ design }) => design.number) };
}

/** Returns a sentence that names the designs from which a merged warning's names and figures were taken. */
function detailsSentence(
  names: readonly string[],
  found: readonly Occurrence[],
  alike: readonly Occurrence[],
  shown: Occurrence,
): string {
  const designsOf = (some: readonly Occurrence[]): DesignWithFindings[] => some.map(({ design }) => design);
  const restriction = alike.length > 1 && restrictionTo(names, designsOf(found), designsOf(alike));
  return `The details are those ${restriction ? `with ${restriction.text}` : `of design ${shown.design.number}`}.`;
}

/** Warns about the services with an SLO that are not among the `compared` ones. */
export function omittedServiceWarnings(
  simulated: readonly SweepDesignResult[],
  compared: readonly string[],
): Warning[] {
  const others = simulated.map(({ services }) =>
    services.slice(compared.length).filter(({ thresholds }) => thresholds.length > 0),
  );
  const parts = [...new Set(others.flat().map(({ name }) => name))];
  const unmet = others.filter((own) => own.some(({ thresholds }) => overallVerdict(thresholds) !== "met"));
  return parts.length === 0
    ? []
    : [toWarning({ code: "sweep-omits-services", parts, figures: { unmet: unmet.length } })];
}

/** Lists the outage costs that the totals leave out. */
export function unsharedCostWarnings(simulated: readonly SimulatedDesign[]): Warning[] {
  const parts = unsharedPricedServices(simulated.map(({ summary }) => summary.services));
  const costs = simulated.map(({ services }) =>
    sumBy(services, ({ name, costOfDowntime }) =>
      parts.includes(name) ? (costOfDowntime?.estimate ?? 0) : 0,
    ),
  );
  const currency = simulated.find(({ summary }) => summary.costUnit)?.summary.costUnit?.currency;
  if (parts.length === 0 || currency === undefined) return [];
  const most = costs.reduce((largest, cost) => Math.max(largest, cost), 0);
  const figures = { cost: most, currency, design: `design ${simulated[costs.indexOf(most)].number}` };
  return [toWarning({ code: "unshared-outage-costs", parts, figures })];
}

/** Warns about the designs that cannot be ranked by cost, although others can. */
export function unpricedDesignWarnings(simulated: readonly SimulatedDesign[]): Warning[] {
  const totals = totalCostsOf(simulated);
  const costs = totals.some(Boolean) ? totals : simulated.map(({ summary }) => summary.cost);
  const designs = simulated.flatMap(({ number, replications }) =>
    replications > 0 && !costs[number] ? number : [],
  );
  if (designs.length === 0 || !costs.some(Boolean)) return [];
  return [{ ...toWarning({ code: "unpriced-designs", parts: designs.map(String) }), designs }];
}

/** The fields of a sweep's run.json from which its warnings are derived. */
interface SweepSummary {
  readonly design: { readonly kind: DesignMatrix["method"]["kind"]; readonly points: number };
  readonly replications: { readonly per_point: number };
  readonly selection?: object;
  readonly interrupted: boolean;
}

/**
 * Returns the scenario's warnings, plus warnings if the sweep was interrupted or too small. The added
 * warnings are computed from the sweep's summary and replication counts, so they also appear for results
 * saved by older releases.
 */
export function sweepWarnings(
  { design, replications, selection, interrupted }: SweepSummary,
  designs: readonly { readonly replications: number }[],
  ofScenario: readonly Warning[],
): Warning[] {
  const warnings = [...ofScenario];
  if (interrupted) {
    const complete = designs.filter((design) => design.replications >= replications.per_point).length;
    const partial = designs.filter((design) => design.replications > 0).length - complete;
    const figures = { designs: design.points, ...(selection === undefined && { complete, partial }) };
    warnings.unshift(toWarning({ code: "sweep-interrupted", parts: [], figures }));
  }
  const hasSensitivity = selection === undefined && design.kind !== "latin" && design.kind !== "table";
  if (hasSensitivity && replications.per_point < SENSITIVITY_REPLICATIONS_MIN) {
    const figures = { replications: replications.per_point, minimum: SENSITIVITY_REPLICATIONS_MIN };
    warnings.push(toWarning({ code: "sweep-without-sensitivity", parts: [], figures }));
  }
  return warnings;
}
