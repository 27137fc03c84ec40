/**
 * Computes when responders arrive. The response time is drawn once per team and incident, so later tasks of
 * the same incident find the team already at work. While the monitoring service is down, the team learns of
 * an incident from users, or when the service returns. Outside working hours, the on-call responder arrives,
 * unless the next shift is sooner. Without an on-call responder, only working hours count toward the response
 * time, and tasks start only within them.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { addWorkingTime, nextTimeWithinHours } from "../../../model/hours.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import { TimeByIncident } from "./incident-times.ts";
import { assignTeams, type ResponderTeam } from "./teams.ts";

/**
 * The bounds on the number of recent incidents for which a team's alert and arrival times are stored. That
 * number grows with the number of hosts.
 */
const INCIDENTS_MIN = 16;
const INCIDENTS_MAX = 256;

/**
 * The time for which the monitoring service must stay up after a failure in order to raise an alert, in
 * seconds. It is the median detection time in public post-mortems.
 */
const ALERT_TIME = 240;

export class Responders implements Mechanism {
  readonly hasUnfinishedWork = false;
  readonly teams: readonly ResponderTeam[];
  /** For each instance group, the index of the team that starts and resets its instances. */
  readonly teamOfGroup: Int32Array;
  private readonly teamOfCluster: Int32Array;
  private readonly context: MechanismContext;
  private readonly responseStream: Int32Array;
  private readonly noticeStream: Int32Array;
  private readonly listeners: (() => void)[] = [];
  /** For each repair crew, the component index of the monitoring service that alerts it, or `NONE`. */
  private readonly alarms: Int32Array;
  /** For each crew, the start of the latest outage of its monitoring service, in seconds. */
  private readonly alarmsLost: Float64Array;
  /**
   * For each crew, the time in seconds at which the latest outage of its monitoring service ended, or
   * Infinity while that outage lasts.
   */
  private readonly alarmsBack: Float64Array;
  /** For each crew that depends on monitoring, the times at which it learns of incidents. */
  private readonly alerts: readonly TimeByIncident[];
  /** For each team with a response time, the times at which it starts work on incidents. */
  private readonly arrivals: readonly TimeByIncident[];

  constructor(context: MechanismContext) {
    this.context = context;
    const { model, engine, parts } = context;
    const { arrays } = engine;
    const { teams, ofCluster, ofGroup } = assignTeams(model);
    this.teams = teams;
    this.teamOfCluster = ofCluster;
    this.teamOfGroup = ofGroup;
    const streams = (purpose: string) =>
      Int32Array.from(teams, ({ name }) => engine.stream(`${name}|${purpose}`));
    this.responseStream = streams("response");
    this.noticeStream = streams("notice");
    this.alarms = Int32Array.from(model.crews, ({ alarms }) =>
      alarms === undefined || alarms.service === NONE ? NONE : parts.firstService + alarms.service,
    );
    this.alarmsLost = arrays.float64(model.crews.length).fill(engine.start);
    this.alarmsBack = arrays.float64(model.crews.length).fill(engine.start);
    model.crews.forEach(({ alarms }, crew) => {
      if (alarms?.service === NONE) this.alarmsBack[crew] = Infinity;
    });
    const slots = Math.min(INCIDENTS_MAX, INCIDENTS_MIN + model.hosts.length);
    this.alerts = model.crews.map(({ alarms }) => new TimeByIncident(arrays, alarms ? slots : 0));
    this.arrivals = teams.map(({ response }) => new TimeByIncident(arrays, response ? slots : 0));
  }

  /**
   * Registers a function to call whenever the failure or return of a monitoring service changes the arrival
   * times of responders. The listener should then recompute the start time of each task that is still
   * waiting.
   */
  onArrivalsChanged(listener: () => void): void {
    this.listeners.push(listener);
  }

