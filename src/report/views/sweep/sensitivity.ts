/** Tables and charts of the sensitivity of downtime to the parameters of a sweep. */

import type { SensitivityMeasure, SensitivityRow } from "../../../analysis/sweep/conclusions/sensitivity.ts";
import { SHARE_MEASURES } from "../../../analysis/sweep/conclusions/sensitivity.ts";
import { PRICED_SERVICES } from "../../../metrics/accumulators/total-accumulator.ts";
import { SENSITIVITY_TABLE } from "../../../tables/tables.ts";
import {
  type FormattedEstimate,
  formatCountWithNoun,
  formatDurationChange,
} from "../../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  joinEstimateAndInterval,
} from "../../../text/format/rough.ts";
import { drawIntervalChart, drawShareBars } from "../../charts/index.ts";
import {
  type Blocks,
  type Cell,
  type Figure,
  figure,
  numericColumn,
  quietLine,
  type Section,
  section,
  type TableBlock,
  table,
  text,
} from "../../document/document.ts";
import type { SweepReportData } from "../../read/sweep.ts";
import { perPeriod } from "../period.ts";
import { withConfidenceLevel } from "../services.ts";
import { moreServicesLine, type SweepViewLimits } from "./designs.ts";
import { parameterNames } from "./names.ts";

/** How the parameters are ranked for one kind of sweep. */
interface RankingMethod {
  readonly measure: SensitivityMeasure;
  readonly heading: string;
  /** The name of the measure in sentences and chart titles. */
  readonly term: string;
  readonly explanation: string;
  readonly second?: { readonly measure: SensitivityMeasure; readonly heading: string };
}

const methodsFor = (per: string): readonly RankingMethod[] => [
  {
    measure: "main_effect",
    heading: "main effect",
    term: "share of variance",
    explanation:
      "A main effect is the share of the variance in downtime between the designs that one parameter explains alone. Interactions explain the rest.",
  },
  {
    measure: "ST",
    heading: "total Sobol index",
    term: "total Sobol index",
    explanation:
      "The first-order index is the share of the variance in downtime that a parameter explains alone. The total index includes its interactions.",
    second: { measure: "S1", heading: "first-order index" },
  },
  {
    measure: "mu_star",
    heading: "mean absolute effect, mu*",
    term: "mean absolute elementary effect",
    explanation: `An elementary effect is a change in downtime ${per}, scaled to the whole range of a parameter. A large sigma indicates interactions or nonlinearity.`,
    second: { measure: "sigma", heading: "standard deviation, sigma" },
  },
  {
    measure: "change",
    heading: `change in downtime ${per}`,
    term: `change in downtime ${per}`,
    explanation: "Each row is a paired comparison with the baseline (design 0).",
  },
];

const CHART_ROWS_MAX = 10;

/** What a ranking needs to know about a sweep, or about a batch that forms a grid. */
export interface SensitivityData {
  readonly sensitivities: readonly SensitivityRow[];
  readonly run: {
    readonly services: readonly string[];
    readonly confidence: number;
    readonly drill?: boolean;
    readonly parameters: readonly { readonly name: string; readonly paths: readonly string[] }[];
  };
}

/** The sensitivity of one service's downtime to each sweep parameter, largest first. */
export interface ParameterRanking extends RankingMethod {
  readonly service: string;
  /** "per year" or "per drill". */
  readonly per: string;
  readonly effects: readonly ParameterEffect[];
}

interface ParameterEffect extends SensitivityRow {
  readonly label: string;
  /** The parameter's secondary sensitivity measure, such as the first-order Sobol index. */
  readonly second: SensitivityRow | undefined;
}

/**
 * Ranks the sweep parameters by their influence on `service`. Returns undefined without sensitivity measures.
 */
