/**
 * How fast people are there. They hear of an incident once: the first call for it draws how long they take to respond, and whoever
 * is needed for it later finds them at work. While the service is down that tells them, they hear of it from users, much later.
 * Outside of their hours somebody on call responds, unless the others are at work before; without anybody on call only their hours count.
 */
import { type Distribution, fixed, sample } from "../../kernel/distributions.ts";
import { NONE } from "../../kernel/none.ts";
import type { Crew } from "../../model/failures.ts";
import { afterHours, nextOpen } from "../../model/hours.ts";
import type { Model } from "../../model/model.ts";
import type { Context } from "./context.ts";

const AT_ONCE = fixed(0);

/** People who respond together. */
interface Desk extends Pick<Crew, "name" | "hours" | "onCall"> {
  readonly response: Distribution;
  /** The crew whose alarms they have, or NONE. */
  readonly crew: number;
}

/** Those who repair, in the order of the model; those who start instances of a cluster; and of groups with people of their own. */
function desksOf({ crews, clusters, groups }: Model): Desk[] {
  const first = crews.length > 0 ? 0 : NONE;
  return [
    // Without a time of their own, repair times include it.
    ...crews.map(({ name, response = AT_ONCE, hours, onCall }, crew) => ({
      name,
      response,
      hours,
      onCall,
      crew,
    })),
    ...clusters.map(({ name, recovery }) => ({ name, response: recovery.operator, crew: first })),
    ...groups.map(({ name, cluster, recovery }) => ({
      name,
      response: recovery?.operator ?? clusters[cluster].recovery.operator,
      crew: first,
    })),
  ];
}

export class Responders {
  private readonly context: Context;
  private readonly desks: readonly Desk[];
  private readonly responseStream: Int32Array;
  private readonly noticeStream: Int32Array;
  /** By crew: the part that is its alarms, or NONE; and 1 while that is down. */
  private readonly alarms: Int32Array;
  private readonly areAlarmsDown: Uint8Array;
  /** By desk: the incident they heard of last, and when they are at work for it, s. */
  private readonly incident: Int32Array;
  private readonly atWork: Float64Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine, parts } = context;
    const desks = desksOf(model);
    this.desks = desks;
    const streams = (purpose: string) =>
      Int32Array.from(desks, ({ name }) => engine.stream(`${name}|${purpose}`));
    this.responseStream = streams("response");
    this.noticeStream = streams("notice");
    this.alarms = Int32Array.from(model.crews, ({ alarms }) =>
      alarms === undefined ? NONE : parts.firstService + alarms.service,
    );
    this.areAlarmsDown = engine.arrays.uint8(model.crews.length);
    this.incident = engine.arrays.int32(desks.length).fill(NONE);
    this.atWork = engine.arrays.float64(desks.length);
  }

  /** A part became available or not: it may be the service that tells people. */
  partChanged(part: number, up: boolean): void {
    for (let crew = 0; crew < this.alarms.length; crew++) {
      if (this.alarms[crew] === part) this.areAlarmsDown[crew] = up ? 0 : 1;
    }
  }

  /** When a crew, or NONE, begins with a repair for an incident that it is free for `now`; both in s. */
  repairFrom(crew: number, incident: number, now: number): number {
    if (crew === NONE) return now;
    const { hours, onCall } = this.desks[crew];
    const from = Math.max(now, this.atWorkFrom(crew, incident, now));
    return onCall === undefined ? nextOpen(hours, from) : from;
  }

  /** When those who start an instance are there for an incident that could be noticed from the time `since` on, s; that may be past. */
  startFrom(instance: number, incident: number, since: number): number {
    const { crews, clusters, groups, instances } = this.context.model;
    const { group } = instances[instance];
    const { cluster, recovery } = groups[group];
    if (recovery?.operator !== undefined)
      return this.atWorkFrom(crews.length + clusters.length + group, incident, since);
    const isCrew = clusters[cluster].isStartedByCrew;
    return this.atWorkFrom(isCrew ? 0 : crews.length + cluster, incident, since);
  }

  private atWorkFrom(desk: number, incident: number, since: number): number {
    if (this.incident[desk] !== incident) {
      this.incident[desk] = incident;
      this.atWork[desk] = this.respond(desk, since + this.untilNoticed(desk));
    }
    return this.atWork[desk];
  }

  private respond(desk: number, called: number): number {
    const { engine, path } = this.context;
    const { response, hours, onCall } = this.desks[desk];
    const stream = this.responseStream[desk];
    const open = nextOpen(hours, called);
    if (onCall !== undefined && open > called) {
      const woken = called + path.duration(onCall, engine.streams, stream);
      return woken <= open
        ? woken
        : Math.min(woken, open + sample(response, engine.streams, this.noticeStream[desk]));
    }
    const duration = path.duration(response, engine.streams, stream);
    return hours === undefined || onCall !== undefined
      ? called + duration
      : afterHours(hours, called, duration);
  }

  private untilNoticed(desk: number): number {
    const { crew } = this.desks[desk];
    const alarms = crew === NONE ? undefined : this.context.model.crews[crew].alarms;
    if (alarms === undefined || this.areAlarmsDown[crew] === 0) return 0;
    return sample(alarms.otherwise, this.context.engine.streams, this.noticeStream[desk]);
  }
}
