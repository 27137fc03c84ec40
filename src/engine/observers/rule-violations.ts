/**
 * Records how long placement rules are violated. A restart may violate a hard rule, and a soft rule is
 * violated when no other placement works. A rule is checked when one of its instances moves, is lost or
 * starts. Spread rules are also checked when a host joins. A violation of zero duration is ignored.
 */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { RULE_VIOLATIONS_TABLE } from "../../tables/tables.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import type { PlacementRuleTracker } from "../state/rules.ts";
import type { IncidentObserver } from "./incidents.ts";

const NEVER = -Infinity;

export class RuleViolationObserver extends Listener {
  readonly rows = new TableRowCollector(RULE_VIOLATIONS_TABLE);
  private readonly model: Model;
  private readonly engine: Engine;
  private readonly incidents: IncidentObserver;
  private readonly rules: PlacementRuleTracker;
  /** The start of each rule's latest violation in seconds, or `NEVER` if the rule has not been violated. */
  private readonly since: Float64Array;
  /**
   * The time at which each rule's latest violation ended, in seconds, or `NEVER` if no violation has ended
   * yet or the latest is ongoing.
   */
  private readonly until: Float64Array;
  /** The incident in which each rule's latest violation began. */
  private readonly incident: Int32Array;
  /**
   * The last time at which a rule violation ended because one of the rule's instances was lost, in a
   * one-element array.
   */
  private readonly struckAt: Float64Array;
  /** The incident in which the violation that ended at `struckAt` began, in a one-element array. */
  private readonly struckIncident: Int32Array;

  constructor({ model, engine, state }: MechanismContext, incidents: IncidentObserver) {
    super();
    this.model = model;
    this.engine = engine;
    this.incidents = incidents;
    this.rules = state.rules;
    const rules = model.rules.length;
    this.since = engine.arrays.float64(rules).fill(NEVER);
    this.until = engine.arrays.float64(rules).fill(NEVER);
    this.incident = engine.arrays.int32(rules);
    this.struckAt = engine.arrays.float64(1).fill(NEVER);
    this.struckIncident = engine.arrays.int32(1);
  }

  /**
   * The loss of an instance can end a violation of an anti-affinity or spread rule. If that has happened at
   * the current instant, and the violation began in an earlier incident, this is that earlier incident.
   * Otherwise it is -1.
   */
  get displacedBy(): number {
    const { now, incident } = this.engine.queue;
    return this.struckAt[0] === now && this.struckIncident[0] !== incident ? this.struckIncident[0] : NONE;
  }

  /** Checks every rule against the initial placement of instances. */
  begin(): void {
    for (let rule = 0; rule < this.since.length; rule++) this.check(rule);
  }

  override instanceMoved(instance: number): void {
    this.checkRulesOf(instance);
  }

  override instanceLost(instance: number): void {
    const { start, items } = this.rules.ofInstance;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      const rule = items[i];
      const wasBroken = this.isBroken(rule);
      this.check(rule);
      if (!wasBroken || this.isBroken(rule) || this.model.rules[rule].kind === "pin") continue;
      this.struckAt[0] = this.engine.queue.now;
      this.struckIncident[0] = this.incident[rule];
    }
  }

  override instanceStarting(instance: number): void {
    this.checkRulesOf(instance);
  }

  /** Rechecks the spread rules, because the joining host may add a failure domain to spread over. */
  override hostJoined(host: number): void {
    this.model.rules.forEach(({ kind, placeOfHost }, rule) => {
      if (kind === "spread" && placeOfHost[host] >= 0) this.check(rule);
    });
  }

  /** Writes each rule's last violation at the horizon, marked as censored if it is still ongoing. */
  end(): void {
    for (let rule = 0; rule < this.since.length; rule++) {
      if (this.since[rule] === NEVER) continue;
      const isCensored = this.until[rule] === NEVER;
      if (isCensored) this.until[rule] = this.engine.queue.now;
      this.write(rule, isCensored);
    }
  }

  private checkRulesOf(instance: number): void {
    const { start, items } = this.rules.ofInstance;
    for (let i = start[instance]; i < start[instance + 1]; i++) this.check(items[i]);
  }

  private isBroken(rule: number): boolean {
    return this.since[rule] !== NEVER && this.until[rule] === NEVER;
  }

  private check(rule: number): void {
    const { now, incident } = this.engine.queue;
    const isBroken = !this.rules.isSatisfied(rule);
    if (isBroken === this.isBroken(rule)) return;
    if (!isBroken) {
      this.until[rule] = now;
      return;
    }
    const isContinued = this.until[rule] === now;
    this.until[rule] = isContinued ? NEVER : this.until[rule];
    if (isContinued) return;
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
