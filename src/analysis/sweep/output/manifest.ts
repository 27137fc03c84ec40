/**
 * Defines and builds the run.json of a sweep. It has no absolute paths, and only `timing` differs between
 * identical sweeps.
 */

import { z } from "zod";
import { identicalServiceSets } from "../../../metrics/accumulators/sets.ts";
import { isPooled } from "../../../metrics/definitions/service/copies.ts";
import {
  leadingManifestFields,
  MANIFEST_SCENARIO_SCHEMA,
  RUN_MANIFEST_SCHEMA,
} from "../../../metrics/estimates/manifest.ts";
import { manifestScenarioOf } from "../../../runner/stored/described-scenario.ts";
import { parseKeyPath } from "../../../scenario/paths.ts";
import { PROVENANCE_SCHEMA } from "../../../storage/provenance.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { overloadText, REASONS_TO_SURVIVE } from "../../../warnings/wording/overload-catalog.ts";
import { DECISION_SCHEMA, TRADE_OFF_SCHEMA } from "../../study/decision/decide.ts";
import { CRITERIA } from "../../study/decision/ranking.ts";
import { uncertainParametersOf } from "../../study/design-summary.ts";
import { skippedBaselineWarnings } from "../../study/warnings.ts";
import { designsToBuild, type SweepRecommendation } from "../conclusions/recommendation.ts";
import { type LowestDowntimeTie, lowestDowntimeTiesOf } from "../conclusions/ties.ts";
import {
  type DesignWithFindings,
  designWarnings,
  omittedServiceWarnings,
  sweepWarnings,
  unpricedDesignWarnings,
  unsharedCostWarnings,
} from "../conclusions/warnings.ts";
import { overridesOfDesign } from "../designs/design.ts";
import type { SweepOutcome } from "../outcome.ts";
import { namesOfParameters } from "../parameters/names.ts";
import { isParameterRange, type SweepParameter } from "../parameters/parameter.ts";
import { scenarioIndexOf } from "../parameters/scenarios.ts";
import { SELECTION_GOALS, SELECTION_STATUSES, type SweepSelectionResult } from "../selection/selector.ts";

const PATHS = z.object({
  name: z.string().refine((path) => parseKeyPath(path).length > 0),
  paths: z.array(z.string()).readonly(),
});

const PARAMETER = z.union([
  // If a parameter sets several paths, each of its values is a list with one entry for each path.
  PATHS.extend({ values: z.array(z.unknown()) }),
  PATHS.extend({
    low: z.string(),
    high: z.string(),
    whole: z.boolean(),
    scale: z.enum(["linear", "logarithmic"]),
  }),
]);

const SELECTION = z.object({
  goal: z.enum(SELECTION_GOALS),
  services: z.array(z.string()).min(1).readonly(),
  /**
   * The indifference zone of each service: the largest difference in downtime that counts as a tie, in
   * seconds per year. An entry is null if no first stage determined the zone. It is also null if the
   * service's SLOs limit only the share of windows or years that miss a target.
   */
  indifference_s_per_year: z.array(z.number().nullable()).readonly(),
  confidence: z.number(),
  selected: z.int().nullable(),
  decided: z.boolean(),
  /**
   * The selection status of every design in order, such as `meets` or `eliminated`, including points
   * that were not simulated. The stored field `standing` holds a `SelectionStatus`.
   */
  points: z.array(
    z.object({
      point: z.int(),
      standing: z.enum(SELECTION_STATUSES),
      replications: z.int(),
      cost: z.number().optional(),
    }),
  ),
});

const TIE: z.ZodType<LowestDowntimeTie> = z.object({
  service: z.string(),
  designs: z.array(z.int()),
  negligible_s_per_year: z.number(),
});

const DESIGN_NUMBERS = z.array(z.int());
const VALUES = z.array(z.string().nullable());

const RECOMMENDATION: z.ZodType<SweepRecommendation> = z.object({
  criterion: z.enum(CRITERIA),
  service: z.string(),
  conditions: z.array(z.string()),
  cases: z.array(
    z.object({
      values: VALUES,
      designs: DESIGN_NUMBERS,
      ...DECISION_SCHEMA.shape,
      from_reference: z.object({ estimate: z.number(), lower: z.number(), upper: z.number() }).optional(),
    }),
  ),
  changes: z.array(
    z.object({
      condition: z.string(),
      between: VALUES,
      designs: DESIGN_NUMBERS,
      tied_at: VALUES,
      break_even: z.string().optional(),
    }),
  ),
  reference: z.string().optional(),
});

/**
 * The schema of a design that cannot carry its load. `OverloadFigures` documents the fields that
 * describe the overload.
 */
