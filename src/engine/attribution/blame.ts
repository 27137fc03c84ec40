/**
 * Blame: because of what, and in which phase, each service is down. While a service is down its time is booked, from change
 * to change, to the phase it is in and to the parts whose failures contribute; at the beginning of an outage the chains
 * from the root causes to the service are kept. Costs nothing while everything is up.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import { ShortLists } from "../../kernel/short-lists.ts";
import type { Model } from "../../model/model.ts";
import { type Parts, partNames } from "../../model/parts.ts";
import { ColumnLog } from "../../tables/column-log.ts";
import { CHAINS, PARTS } from "../../tables/tables.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Incidents } from "../observers/incidents.ts";
import type { Path } from "../state/path.ts";
import { BookedTimes, CONTRIBUTING, CRITICAL, DIRECT } from "./booked-times.ts";
import { CausalChains } from "./causal-chains.ts";
import { Counterfactual } from "./counterfactual.ts";
import { Culprits } from "./culprits.ts";
import { FaultTree, type Finder } from "./fault-tree.ts";
import type { PartTimes } from "./part-times.ts";
import { PHASES } from "./phases.ts";
import type { Reasons } from "./reasons.ts";
import { Terms } from "./terms.ts";
import { Waiting } from "./waiting.ts";

/** Parts that a loop sorts sooner than `sort` is called. */
const FEW = 32;

export class Blame {
  readonly chains = new ColumnLog(CHAINS);
  readonly parts = new ColumnLog(PARTS);
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly numbering: Parts;
  private readonly incidents: Incidents;
  private readonly partTimes: PartTimes;
  private readonly terms: Terms;
  private readonly tree: FaultTree;
  private readonly counterfactual: Counterfactual;
  private readonly waiting: Waiting;
  private readonly causal: CausalChains;
  private readonly path: Path;

  /** By service: 1 while it is down; and these as list 0. */
  private readonly isDown: Uint8Array;
  private readonly down: ShortLists;
  /** By service: 1 until its outage has been looked at; the incident that set the outage off. */
  private readonly isNew: Uint8Array;
  private readonly trigger: Int32Array;
  /** By service: the seconds of its current outage by phase. */
  private readonly phases: Float64Array;
  /** Time up to which everything is booked, s. */
  private readonly bookedTo: Float64Array;
  private readonly times: BookedTimes;

  /** Parts found to blame for one service at one moment; `marked` keeps each from being taken twice. */
  private readonly found: Int32Array;
  private foundCount = 0;
  private readonly marked: Uint8Array;
  /** By part found: its incident. */
  private readonly incidentFound: Int32Array;
  /** The chains that were found, one after the other: incident, length, parts. */
  private chainsFound: number[] = [];
  private readonly keepChain: Finder = (incident, chain, depth) => {
    const part = this.incidents.partOf(incident);
    if (this.marked[part] === 0) this.incidentFound[part] = incident;
    else if (this.incidentFound[part] === incident) return;
    this.keepCulprit(part);
    this.chainsFound.push(incident, depth);
    for (let i = 0; i < depth; i++) this.chainsFound.push(chain[i]);
  };
  private readonly keepPart: Finder = (incident) => this.keepCulprit(this.incidents.partOf(incident));
  private readonly keepCulprit = (part: number) => {
    if (this.marked[part] === 1) return;
    this.marked[part] = 1;
    this.found[this.foundCount++] = part;
  };

  constructor(context: Context, reasons: Reasons, incidents: Incidents, partTimes: PartTimes) {
    const { model, engine, state, parts, path } = context;
    this.model = model;
    this.engine = engine;
    this.numbering = parts;
    this.path = path;
    this.incidents = incidents;
    this.partTimes = partTimes;
    const partOf = (incident: number) => incidents.partOf(incident);
    const culprits = new Culprits(context, reasons);
    this.terms = new Terms(model, parts, reasons, {
      culpritOf: (part) => culprits.of(part),
      kinOf: (part) => culprits.kinOf(part),
      originOf: partOf,
      phaseOf: (part) => this.waiting.phaseOfPart(part),
    });
    this.tree = new FaultTree(model, parts, state, reasons, this.terms);
    this.counterfactual = new Counterfactual(model, parts, state, reasons, this.terms, partOf);
    this.waiting = new Waiting(model, parts, state, reasons, this.terms);
    const partCount = partNames(model).length;
    const { arrays } = engine;
    const services = model.services.length;
    this.causal = new CausalChains(arrays, services);
    this.isDown = arrays.uint8(services);
    this.down = new ShortLists(arrays, 1, services);
    this.isNew = arrays.uint8(services);
    this.trigger = arrays.int32(services);
    this.phases = arrays.float64(services * PHASES.length);
    this.bookedTo = arrays.float64(1);
    this.times = new BookedTimes(context);
    this.found = new Int32Array(partCount);
    this.marked = new Uint8Array(partCount);
    this.incidentFound = new Int32Array(partCount);
  }

  /** Books the time since the last change; to be called before anything that matters here changes. */
  settle(): void {
    if (this.down.first(0) !== NONE && this.engine.queue.now > this.bookedTo[0]) this.bookAll();
  }

  private bookAll(): void {
    const { now } = this.engine.queue;
    const from = this.bookedTo[0];
    this.bookedTo[0] = now;
    this.terms.update();
    const elapsed = now - Math.max(from, this.model.warmUp);
    for (let service = this.down.first(0); service !== NONE; service = this.down.next(service)) {
      if (this.isNew[service] === 1) this.findChains(service);
      if (elapsed > 0) this.book(service, elapsed);
    }
  }

