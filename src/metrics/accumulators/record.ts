/** Everything kept of the replications that are in, in the order of their numbers; estimates are made from it. */

import { PHASES } from "../../engine/attribution/phases.ts";
import { COUNTERS } from "../../engine/observers/activity.ts";
import { type SourceClass, sourceClasses } from "../../engine/rare-events/source-classes.ts";
import type { Cost } from "../../model/cost.ts";
import type { Hours } from "../../model/hours.ts";
import { softwareCauses } from "../../model/infrastructure.ts";
import { type Levels, levelsOf } from "../../model/levels.ts";
import type { Model } from "../../model/model.ts";
import { causeNames, partNames } from "../../model/parts.ts";
import type { Promised, Service } from "../../model/services.ts";
import { type Doubt, NO_DOUBT } from "../../statistics/uncertainty/doubt.ts";
import type { ColumnBatch, ColumnsOf } from "../../tables/table.ts";
import { ACTIVITY, CHAINS, OUTAGES, PARTS, REPLICATIONS, VIOLATIONS } from "../../tables/tables.ts";
import { BookedDowntime } from "./booked-downtime.ts";
import { type Rows, rowsByReplication, rowsOf } from "./columns.ts";
import { CutSets } from "./cut-sets.ts";
import { ImportanceRecord } from "./importance-record.ts";
import { Numbers } from "./numbers.ts";
import { addViolations, RuleRecord } from "./rule-record.ts";
import type { ServiceRecord } from "./service-record.ts";
import { replicationsOf, ServiceRecords } from "./service-records.ts";

/** Columns of the activity table that are kept. */
export const ACTIVITY_KEPT = [
  "incidents",
  ...COUNTERS,
  "stranded_instance_s",
  "unmet_cpu_core_s",
  "demanded_cpu_core_s",
] as const;
export type ActivityKept = (typeof ACTIVITY_KEPT)[number];

/** What the record needs to know of a model. */
export interface RecordedModel {
  readonly name: string;
  readonly services: readonly (Promised & {
    readonly name: string;
    readonly oneOf?: string;
    readonly terms?: Service["terms"];
  })[];
  readonly causes: readonly string[];
  /** Those of them that are not infrastructure. */
  readonly softwareCauses?: readonly number[];
  readonly sources?: readonly SourceClass[];
  /** When the first people are at work. */
  readonly hours?: Hours;
  readonly parts: readonly string[];
  readonly levels: Levels;
  readonly instances: number;
  /** s */
  readonly warmUp: number;
  readonly horizon: number;
  readonly cost?: Cost;
  /** Undefined without rules. */
  readonly rules?: RecordedRules;
}

export interface RecordedRules {
  readonly list: readonly { readonly name: string; readonly must: boolean }[];
  /** Time in which they are watched, s: from the end of the warm-up to the horizon. */
  readonly observed: number;
}

export function recordedModel(model: Model): RecordedModel {
  return {
    name: model.name,
    services: model.services,
    causes: causeNames(model),
    softwareCauses: softwareCauses(model),
    sources: sourceClasses(model),
    hours: model.crews[0]?.hours,
    parts: partNames(model),
    levels: levelsOf(model),
    instances: model.instances.length,
    warmUp: model.warmUp,
    horizon: model.horizon,
    cost: model.cost,
    ...(model.rules.length > 0 && {
      rules: { list: model.rules, observed: model.horizon - model.warmUp },
    }),
  };
}

/** About 150 bytes per replication, 16 more per service; per service at most 8 MB of years and 9.6 MB of outages. */
export class ExperimentRecord {
  readonly model: RecordedModel;
  /** About the inputs with which replications were played. */
  readonly doubt: Doubt;
  /** By service, as are the next two. */
  readonly services: readonly ServiceRecord[];
  readonly booked: readonly BookedDowntime[];
  readonly cutSets: readonly CutSets[];
  readonly importance: ImportanceRecord;
  readonly activity: Readonly<Record<ActivityKept, Numbers>>;
  readonly rules: readonly RuleRecord[];
  readonly #records: ServiceRecords;
  #replications = 0;
  #events = 0;