const OVERLOADED = z.object({
  point: z.int(),
  /** The value of each parameter as written. */
  values: z.array(z.string().nullable()),
  reason: z.string(),
  basis: z.enum(REASONS_TO_SURVIVE),
  lost: z.string(),
  condition: z.enum(["degraded", "down"]),
  services: z.array(z.string()).readonly(),
  cluster: z.string(),
  host: z.string().optional(),
  needed_cores: z.number().optional(),
  cores: z.number().optional(),
  needed_bytes: z.number().optional(),
  capacity_bytes: z.number().optional(),
  unplaced: z.int().optional(),
});

/**
 * The schema of a sweep's run.json. It must accept the files of every release, so a new field must be
 * optional.
 */
export const SWEEP_MANIFEST_SCHEMA = PROVENANCE_SCHEMA.extend({
  version: z.number(),
  command: z.literal("sweep"),
  scenario: MANIFEST_SCENARIO_SCHEMA,
  /** All swept scenarios, if there are several. `scenario` is the first of them. */
  scenarios: z.array(MANIFEST_SCENARIO_SCHEMA).optional(),
  parameters: z.array(PARAMETER),
  design: z.object({
    kind: z.enum(["grid", "table", "one-at-a-time", "latin", "morris", "sobol"]),
    size: z.int().optional(),
    rows: z.int(),
    points: z.int(),
  }),
  services: z.array(z.string()).min(1).readonly(),
  seed: z.string(),
  horizon_s: z.number(),
  warm_up_s: z.number(),
  confidence: z.number(),
  /**
   * The currency and period of the costs in the sweep table's column `cost_period`. Releases before 0.3.0 did
   * not store them.
   */
  cost: z.object({ currency: z.string(), period_s: z.number() }).optional(),
  replications: z.object({ per_point: z.int(), finished: z.int() }),
  /**
   * The scenario name, the overrides and the replication count of each design, indexed by design number.
   * Stored since 0.7.0.
   */
  designs: z
    .array(
      z.object({
        scenario: z.string(),
        changes: z.record(z.string(), z.unknown()),
        replications: z.int(),
        label: z.string().optional(),
      }),
    )
    .optional(),
  selection: SELECTION.optional(),
  /** Absent for a sweep with `--select`. Stored since 0.8.0, like the next two fields. */
  recommendation: RECOMMENDATION.optional(),
  /** The uncertain parameters of the designs, if there are any. Stored since 0.11.0. */
  unknowns: RUN_MANIFEST_SCHEMA.shape.unknowns,
  /** Whether all faults of all designs are scripted. */
  drill: z.boolean().optional(),
  /** The names of the services that each `count` creates. */
  service_sets: z.array(z.array(z.string())).optional(),
  /** The services that every design estimates from the mean of their copies. Stored since 0.11.0. */
  pooled_services: z.array(z.string()).optional(),
  /**
   * For each reported service, the designs that tie for the lowest downtime. Absent for a sweep with
   * `--select`.
   */
  ties: z.array(TIE).optional(),
  /** What else differs between designs that tie, if anything does. Stored since 0.11.0. */
  trade_offs: z.array(TRADE_OFF_SCHEMA).readonly().optional(),
  /** The designs that were ruled out for lack of capacity, if there are any. */
  overloaded: z.array(OVERLOADED).optional(),
  interrupted: z.boolean(),
  /**
   * The usual causes of outages that the scenario omits for a reported service, with the numbers of the
   * affected `designs`. Stored since 0.7.0.
   */
  omitted_causes: z
    .array(z.object({ service: z.string(), causes: z.array(z.string()), designs: z.array(z.int()) }))
    .optional(),
  /** All warnings, the most important first. Releases before 0.3.0 did not store them. */
  diagnostics: RUN_MANIFEST_SCHEMA.shape.diagnostics.optional(),
  tables: z.record(z.string(), z.int()),
  timing: z.object({
    workers: z.number(),
    wall_s: z.number(),
    events: z.number(),
    simulated_years: z.number(),
    reused_designs: z.int().optional(),
    kept_replications: z.int().optional(),
  }),
});

export type SweepManifest = z.infer<typeof SWEEP_MANIFEST_SCHEMA>;
export type StoredSweepParameter = z.infer<typeof PARAMETER>;
export type StoredSelection = z.infer<typeof SELECTION>;