export function rankSweepParameters(data: SensitivityData, service: string): ParameterRanking | undefined {
  const rows = data.sensitivities.filter((row) => row.service === service);
  const method = methodsFor(perPeriod(data)).find(({ measure }) =>
    rows.some((row) => row.measure === measure),
  );
  if (method === undefined) return undefined;
  const names = new Map(parameterNames(data).map((name, i) => [data.run.parameters[i].name, name]));
  const size = ({ estimate }: SensitivityRow): number => (Number.isNaN(estimate) ? -1 : magnitude(estimate));
  const magnitude = method.measure === "change" ? Math.abs : (estimate: number) => Math.max(0, estimate);
  const effects = rows
    .filter(({ measure }) => measure === method.measure)
    .toSorted((a, b) => size(b) - size(a))
    .map((row) => ({
      ...row,
      label: (names.get(row.parameter) ?? row.parameter) + (row.value === null ? "" : `=${row.value}`),
      second: rows.find(
        ({ measure, parameter }) => measure === method.second?.measure && parameter === row.parameter,
      ),
    }));
  return { ...method, per: perPeriod(data), service, effects };
}

/** Names the most influential sweep parameter, and says whether the runner-up could matter as much. */
export function mostInfluentialParameterSentence({
  service,
  term,
  per,
  measure,
  effects: [first, second],
}: ParameterRanking): string {
  if (!hasInterval(first) || first.estimate === 0)
    return `No parameter had a measurable effect on the downtime of ${service}.`;
  const sentence = `${first.label} has the largest estimated effect on the downtime of ${service}. Its ${term} is ${joinEstimateAndInterval(formatted(first))}${measure === "mu_star" ? ` ${per}` : ""}.`;
  const least = Math.max(first.lower, -first.upper);
  const isClose = second !== undefined && !(Math.max(second.upper, -second.lower) < least);
  return isClose ? `${sentence} The CIs do not rule out that ${second.label} has a larger effect.` : sentence;
}

/** Returns the names of the totals that have sensitivities. */
function totalsOf({ sensitivities, run }: SweepReportData): string[] {
  return [...new Set(sensitivities.map(({ service }) => service)).difference(new Set(run.services))];
}

/**
 * Returns what the sensitivities of a sweep lead with: a total that includes `service`, or else that service.
 */
export function leadingSubjectOf(data: SweepReportData, service: number): string {
  const name = data.run.services[service];
  const isPriced = data.designs.some(({ services }) => services[service].outageCost);
  const isInSet = (total: string): boolean =>
    name.startsWith(`${total}-`) && (data.run.service_sets?.some((set) => set.includes(name)) ?? false);
  const totals = totalsOf(data);
  return totals.find((total) => isPriced && total === PRICED_SERVICES) ?? totals.find(isInSet) ?? name;
}

/** A set has one section, that of its total. */
export function sensitivitySections(data: SweepReportData, limits: SweepViewLimits): Blocks {
  const totals = totalsOf(data);
  const members = new Set(totals.length > 0 ? data.run.service_sets?.flat() : []);
  const subjects = [
    ...totals,
    ...data.run.services.slice(0, limits.services).filter((name) => !members.has(name)),
  ];
  const sections = subjects.flatMap(
    (subject, i) => parameterEffectsSection(data, subject, limits.rows, i === 0) ?? [],
  );
  return [
    sections,
    sections.length > 0 && text(moreServicesLine(data, limits.services, SENSITIVITY_TABLE.file)),
  ];
}

/** Tabulates the largest `limit` effects on a service or a total. */
export function parameterEffectsSection(
  data: SweepReportData,
  subject: string,
  limit: number,
  explains = true,
): Section | undefined {
  const ranking = rankSweepParameters(data, subject);
  if (ranking === undefined) return undefined;
  const rest = ranking.effects.length - limit;
  return section(
    { title: `Sensitivity of ${ranking.service}` },
    parameterEffectTable(data, ranking, limit),
    text(
      explains && quietLine(ranking.explanation),
      rest > 0 &&
        quietLine(`See ${SENSITIVITY_TABLE.file} for ${formatCountWithNoun(rest, "smaller effect")}.`),
    ),
  );
}

