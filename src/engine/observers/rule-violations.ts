/**
 * How long placement rules are broken: must rules that a restart may bend, and should rules when nothing else would do. A
 * rule is looked at when one of its instances changes host, is lost or is started, and a spread when a host joins; what
 * is broken and kept again at one instant was not broken.
 */

import type { Engine } from "../../kernel/engine.ts";
import type { Model } from "../../model/model.ts";
import { ColumnLog } from "../../tables/column-log.ts";
import { VIOLATIONS } from "../../tables/tables.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import type { Rules } from "../state/rules.ts";
import type { Incidents } from "./incidents.ts";

const NEVER = -1;

export class RuleViolations implements Partial<Events> {
  readonly rows = new ColumnLog(VIOLATIONS);
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly incidents: Incidents;
  private readonly rules: Rules;
  /** By rule: since when it is broken and until when it was, NEVER for what is not so; the incident it began in. */
  private readonly since: Float64Array;
  private readonly until: Float64Array;
  private readonly incident: Int32Array;

  constructor({ model, engine, state }: Context, incidents: Incidents) {
    this.model = model;
    this.engine = engine;
    this.incidents = incidents;
    this.rules = state.rules;
    const rules = model.rules.length;
    this.since = engine.arrays.float64(rules).fill(NEVER);
    this.until = engine.arrays.float64(rules).fill(NEVER);
    this.incident = engine.arrays.int32(rules);
  }

  /** Everything is placed. */
  begin(): void {
    for (let rule = 0; rule < this.since.length; rule++) this.look(rule);
  }

  instanceMoved(instance: number): void {
    this.lookAtRulesOf(instance);
  }

  instanceLost(instance: number): void {
    this.lookAtRulesOf(instance);
  }

  instanceStarting(instance: number): void {
    this.lookAtRulesOf(instance);
  }

  /** There may be a new place. */
  hostJoined(host: number): void {
    this.model.rules.forEach(({ kind, placeOfHost }, rule) => {
      if (kind === "spread" && placeOfHost[host] >= 0) this.look(rule);
    });
  }

  /** The replication has reached its horizon. */
  end(): void {
    for (let rule = 0; rule < this.since.length; rule++) {
      if (this.since[rule] === NEVER) continue;
      const isCensored = this.until[rule] === NEVER;
      if (isCensored) this.until[rule] = this.engine.queue.now;
      this.write(rule, isCensored);
    }
  }

  private lookAtRulesOf(instance: number): void {
    const { start, items } = this.rules.of;
    for (let i = start[instance]; i < start[instance + 1]; i++) this.look(items[i]);
  }

  private look(rule: number): void {
    const { now, incident } = this.engine.queue;
    const isBroken = !this.rules.isKept(rule);
    const wasBroken = this.since[rule] !== NEVER && this.until[rule] === NEVER;
    if (isBroken === wasBroken) return;
    if (!isBroken) {
      this.until[rule] = now;
      return;
    }
    const goesOn = this.until[rule] === now;
    this.until[rule] = goesOn ? NEVER : this.until[rule];
    if (goesOn) return;
    if (this.since[rule] !== NEVER) this.write(rule, false);
    this.since[rule] = now;
    this.until[rule] = NEVER;
    this.incident[rule] = incident;
  }

  private write(rule: number, isCensored: boolean): void {
    const start = Math.max(this.since[rule], this.model.warmUp);
    const duration = this.until[rule] - start;
    if (!(duration > 0)) return;
    const { columns } = this.rows;
    const row = this.rows.add();
    const incident = this.incident[rule];
    columns.rule[row] = rule;
    columns.start_s[row] = start;
    columns.duration_s[row] = duration;
    columns.incident[row] = incident;
    columns.cause[row] = this.incidents.causeOf(incident);
    columns.part[row] = this.incidents.partOf(incident);
    columns.censored[row] = isCensored ? 1 : 0;
  }
}