export function sweepManifest(outcome: SweepOutcome): SweepManifest {
  const { sweep, options, designs, choice, timing } = outcome;
  const { design, scenarios } = sweep;
  const [cost] = sweep.summaries.flatMap((summary) => summary.costUnit ?? []);
  const [{ services }] = sweep.summaries;
  const names = scenarios.map(({ name }) => name);
  const unknowns = uncertainParametersOf(sweep.summaries);
  const hasTies = choice === undefined && designs.some(({ replications }) => replications > 0);
  const pooled = outcome.services.filter((_, i) => {
    const results = designs.flatMap(({ services }) => services[i] ?? []);
    return results.length > 0 && results.every(isPooled);
  });
  const checked = designs.flatMap(({ number, values, findings }) =>
    findings === undefined ? [] : { ...findings, number, values: values.map((value) => value?.text) },
  );
  const run: SweepManifest = {
    ...leadingManifestFields(options.version),
    command: "sweep",
    scenario: manifestScenarioOf(scenarios[0]),
    ...(scenarios.length > 1 && { scenarios: scenarios.map(manifestScenarioOf) }),
    parameters: sweep.parameters.map(parameterJson),
    design: { ...design.method, rows: design.rows.length, points: designs.length },
    services: outcome.services,
    seed: options.seed,
    horizon_s: sweep.horizon,
    warm_up_s: sweep.warmUp,
    confidence: options.confidence,
    ...(cost !== undefined && { cost: { currency: cost.currency, period_s: cost.period } }),
    replications: {
      per_point: options.replications,
      finished: designs.reduce((sum, { replications }) => sum + replications, 0),
    },
    designs: design.points.map((values, number) => ({
      scenario: names[scenarioIndexOf(names, values)],
      changes: overridesOfDesign(sweep.parameters, values),
      replications: designs[number].replications,
      label: designs[number].label,
    })),
    ...(choice !== undefined && { selection: choiceJson(choice, outcome) }),
    ...(outcome.recommendation && { recommendation: outcome.recommendation }),
    ...(unknowns.length > 0 && { unknowns }),
    drill: sweep.summaries.every(({ isScripted }) => isScripted),
    service_sets: identicalServiceSets(services).map(({ members }) => members.map((i) => services[i].name)),
    ...(pooled.length > 0 && { pooled_services: pooled }),
    ...(hasTies && {
      ties: lowestDowntimeTiesOf(designs, outcome.services.length, options.confidence),
    }),
    ...(outcome.tradeOffs.length > 0 && { trade_offs: outcome.tradeOffs }),
    ...(outcome.overloaded.size > 0 && { overloaded: overloadedJson(outcome) }),
    interrupted: outcome.interrupted,
    omitted_causes: omissionsJson(checked, outcome.services),
    tables: outcome.tables,
    timing: {
      workers: timing.workers,
      wall_s: timing.wall,
      events: timing.events,
      simulated_years: timing.simulatedYears,
      reused_designs: timing.reusedDesigns,
      kept_replications: timing.keptReplications,
    },
  };
  const chosen = outcome.recommendation
    ? designsToBuild(outcome.recommendation, sweep.parameters, checked)
    : [choice?.selected ?? null];
  return {
    ...run,
    diagnostics: sweepWarnings(run, designs, [
      ...skippedBaselineWarnings(options.skippedBaselines),
      ...omittedServiceWarnings(designs, outcome.services),
      ...unpricedDesignWarnings(designs),
      ...unsharedCostWarnings(designs),
      ...designWarnings(namesOfParameters(sweep.parameters), checked, chosen),
    ]),
  };
}

/**
 * Builds `omitted_causes`. Designs that omit the same outage causes for a service share one entry. Only
 * `services` are included.
 */
function omissionsJson(
  designs: readonly DesignWithFindings[],
  services: readonly string[],
): SweepManifest["omitted_causes"] {
  const all = designs.flatMap(({ number, omitted }) =>
    omitted.filter(({ service }) => services.includes(service)).map((each) => ({ ...each, number })),
  );
  return groupByKey(all, ({ service, causes }) => JSON.stringify([service, causes])).map(([, same]) => ({
    service: same[0].service,
    causes: same[0].causes,
    designs: same.map(({ number }) => number),
  }));
}

function parameterJson({ name, paths, values }: SweepParameter): StoredSweepParameter {
  if (!isParameterRange(values))
    return { name, paths, values: values.map(({ raw }) => (raw.length === 1 ? raw[0] : raw)) };
  const { low, high, unit, isWhole, isLogarithmic } = values;
  const scale = isLogarithmic ? "logarithmic" : "linear";
  return { name, paths, low: `${low}${unit}`, high: `${high}${unit}`, whole: isWhole, scale };
}

function choiceJson(choice: SweepSelectionResult, { designs }: SweepOutcome): StoredSelection {
  return {
    goal: choice.goal,
    services: choice.services,
    indifference_s_per_year: choice.indifference.map((seconds) => (Number.isNaN(seconds) ? null : seconds)),
    confidence: choice.confidence,
    selected: choice.selected ?? null,
    decided: choice.isDecided,
    points: designs.map(({ number, replications, summary }) => ({
      point: number,
      standing: choice.statuses[number],
      replications,
      ...(summary.cost && { cost: summary.cost.total }),
    })),
  };
}

function overloadedJson({ overloaded, designs }: SweepOutcome): SweepManifest["overloaded"] {
  return [...overloaded]
    .sort(([a], [b]) => a - b)
    .map(([point, overload]) => ({
      point,
      values: designs[point].values.map((value) => value?.text ?? null),
      reason: overloadText(overload.cluster, overload.services, overload),
      ...overload,
    }));
}
