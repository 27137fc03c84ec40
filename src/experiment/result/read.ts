/** The result of a run, read from its folder. */
import { join } from "node:path";
import type { BranchPlan } from "../../engine/branches/plan.ts";
import type { Model } from "../../model/model.ts";
import { checked } from "../../results/folder/checksums.ts";
import { readRows } from "../../results/read-rows.ts";
import { ResultsError } from "../../results/results-error.ts";
import type { Table } from "../../results/table.ts";
import { CUT_SETS, IMPORTANCE, METRICS, RISKS } from "../../results/tables.ts";
import type { Resolved } from "../../scenario/index.ts";
import { DOWNTIME_COST, PAID } from "../metrics/cost.ts";
import { familiesBy, valuesBy } from "../metrics/metric.ts";
import { PLATFORM_METRICS } from "../metrics/platform.ts";
import { RULE_METRICS } from "../metrics/rule.ts";
import { SERVICE_FAMILIES, SERVICE_METRICS } from "../metrics/service/index.ts";
import { objectiveOf } from "../metrics/service/objective.ts";
import { DOWNTIME_SHARES } from "../metrics/service/shares.ts";
import { thresholdsOf } from "../metrics/service/thresholds.ts";
import { SET_METRICS } from "../metrics/service-set.ts";
import { readStoredRun } from "../run/stored-run.ts";
import type { RunManifest } from "./manifest.ts";
import { MetricLookup } from "./metric-rows.ts";
import type { Result, ServiceResult } from "./result.ts";
import { setsOf } from "./sets.ts";

/** A result with what it is of. */
export interface StoredResult {
  readonly folder: string;
  readonly resolved: Resolved;
  readonly model: Model;
  /** By which branches left the histories; undefined when failures were left as they come. */
  readonly plan: BranchPlan | undefined;
  readonly result: Result;
}

/**
 * `run` is the run.json of the folder. Rejects with a ResultsError for tables that are missing or damaged, and with a
 * ScenarioError for its scenario.
 */
export async function readResult(folder: string, run: RunManifest): Promise<StoredResult> {
  const { resolved, model, plan } = readStoredRun(folder);
  const read = <T extends Table>(table: T) => readRows(checked(folder, table.file), table);
  const metrics = new MetricLookup(await read(METRICS));
  const importance = byService(await read(IMPORTANCE));
  const cutSets = byService(await read(CUT_SETS));
  const services = model.services.map(({ name, objective, yearly }): ServiceResult => {
    const own = valuesBy(SERVICE_METRICS, (metric) => metrics.find(name, metric));
    if (own.availability === undefined) {
      throw new ResultsError(`${join(folder, METRICS.file)} says nothing of the service ${name}`);
    }
    const each = familiesBy(SERVICE_FAMILIES, (family) => metrics.each(name, family));
    return {
      name,
      observed: run.horizon_s - run.warm_up_s,
      objective: objectiveOf(objective, own.availability),
      thresholds: thresholdsOf({ objective, yearly }, own.availability, each.years_keeping),
      metrics: own,
      each,
      shares: familiesBy(DOWNTIME_SHARES, (family) => metrics.each(name, family)),
      costOfDowntime: metrics.find(name, "cost_downtime_period"),
      importance: importance.get(name) ?? [],
      cutSets: cutSets.get(name) ?? [],
    };
  });
  const ofScenario = (metric: string) => metrics.find(model.name, metric);
  const result = {
    run,
    services,
    sets: setsOf(model.services).map(({ name, members }) => ({
      name,
      services: members.map((member) => services[member]),
      metrics: valuesBy(SET_METRICS, (metric) => metrics.find(name, metric)),
    })),
    risks: RISKS.file in run.tables ? await read(RISKS) : [],
    platform: valuesBy(PLATFORM_METRICS, ofScenario),
    rules: model.rules.map(({ name, must }) => ({
      name,
      must,
      metrics: valuesBy(RULE_METRICS, (metric) => ofScenario(`${metric}/${name}`)),
    })),
    cost: valuesBy({ ...PAID, ...DOWNTIME_COST }, ofScenario),
  };
  return { folder, resolved, model, plan, result };
}

function byService<Row extends { readonly service: string }>(rows: readonly Row[]) {
  const found = new Map<string, Row[]>();
  for (const row of rows) {
    const own = found.get(row.service);
    if (own === undefined) found.set(row.service, [row]);
    else own.push(row);
  }
  return found;
}