  constructor(model: RecordedModel, doubt = NO_DOUBT) {
    this.doubt = doubt;
    this.model = model;
    this.#records = new ServiceRecords(model);
    this.services = model.services.map((_, number) => this.#records.of(number));
    this.booked = model.services.map(() => new BookedDowntime());
    this.cutSets = model.services.map(() => new CutSets());
    this.importance = new ImportanceRecord(model.services.length, !doubt.isNone);
    this.rules = (model.rules?.list ?? []).map(() => new RuleRecord());
    const columns = ACTIVITY_KEPT.map((name) => [name, new Numbers()]);
    this.activity = Object.fromEntries(columns) as Record<ActivityKept, Numbers>;
  }

  get replications(): number {
    return this.#replications;
  }

  get events(): number {
    return this.#events;
  }

  /** Adds whole replications, the next ones in order. */
  add(batches: readonly ColumnBatch[]): void {
    const activity = rowsOf(batches, ACTIVITY);
    const totals = rowsOf(batches, REPLICATIONS);
    const outages = rowsOf(batches, OUTAGES);
    this.#addActivity(activity);
    this.#records.add(totals, outages);
    this.#addBooked(totals, outages);
    this.#addCutSets(outages, rowsOf(batches, CHAINS));
    this.#addImportance(totals, rowsOf(batches, PARTS));
    if (this.rules.length > 0) this.#addRules(activity, rowsOf(batches, VIOLATIONS));
  }

  #addActivity({ rows, columns }: Rows<typeof ACTIVITY>): void {
    for (let row = 0; row < rows; row++) {
      for (const name of ACTIVITY_KEPT) this.activity[name].push(columns[name][row]);
      this.#events += columns.events[row];
    }
    this.#replications += rows;
  }

  #addBooked(totals: Rows<typeof REPLICATIONS>, { rows, columns }: Rows<typeof OUTAGES>): void {
    const { booked, model } = this;
    const { downtime_s, outages } = totals.columns;
    const { service, duration_s, cause, part, weight } = columns;
    let row = 0;
    const replications = replicationsOf(totals, booked.length);
    for (const { first, end } of rowsByReplication(replications, { rows, columns })) {
      for (const own of booked) {
        own.addReplication(downtime_s[row], outages[row]);
        row++;
      }
      for (let outage = first; outage < end; outage++) {
        const level = part[outage] < 0 ? -1 : model.levels.of[part[outage]];
        const phases = PHASES.map((phase) => columns[`${phase}_s`][outage]);
        booked[service[outage]].addOutage(duration_s[outage], cause[outage], level, phases, weight[outage]);
      }
    }
  }

  /** Chains come outage by outage, in the same order. */
  #addCutSets(outages: Rows<typeof OUTAGES>, chains: Rows<typeof CHAINS>): void {
    const { service, duration_s, weight } = outages.columns;
    let chain = 0;
    for (let outage = 0; outage < outages.rows; outage++) {
      const first = chain;
      while (chain < chains.rows && isOfOutage(chains.columns, chain, outages.columns, outage)) chain++;
      const sets = this.cutSets[service[outage]];
      sets.addOutage(duration_s[outage], chains.columns, first, chain, weight[outage]);
    }
  }

  #addImportance(totals: Rows<typeof REPLICATIONS>, parts: Rows<typeof PARTS>): void {
    const services = this.services.length;
    let row = 0;
    for (const { first, end } of rowsByReplication(replicationsOf(totals, services), parts)) {
      const downtimes = totals.columns.downtime_s.subarray(row, row + services);
      this.importance.addReplication(downtimes, parts.columns, first, end);
      row += services;
    }
  }

  /** Replications without a row had no violation. */
  #addRules({ columns }: Rows<typeof ACTIVITY>, violations: Rows<typeof VIOLATIONS>): void {
    for (const { first, end } of rowsByReplication(columns.replication, violations)) {
      addViolations(this.rules, violations.columns, first, end);
    }
  }
}

function isOfOutage(
  chains: ColumnsOf<typeof CHAINS>,
  chain: number,
  outages: ColumnsOf<typeof OUTAGES>,
  outage: number,
): boolean {
  return (
    chains.replication[chain] === outages.replication[outage] &&
    chains.outage[chain] === outages.outage[outage]
  );
}
