/**
 * Availability of services: how long each was down in the observed time (from the end of the warm-up to the horizon),
 * and every outage with the incident that brought it about. An outage that began during the warm-up counts from its end, and
 * as often as the path on which it ends.
 */

import type { Engine } from "../../kernel/engine.ts";
import { softwareCauses } from "../../model/infrastructure.ts";
import type { Model } from "../../model/model.ts";
import { ColumnLog } from "../../tables/column-log.ts";
import { OUTAGES, REPLICATIONS } from "../../tables/tables.ts";
import type { Blame } from "../attribution/blame.ts";
import { PHASES } from "../attribution/phases.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import type { Path } from "../state/path.ts";
import type { Incidents } from "./incidents.ts";

/** `downSince` of a service that is up. */
const UP = -1;

/** What is counted of each service: its downtime, s; its outages; and, if there are other causes, its downtime by infrastructure, s. */
export const FIGURES = 3;

const PHASE_COLUMNS = PHASES.map((phase) => `${phase}_s` as const);

export class Availability implements Partial<Events> {
  readonly outages = new ColumnLog(OUTAGES);
  readonly totals = new ColumnLog(REPLICATIONS);
  private readonly firstService: number;
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly incidents: Incidents;
  private readonly blame: Blame;
  private readonly downSince: Float64Array;
  private readonly incident: Int32Array;
  private readonly path: Path;
  /** Expected in a replication, by what has ended so far. */
  private readonly figures: Float64Array;
  private readonly downtime: Float64Array;
  private readonly count: Float64Array;
  private readonly ofInfrastructure: Float64Array;
  private readonly software: ReadonlySet<number>;
  private readonly longest: Float64Array;
  /** Outages written in this replication. */
  private readonly number: Int32Array;

  constructor({ model, engine, parts, path }: Context, incidents: Incidents, blame: Blame) {
    this.firstService = parts.firstService;
    this.model = model;
    this.engine = engine;
    this.incidents = incidents;
    this.blame = blame;
    const services = model.services.length;
    this.downSince = engine.arrays.float64(services).fill(UP);
    this.incident = engine.arrays.int32(services);
    this.path = path;
    this.figures = engine.counts.float64(FIGURES * services);
    this.downtime = this.figures.subarray(0, services);
    this.count = this.figures.subarray(services, 2 * services);
    this.ofInfrastructure = this.figures.subarray(2 * services);
    this.software = new Set(softwareCauses(model));
    this.longest = engine.counts.float64(services);
    this.number = engine.counts.int32(1);
  }

  partChanged(part: number, up: boolean): void {
    const service = part - this.firstService;
    if (service < 0) return;
    if (up) this.close(service, false);
    else this.open(service);
  }

  /** The horizon is reached: it cuts off the outages under way. */
  cutOff(): void {
    for (let service = 0; service < this.downSince.length; service++) this.close(service, true);
  }

  /** Of what has ended so far: the `FIGURES` of all services, one kind after the other. No copy. */
  counted(): Float64Array {
    return this.figures;
  }

  /** Writes the totals. */
  end(): void {
    const observed = this.model.horizon - this.model.warmUp;
    for (let service = 0; service < this.downSince.length; service++) {
      const row = this.totals.add();
      const { columns } = this.totals;
      columns.service[row] = service;
      columns.observed_s[row] = observed;
      columns.downtime_s[row] = this.downtime[service];
      columns.outages[row] = this.count[service];
      columns.longest_outage_s[row] = this.longest[service];
    }
  }

  private open(service: number): void {
    this.downSince[service] = this.engine.queue.now;
    this.incident[service] = this.engine.queue.incident;
    this.incidents.serviceLost();
    this.blame.serviceDown(service);
  }

  private close(service: number, censored: boolean): void {
    if (this.downSince[service] === UP) return;
    const start = Math.max(this.downSince[service], this.model.warmUp);
    const duration = this.engine.queue.now - start;
    this.downSince[service] = UP;
    this.blame.serviceUp(service);
    if (!censored) this.incidents.serviceBack(this.incident[service]);
    const { weight, branch } = this.path;
    if (!(duration > 0) || weight === 0) return;
    const outage = this.number[0]++;
    this.blame.writeChains(service, outage);
    this.downtime[service] += weight * duration;
    this.count[service] += weight;
    if (duration > this.longest[service]) this.longest[service] = duration;
    const row = this.outages.add();
    const { columns } = this.outages;
    const incident = this.incident[service];
    columns.branch[row] = branch;
    columns.weight[row] = weight;
    columns.outage[row] = outage;
    columns.service[row] = service;
    columns.start_s[row] = start;
    columns.duration_s[row] = duration;
    columns.incident[row] = incident;
    columns.cause[row] = this.incidents.causeOf(incident);
    if (this.software.size > 0 && !this.software.has(columns.cause[row]))
      this.ofInfrastructure[service] += weight * duration;
    columns.part[row] = this.incidents.partOf(incident);
    columns.censored[row] = censored ? 1 : 0;
    columns.contributing[row] = this.blame.contributors(service);
    for (let phase = 0; phase < PHASE_COLUMNS.length; phase++) {
      const seconds = this.blame.secondsIn(service, phase);
      if (seconds > 0) columns[PHASE_COLUMNS[phase]][row] = seconds;
    }
  }
}