  /**
   * Updates the crews whose monitoring service is the component `part`. When the service returns, it raises
   * the alerts that it missed. When the service fails, any alerts raised at the instant of its failure are
   * withdrawn.
   */
  partChanged(part: number, up: boolean): void {
    const { now } = this.context.engine.queue;
    let isChanged = false;
    for (let crew = 0; crew < this.alarms.length; crew++) {
      if (this.alarms[crew] !== part) continue;
      if (!up) this.alarmsLost[crew] = now;
      this.alarmsBack[crew] = up ? now : Infinity;
      const { incidents, times } = this.alerts[crew];
      for (let slot = 0; slot < times.length; slot++) {
        if (up ? times[slot] <= now : times[slot] !== now) continue;
        for (let team = 0; team < this.teams.length; team++)
          if (this.teams[team].crew === crew) this.arrivals[team].forget(incidents[slot]);
        if (up) times[slot] = now;
        else this.alerts[crew].forget(incidents[slot]);
        isChanged = true;
      }
    }
    if (isChanged) for (const listener of this.listeners) listener();
  }

  /**
   * Returns the time at which `crew` can begin a repair in `incident`, given that the crew is free from the
   * time `now`. Times are in seconds. If `crew` is `NONE`, the repair begins immediately.
   */
  repairFrom(crew: number, incident: number, now: number): number {
    return crew === NONE ? now : this.workFrom(crew, incident, now);
  }

  /**
   * Returns the time at which a person starts a manual task in `cluster`, such as re-enabling a host. The
   * task belongs to `incident` and could first be noticed at `since`. The result is never in the past.
   */
  taskFrom(cluster: number, incident: number, since: number): number {
    return this.workFrom(this.teamOfCluster[cluster], incident, since);
  }

  /**
   * Returns the time at which `team` can start a task of `incident` that could first be noticed at `since`.
   * The result is never in the past.
   */
  workFrom(team: number, incident: number, since: number): number {
    return this.onDutyFrom(
      team,
      Math.max(this.context.engine.queue.now, this.arrival(team, incident, since)),
    );
  }

  /** Returns the first time at or after `time` at which a member of `team` is at work or on call. */
  onDutyFrom(team: number, time: number): number {
    const { hours, onCall } = this.teams[team];
    return onCall === undefined ? nextTimeWithinHours(hours, time) : time;
  }

  private arrival(team: number, incident: number, since: number): number {
    const { crew, response, hours, onCall } = this.teams[team];
    // A crew without a response time starts as soon as it is alerted, because its repair times already cover
    // the whole time from the alert to the fix.
    if (response === undefined) return this.alerted(crew, incident, since);
    const known = this.arrivals[team].of(incident);
    if (!Number.isNaN(known)) return known;
    const { engine, path } = this.context;
    const stream = this.responseStream[team];
    const called = this.alerted(crew, incident, since);
    const open = nextTimeWithinHours(hours, called);
    let time: number;
    if (onCall !== undefined && open > called) {
      time = called + path.duration(onCall, engine.streams, stream, incident);
      if (time > open)
        time = Math.min(time, open + sample(response, engine.streams, this.noticeStream[team]));
    } else {
      const duration = path.duration(response, engine.streams, stream, incident);
      time =
        hours === undefined || onCall !== undefined
          ? called + duration
          : addWorkingTime(hours, called, duration);
    }
    this.arrivals[team].add(incident, time);
    return time;
  }

  /**
   * Returns the time at which `crew` learns of a task that belongs to `incident`. `since` is the earliest
   * time at which the task could be noticed.
   */
  private alerted(crew: number, incident: number, since: number): number {
    const { model, engine } = this.context;
    const alarms = crew === NONE ? undefined : model.crews[crew].alarms;
    if (alarms === undefined) return since;
    const known = this.alerts[crew].of(incident);
    if (!Number.isNaN(known)) return Math.max(since, known);
    let time = since;
    if (this.alarmsBack[crew] > since && this.alarmsLost[crew] <= since + ALERT_TIME) {
      const delay = sample(alarms.otherwise, engine.streams, this.noticeStream[crew]);
      const reported =
        alarms.hours === undefined ? since + delay : addWorkingTime(alarms.hours, since, delay);
      time = Math.min(reported, this.alarmsBack[crew]);
    }
    this.alerts[crew].add(incident, time);
    return time;
  }
}
