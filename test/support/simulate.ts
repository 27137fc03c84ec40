/**
 * Simulates a scenario in this process, without worker threads, and returns the columns of the result tables.
 * Tests use it to compare estimates with exact values.
 */

import { Simulation, type SimulationOptions } from "../../src/engine/simulation.ts";
import type { Model } from "../../src/model/model.ts";
import { compile, parseScenario } from "../../src/scenario/index.ts";
import { TableRowCollector } from "../../src/tables/column-log.ts";
import type { ColumnsOf, TableDefinition } from "../../src/tables/table.ts";
import {
  ACTIVITY_TABLE,
  CAUSAL_CHAINS_TABLE,
  DATA_LOSSES_TABLE,
  DEGRADED_TIME_TABLE,
  FAILED_COMPONENTS_TABLE,
  INCIDENTS_TABLE,
  LIVE_MIGRATIONS_TABLE,
  OUTAGES_TABLE,
  QUORUM_EVENTS_TABLE,
  REPLICATIONS_TABLE,
  RULE_VIOLATIONS_TABLE,
} from "../../src/tables/tables.ts";
import { type Policies, withPolicies } from "./policies.ts";

export interface Simulated {
  /** The number of replications that were run. */
  readonly count: number;
  /** The start of each replication's observation period, in seconds. The period ends at `horizon`. */
  readonly warmUp: number;
  readonly horizon: number;
  readonly replications: ColumnsOf<typeof REPLICATIONS_TABLE>;
  readonly activity: ColumnsOf<typeof ACTIVITY_TABLE>;
  readonly outages: ColumnsOf<typeof OUTAGES_TABLE>;
  readonly degraded: ColumnsOf<typeof DEGRADED_TIME_TABLE>;
  /** The losses of data. The columns are empty if the model has no data. */
  readonly losses: ColumnsOf<typeof DATA_LOSSES_TABLE>;
  readonly chains: ColumnsOf<typeof CAUSAL_CHAINS_TABLE>;
  readonly parts: ColumnsOf<typeof FAILED_COMPONENTS_TABLE>;
  readonly violations: ColumnsOf<typeof RULE_VIOLATIONS_TABLE>;
  readonly incidents: ColumnsOf<typeof INCIDENTS_TABLE>;
  readonly migrations: ColumnsOf<typeof LIVE_MIGRATIONS_TABLE>;
  /** The columns are empty if the model has no quorum. */
  readonly quorumEvents: ColumnsOf<typeof QUORUM_EVENTS_TABLE>;
  readonly events: number;
}

/** The default random seed of tests. */
export const SEED = "test";

export interface TestSimulationOptions extends SimulationOptions {
  readonly seed?: string;
  /** Overrides for the policies that the platforms set. */
  readonly policies?: Policies;
  /** Edits the compiled model, to reach engine features that neither a scenario nor a policy can specify. */
  readonly change?: (model: Model) => Model;
}

/**
 * Runs `replications` replications of a scenario's text or of a compiled model, with a fixed seed. Ties go to
 * the host that is listed first, unless `options.hostOrder` is "random".
 */
export function simulate(
  scenario: string | Model,
  replications: number,
  options: TestSimulationOptions = {},
): Simulated {
  const { seed = SEED, policies, change, ...others } = options;
  const model = modelFor(scenario, { policies, change });
  const simulation = new Simulation(model, { migrations: true, hostOrder: "listed", ...others });
  let events = 0;
  for (let replication = 0; replication < replications; replication++)
    events += simulation.run(seed, replication);
  return { count: replications, warmUp: model.warmUp, horizon: model.horizon, events, ...rowsOf(simulation) };
}

/**
 * Compiles `scenario` if it is text, and returns the model with the `policies` and `change` of `options`
 * applied.
 */
export function modelFor(
  scenario: string | Model,
  options: Pick<TestSimulationOptions, "policies" | "change">,
): Model {
  const { policies = {}, change = (model) => model } = options;
  const compiled = typeof scenario === "string" ? compile(parseScenario(scenario, "test.yaml")) : scenario;
  return change(withPolicies(compiled, policies));
}

