/** Reads the result of a run from its results folder. */

import { join } from "node:path";
import { identicalServiceSets } from "../../metrics/accumulators/sets.ts";
import { COST_TOTAL_METRICS, DOWNTIME_COST_METRICS } from "../../metrics/definitions/cost.ts";
import { collectMetricFamilyValues, collectMetricValues } from "../../metrics/definitions/metric.ts";
import { PLATFORM_METRICS } from "../../metrics/definitions/platform.ts";
import { PLACEMENT_RULE_METRICS } from "../../metrics/definitions/rule.ts";
import { SERVICE_METRIC_FAMILIES, SERVICE_METRICS } from "../../metrics/definitions/service/index.ts";
import { availabilitySloWithVerdict } from "../../metrics/definitions/service/objective.ts";
import { DOWNTIME_SHARE_METRIC_FAMILIES } from "../../metrics/definitions/service/shares.ts";
import { slosWithVerdicts } from "../../metrics/definitions/service/thresholds.ts";
import { SERVICE_SET_METRICS } from "../../metrics/definitions/service-set.ts";
import { changesInRows } from "../../metrics/estimates/changes.ts";
import { reconstructResolvedInputs } from "../../metrics/estimates/inferred-inputs.ts";
import type { RunManifest } from "../../metrics/estimates/manifest.ts";
import { MetricLookup } from "../../metrics/estimates/metric-rows.ts";
import { quorumsInRows } from "../../metrics/estimates/quorums.ts";
import { readManifest } from "../../metrics/estimates/read-manifest.ts";
import { type ResolvedInputs, readResolvedInputs } from "../../metrics/estimates/resolved-inputs.ts";
import type { Result, ServiceResult } from "../../metrics/estimates/result.ts";
import { totalsInRows } from "../../metrics/estimates/totals.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { readRows } from "../../storage/read-rows.ts";
import { damagedFileError, ResultsError } from "../../storage/results-error.ts";
import type { TableDefinition } from "../../tables/table.ts";
import {
  CAUSES_TABLE,
  CUT_SETS_TABLE,
  IMPORTANCE_TABLE,
  METRICS_TABLE,
  RISKS_TABLE,
} from "../../tables/tables.ts";
import { readStoredScenario, type StoredScenario } from "./stored-run.ts";

/** A stored result, with the inputs from which it was computed. */
export interface StoredResult {
  readonly folder: string;
  readonly scenario: StoredScenario;
  readonly inputs: ResolvedInputs;
  readonly result: Result;
}

/**
 * Reads a result from the stored files alone, without compiling the scenario. `run` is the folder's run.json.
 * Rejects with a ResultsError if a file is missing or damaged.
 */
export async function readResult(folder: string, run: RunManifest): Promise<StoredResult> {
  const scenario = readStoredScenario(folder, run.scenario.sha256);
  const read = <T extends TableDefinition>(table: T) =>
    readRows(verifiedResultFilePath(folder, table.file), table);
  const rows = await read(METRICS_TABLE);
  const inputs = run.format < 3 ? reconstructResolvedInputs(run, rows) : readResolvedInputs(folder);
  const metrics = new MetricLookup(rows);
  const importance = byService(run.metrics_only ? [] : await read(IMPORTANCE_TABLE));
  const cutSets = byService(run.metrics_only ? [] : await read(CUT_SETS_TABLE));
  const services = inputs.services.map((service): ServiceResult => {
    const { name } = service;
    const values = collectMetricValues(SERVICE_METRICS, (metric) => metrics.find(name, metric));
    if (values.availability === undefined) {
      throw damagedFileError(
        join(folder, METRICS_TABLE.file),
        `it has no availability for the service ${name}`,
      );
    }
    const each = collectMetricFamilyValues(SERVICE_METRIC_FAMILIES, (family) => metrics.each(name, family));
    const guessed = run.assumed_component_downtime?.find((row) => row.service === name);
    return {
      ...(guessed && {
        guessed: { setting: guessed.setting, downtime_s_per_year: guessed.downtime_s_per_year },
      }),
      name,
      observed: run.horizon_s - run.warm_up_s,
      objective: availabilitySloWithVerdict(service, values.availability),
      thresholds: slosWithVerdicts(service, values.availability, each),
      metrics: values,
      each,
      shares: collectMetricFamilyValues(DOWNTIME_SHARE_METRIC_FAMILIES, (family) =>
        metrics.each(name, family),
      ),
      costOfDowntime: metrics.find(name, "cost_downtime_period"),
      importance: importance.get(name) ?? [],
      cutSets: cutSets.get(name) ?? [],
    };
  });
  const ofScenario = (metric: string) => metrics.find(run.scenario.name, metric);
  const result = {
    run,
    services,
    sets: identicalServiceSets(inputs.services).map(({ name, members }) => ({
      name,
      services: members.map((member) => services[member]),
      metrics: collectMetricValues(SERVICE_SET_METRICS, (metric) => metrics.find(name, metric)),
    })),
    risks: RISKS_TABLE.file in run.tables ? await read(RISKS_TABLE) : [],
    causes: CAUSES_TABLE.file in run.tables ? await read(CAUSES_TABLE) : [],
    platform: collectMetricValues(PLATFORM_METRICS, ofScenario),
    quorums: quorumsInRows(rows),
    changes: changesInRows(rows),
    totals: totalsInRows(rows),
    rules: inputs.rules.map(({ name, must = false }) => ({
      name,
      must,
      metrics: collectMetricValues(PLACEMENT_RULE_METRICS, (metric) => ofScenario(`${metric}/${name}`)),
    })),
    cost: collectMetricValues({ ...COST_TOTAL_METRICS, ...DOWNTIME_COST_METRICS }, ofScenario),
  };
  return { folder, scenario, inputs, result };
}

/** Like `readResult`, but also reads the run.json of `folder`. */
export async function readRunResult(folder: string): Promise<StoredResult> {
  const manifest = readManifest(folder);
  if (manifest.kind !== "run") throw new ResultsError(`${folder} is not the folder of a run`);
  return readResult(folder, manifest.run);
}

function byService<Row extends { readonly service: string }>(rows: readonly Row[]) {
  const groups = new Map<string, Row[]>();
  for (const row of rows) {
    const group = groups.get(row.service);
    if (group === undefined) groups.set(row.service, [row]);
    else group.push(row);
  }
  return groups;
}