  serviceDown(service: number): void {
    if (this.isDown[service] === 0) this.down.add(0, service);
    this.isDown[service] = 1;
    this.bookedTo[0] = this.engine.queue.now;
    for (let phase = 0; phase < PHASES.length; phase++) this.phases[service * PHASES.length + phase] = 0;
    this.isNew[service] = 1;
    this.trigger[service] = this.engine.queue.incident;
    this.causal.begin(service);
  }

  /** An outage is over, or the horizon cuts it off; it counts as often as the path it ends on. */
  serviceUp(service: number): void {
    if (this.isDown[service] === 0) return;
    this.isDown[service] = 0;
    this.down.remove(0, service);
    this.times.close(service, this.path.weight);
  }

  /** Incidents that took part in taking a service down. */
  contributors(service: number): number {
    return this.causal.count(service);
  }

  /** Seconds of the current outage of a service spent in a phase. */
  secondsIn(service: number, phase: number): number {
    return this.phases[service * PHASES.length + phase];
  }

  /** Writes the chains that led to an outage of a service, which is over. */
  writeChains(service: number, outage: number): void {
    for (let chain = 0; chain < this.causal.count(service); chain++) {
      const incident = this.causal.incidentOf(service, chain);
      const part = this.incidents.partOf(incident);
      const length = this.causal.lengthOf(service, chain);
      let step = 0;
      if (this.causal.partAt(service, chain, length - 1) !== part) {
        this.writeStep(outage, incident, step++, part);
      }
      for (let i = length - 1; i >= 0; i--) {
        this.writeStep(outage, incident, step++, this.causal.partAt(service, chain, i));
      }
    }
  }

  /** The horizon is reached: one row per part that failed, and one per service it had a part in taking down. */
  end(): void {
    const services = this.model.services.length;
    if (services === 0) return;
    for (const part of this.times.parts) {
      const failed = this.partTimes.failedTime(part);
      if (failed > 0) this.writePart(part, NONE, failed, 0, 0, 0);
      for (let service = 0; service < services; service++) {
        const contributing = this.times.total(CONTRIBUTING, service, part);
        if (contributing === 0) continue;
        const critical = this.times.total(CRITICAL, service, part);
        this.writePart(
          part,
          service,
          failed,
          contributing,
          critical,
          this.times.total(DIRECT, service, part),
        );
      }
    }
  }

  /**
   * Looks at an outage when all that happens at its first instant has happened: chains from the root causes that were needed
   * together, the later ones rather than the earlier, and the one that set it off.
   */
  private findChains(service: number): void {
    this.isNew[service] = 0;
    const trigger = this.trigger[service];
    const chains: number[] = [];
    this.chainsFound = chains;
    this.findParts(service, this.keepChain);
    this.sortFound();
    const last = trigger === NONE ? NONE : this.incidents.partOf(trigger);
    const needed = this.counterfactual.keepNeeded(this.found, this.foundCount, last, service);
    for (let i = 0; i < needed; i++) this.marked[this.found[i]] = 1;
    this.causal.begin(service);
    for (let at = 0; at < chains.length; at += 2 + chains[at + 1]) {
      const incident = chains[at];
      if (this.marked[this.incidents.partOf(incident)] === 1)
        this.causal.keep(incident, chains, at + 2, chains[at + 1]);
    }
    this.causal.end(trigger, this.numbering.firstService + service);
    for (let i = 0; i < needed; i++) this.marked[this.found[i]] = 0;
  }

  /** By their incidents, the earliest first. */
  private sortFound(): void {
    const { found, foundCount, incidentFound } = this;
    if (foundCount > FEW) found.subarray(0, foundCount).sort((a, b) => incidentFound[a] - incidentFound[b]);
    for (let i = 1; i < foundCount; i++) {
      const part = found[i];
      let at = i;
      for (; at > 0 && incidentFound[found[at - 1]] > incidentFound[part]; at--) found[at] = found[at - 1];
      found[at] = part;
    }
  }

  /** Puts the parts to blame for a service that is down into `found`. */
  private findParts(service: number, find: Finder, blame?: (culprit: number) => void): void {
    this.foundCount = 0;
    this.tree.visit(service, find, blame);
    for (let i = 0; i < this.foundCount; i++) this.marked[this.found[i]] = 0;
  }

  private book(service: number, elapsed: number): void {
    this.phases[service * PHASES.length + this.waiting.phaseOf(service)] += elapsed;
    this.findParts(service, this.keepPart, this.keepCulprit);
    for (let i = 0; i < this.foundCount; i++) {
      const part = this.found[i];
      const isCritical = this.counterfactual.isUpWithout(part, service);
      this.times.book(service, part, elapsed, isCritical, isCritical && this.partTimes.isFailed(part));
    }
  }

  private writeStep(outage: number, incident: number, step: number, part: number): void {
    const row = this.chains.add();
    const { columns } = this.chains;
    columns.outage[row] = outage;
    columns.incident[row] = incident;
    columns.cause[row] = this.incidents.causeOf(incident);
    columns.step[row] = step;
    columns.part[row] = part;
  }

  private writePart(
    part: number,
    service: number,
    failed: number,
    contributing: number,
    critical: number,
    direct: number,
  ): void {
    const row = this.parts.add();
    const { columns } = this.parts;
    columns.part[row] = part;
    columns.service[row] = service;
    columns.failed_s[row] = failed;
    columns.contributing_s[row] = contributing;
    columns.critical_s[row] = critical;
    columns.direct_s[row] = direct;
  }
}