/** Takes the rows that `simulation` has recorded since they were last taken, and returns them by table. */
export function rowsOf(
  simulation: Pick<Simulation, "take">,
): Omit<Simulated, "count" | "warmUp" | "horizon" | "events"> {
  const batches = [
    ...simulation.take(),
    ...[DATA_LOSSES_TABLE, QUORUM_EVENTS_TABLE].map((table) => new TableRowCollector(table).take()),
  ];
  const columns = <T extends TableDefinition>(table: T): ColumnsOf<T> => {
    const batch = batches.find((candidate) => candidate.table === table.name);
    if (batch === undefined) throw new Error(`no rows of ${table.name}`);
    return Object.fromEntries(table.columns.map(({ name }, i) => [name, batch.columns[i]])) as ColumnsOf<T>;
  };
  return {
    replications: columns(REPLICATIONS_TABLE),
    activity: columns(ACTIVITY_TABLE),
    outages: columns(OUTAGES_TABLE),
    degraded: columns(DEGRADED_TIME_TABLE),
    losses: columns(DATA_LOSSES_TABLE),
    chains: columns(CAUSAL_CHAINS_TABLE),
    parts: columns(FAILED_COMPONENTS_TABLE),
    violations: columns(RULE_VIOLATIONS_TABLE),
    incidents: columns(INCIDENTS_TABLE),
    migrations: columns(LIVE_MIGRATIONS_TABLE),
    quorumEvents: columns(QUORUM_EVENTS_TABLE),
  };
}

/** Returns one column of a service's totals, with one value per replication. */
export function totals(
  { replications }: Pick<Simulated, "replications">,
  column: "downtime_s" | "degraded_s" | "observed_s" | "outages" | "longest_outage_s",
  service = 0,
): number[] {
  return [...replications[column]].filter((_, row) => replications.service[row] === service);
}

/** Returns the fraction of the observed time in which a service was down, for each replication. */
export function unavailability(simulated: Simulated, service = 0): number[] {
  const observed = totals(simulated, "observed_s", service);
  return totals(simulated, "downtime_s", service).map((downtime, i) => downtime / observed[i]);
}

/**
 * Returns the weighted number of outages of a service that began during the observation period, for each
 * replication. An outage that was already in progress at the end of the warm-up does not count.
 */
export function outagesBegun({ outages, count, warmUp }: Simulated, service = 0): number[] {
  const begun = new Array<number>(count).fill(0);
  outages.start_s.forEach((start, row) => {
    if (outages.service[row] === service && (start > warmUp || warmUp === 0))
      begun[outages.replication[row]] += outages.weight[row];
  });
  return begun;
}

/**
 * Returns the start of a service's first outage in each replication, in seconds, or the horizon if there was
 * no outage.
 */
export function firstOutages({ outages, count, horizon }: Simulated, service = 0): number[] {
  const first = new Array<number>(count).fill(horizon);
  outages.start_s.forEach((start, row) => {
    const replication = outages.replication[row];
    if (outages.service[row] === service) first[replication] = Math.min(first[replication], start);
  });
  return first;
}

/** Returns the durations of a service's outages, in seconds, in the order in which the outages ended. */
export function durations({ outages }: Simulated, service = 0): number[] {
  return [...outages.duration_s].filter((_, row) => outages.service[row] === service);
}

/**
 * Returns the signed distance of the mean of independent observations from `expected`, in standard errors.
 */
export function zScore(observations: readonly number[], expected: number): number {
  return (mean(observations) - expected) / standardError(observations);
}

export function mean(observations: readonly number[]): number {
  return observations.reduce((sum, x) => sum + x, 0) / observations.length;
}

/** Returns the standard error of the mean of independent observations. */
export function standardError(observations: readonly number[]): number {
  const n = observations.length;
  const center = mean(observations);
  const squares = observations.reduce((sum, x) => sum + (x - center) * (x - center), 0);
  return Math.sqrt(squares / (n - 1) / n);
}