export function sensitivityFigure(data: SweepReportData, ranking: ParameterRanking): Figure {
  const { service, term, measure, effects } = ranking;
  const shown = effects.slice(0, CHART_ROWS_MAX);
  const part = shown.length < effects.length ? `, the ${shown.length} largest of ${effects.length}` : "";
  const title = `Sensitivity of ${service}: ${withConfidenceLevel(term, data.run)}${part}`;
  const isShare = SHARE_MEASURES.includes(measure);
  const chart = {
    id: `sensitivity-${[...data.run.services, ...totalsOf(data)].indexOf(service)}`,
    title,
    description: `The ${term} for each parameter. ${shown.map((effect) => `${effect.label}: ${joinEstimateAndInterval(formatted(effect))}.`).join(" ")}`,
    axis: isShare ? "share of the variance in downtime" : `change in downtime ${ranking.per}`,
    rows: shown.map((effect) => ({
      label: effect.label,
      estimate: isShare ? clamped(effect.estimate) : effect.estimate,
      lower: effect.lower,
      upper: effect.upper,
      value: formatted(effect).estimate,
      detail: formatted(effect).interval,
      reference: 0,
    })),
  };
  const draw = (): string | undefined =>
    isShare
      ? drawShareBars(chart)
      : drawIntervalChart({ ...chart, scale: "duration", reference: "no effect" });
  return figure(title, draw, parameterEffectTable(data, ranking, CHART_ROWS_MAX));
}

/**
 * Tabulates each parameter's effect. If an effect's confidence interval could not be computed, the effect may
 * be noise, so it gets no bar. `extra` is a further column, with its heading and its text for a parameter.
 */
export function parameterEffectTable(
  data: SensitivityData,
  ranking: ParameterRanking,
  limit: number,
  extra?: readonly [string, (parameter: string) => string],
): TableBlock | undefined {
  const { service, measure, heading, second, effects } = ranking;
  const sizes = effects.filter(hasInterval).map(({ estimate }) => Math.abs(estimate));
  const full = SHARE_MEASURES.includes(measure) ? 1 : Math.max(0, ...sizes);
  const withBar = (effect: ParameterEffect): Cell => {
    const size = measure === "change" ? Math.abs(effect.estimate) : effect.estimate;
    return { ...formatted(effect), bar: hasInterval(effect) && full > 0 ? clamped(size / full) : undefined };
  };
  return table(`Sensitivity of ${service} by parameter`, effects.slice(0, limit), [
    ["parameter", ({ label }) => label],
    [numericColumn(withConfidenceLevel(heading, data.run)), withBar],
    [
      numericColumn(withConfidenceLevel(second?.heading ?? "", data.run)),
      (effect) => effect.second && formatted(effect.second),
    ],
    [extra?.[0] ?? "", ({ parameter }) => extra?.[1](parameter)],
  ]);
}

function formatted(effect: SensitivityRow): FormattedEstimate {
  const { measure, estimate, lower, upper } = effect;
  if (Number.isNaN(estimate)) return { estimate: "no clear difference", interval: "" };
  const decimals = upper - lower < 0.015 && upper > lower ? 1 : 0;
  const percent = (share: number): string => (100 * clamped(share)).toFixed(decimals);
  const result = SHARE_MEASURES.includes(measure)
    ? { estimate: `${percent(estimate)} %`, interval: `${percent(lower)} … ${percent(upper)} %` }
    : measure === "change"
      ? formatDurationChange(effect)
      : formatRoughInterval(effect, DURATION_UNIT_SCALE);
  return hasInterval(effect) ? result : { ...result, interval: "too few outages for a CI" };
}

function hasInterval({ upper }: SensitivityRow): boolean {
  return Number.isFinite(upper);
}

/** Clamps an estimated share to the range from 0 to 1, because sampling error can push it outside. */
function clamped(share: number): number {
  return Math.min(1, Math.max(0, share));
}
