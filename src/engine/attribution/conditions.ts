/**
 * Tracks a one-word display status ("up", "booting" and so on) for each component, for timeline views. It
 * provides both full snapshots and incremental changes.
 */
import { NONE } from "../../kernel/none.ts";
import {
  COMPONENT_CONDITIONS,
  type ComponentCondition,
  type SiteMoment,
  type SiteMomentChanges,
} from "../../model/moment.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";
import type { EventName } from "../mechanisms/events.ts";
import type { DegradationTracker } from "../mechanisms/overload/degradation.ts";
import { HOST_UP, INSTANCE_LOST, INSTANCE_OFF, INSTANCE_STARTING } from "../state/phases.ts";
import { DETECTION_PHASE, OPERATOR_PHASE, RESTART_PHASE } from "./phases.ts";
import type { DownReasonRecords } from "./reasons.ts";

/** The display status for each state of a host, indexed by the `HOST_*` constants of state.ts. */
const CONDITION_OF_HOST_PHASE: readonly ComponentCondition[] = [
  "up",
  "down",
  "booting",
  "maintenance",
  "absent",
];

/** The events that may change the display status of the host given as their first argument. */
const HOST_EVENTS = [
  "effectBegan",
  "effectEnded",
  "hostSlowed",
  "hostJoined",
  "hostLost",
  "hostReturned",
  "hostBooting",
  "hostStaysDown",
  "maintenanceBegan",
  "maintenanceEnded",
  "hostTakenOut",
  "hostDegraded",
  "cordonChanged",
] satisfies EventName[];
/** The events that may change the display status of the instance given as their first argument. */
const INSTANCE_EVENTS = [
  "instanceLost",
  "instanceWaiting",
  "instanceStranded",
  "operatorCalled",
  "operatorAwaited",
  "instanceStarting",
  "instanceRunning",
  "instanceMoved",
  "instanceStarved",
  "starvationEnded",
  "podReplaced",
  "terminationAwaited",
  "predecessorAwaited",
  "detachAwaited",
  "dependencyAwaited",
] satisfies EventName[];

/**
 * Tracks the status that timeline views show for each component, such as "up" or "booting", and records its
 * changes.
 */
export class DisplayStatusTracker {
  readonly listener: EventHandlers;
  private readonly context: MechanismContext;
  private readonly reasons: DownReasonRecords;
  private readonly degradation: DegradationTracker;
  /**
   * The display status and host that were last recorded for each component. Comparing them with the current
   * state reveals what has changed.
   */
  private readonly recorded: SiteMoment;
  /**
   * Holds 1 for each instance that is migrating. Time spent queued before the migration starts does not
   * count.
   */
  private readonly isMigrating: Uint8Array;
  /** The component that holds or last held the primary role of each service, or -1. */
  private readonly primaries: Int32Array;
  private readonly touched = new Set<number>();
  private rows: (readonly [time: number, part: number, condition: number, host: number])[] = [];

  /**
   * Allocates simulation state arrays. Create the tracker before the engine is sealed, because sealing fixes
   * the layout of the engine's state.
   */
  constructor(context: MechanismContext, reasons: DownReasonRecords, degradation: DegradationTracker) {
    this.degradation = degradation;
    this.context = context;
    this.reasons = reasons;
    const { model, engine, parts, state } = context;
    this.recorded = {
      conditions: engine.arrays.uint8(parts.count),
      hosts: engine.arrays.int32(parts.count).fill(NONE),
    };
    const touch = (part: number) => void this.touched.add(part);
    const touchInstance = (instance: number) => touch(parts.firstInstance + instance);
    const touchOwner = (process: number) => touch(parts.ownerOf(model.processes[process]));
    const touchHost = (host: number) => {
      touch(host);
      for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
        touchInstance(instance);
    };
    this.isMigrating = engine.arrays.uint8(model.instances.length);
    const migrates = (flag: number) => (instance: number) => {
      this.isMigrating[instance] = flag;
      touchInstance(instance);
    };
    this.primaries = engine.arrays.int32(model.services.length).fill(NONE);
    for (const { service, members } of model.data ?? [])
      if (members.length > 0) this.primaries[service] = parts.of(members[0]);
    this.listener = {
      roleHeld: (service, primary, isNew) => {
        if (isNew) this.primaries[service] = primary;
        touch(parts.firstService + service);
      },
      ...Object.fromEntries(HOST_EVENTS.map((name) => [name, touchHost])),
      ...Object.fromEntries(INSTANCE_EVENTS.map((name) => [name, touchInstance])),
      migrationStarted: migrates(1),
      migrationEnded: migrates(0),
      partChanged: touch,
      degradationChanged: touch,
      processFailed: touchOwner,
      processRepaired: touchOwner,
    };
  }

  /**
   * Records the initial status and host of every component in a replication, so that later changes are
   * detected against them.
   */
  begin(): void {
    const { conditions, hosts } = this.moment();
    this.recorded.conditions.set(conditions);
    this.recorded.hosts.set(hosts);
    this.take();
  }

  /** Returns a snapshot of the current display status and host of every component. */
  moment(): SiteMoment {
    const { conditions, hosts } = this.recorded;
    return {
      conditions: conditions.map((_, part) => COMPONENT_CONDITIONS.indexOf(this.of(part))),
      hosts: hosts.map((_, part) => this.hostOf(part)),
    };
  }

  /**
   * Records the changes in display status that an event caused. Call this after all the event's immediate
   * consequences have been simulated.
   */
  record(): void {
    if (this.touched.size === 0) return;
    const { conditions, hosts } = this.recorded;
    for (const part of this.touched) {
      const condition = COMPONENT_CONDITIONS.indexOf(this.of(part));
      const host = this.hostOf(part);
      if (condition === conditions[part] && host === hosts[part]) continue;
      conditions[part] = condition;
      hosts[part] = host;
      this.rows.push([this.context.engine.queue.now, part, condition, host]);
    }
    this.touched.clear();
  }

  /**
   * Returns and clears the changes in the components' displayed status, such as from "booting" to "up",
   * recorded since the previous call.
   */
  take(): SiteMomentChanges {
    const rows = this.rows;
    this.rows = [];
    const column = (index: number) => rows.map((row) => row[index]);
    return {
      times: new Float64Array(column(0)),
      parts: new Int32Array(column(1)),
      conditions: new Uint8Array(column(2)),
      hosts: new Int32Array(column(3)),
    };
  }

  private hostOf(part: number): number {
    const { state, parts } = this.context;
    if (part >= parts.firstService) return this.primaries[part - parts.firstService];
    if (part < parts.firstInstance || part >= parts.firstDomain) return NONE;
    const host = state.hostOf[part - parts.firstInstance];
    return host === NONE ? this.recorded.hosts[part] : host;
  }

  private of(part: number): ComponentCondition {
    const { firstInstance, firstDomain } = this.context.parts;
    if (part < firstInstance) return this.ofHost(part);
    if (part < firstDomain) return this.ofInstance(part - firstInstance);
    return this.reasons.up[part] === 1 ? "up" : "down";
  }

  private ofHost(host: number): ComponentCondition {
    const { state } = this.context;
    if (state.hostPhase[host] !== HOST_UP) return CONDITION_OF_HOST_PHASE[state.hostPhase[host]];
    if (state.isCutOff(host)) return "cut-off";
    if (state.stalled[host] === 1) return "stalled";
    if (state.isolated[host] > 0 || state.deadAgents[host] !== 0) return "isolated";
    if (state.draining[host] > 0) return "emptying";
    return state.networkShare[host] < 1 || state.cpuShare[host] < 1 ? "slow" : "up";
  }

  private ofInstance(instance: number): ComponentCondition {
    const { state, parts } = this.context;
    if (state.phase[instance] === INSTANCE_OFF) return "off";
    if (state.phase[instance] === INSTANCE_STARTING) return "starting";
    if (state.phase[instance] === INSTANCE_LOST) return this.ofLost(instance);
    if (state.available[instance] === 1) {
      if (this.isMigrating[instance] === 1) return "migrating";
      return this.degradation.isDegraded(parts.firstInstance + instance) ? "slow" : "up";
    }
    if (state.faults[instance] > 0) return "down";
    if (state.isCutOff(state.hostOf[instance]) || state.isUnready[state.hostOf[instance]] === 1)
      return "cut-off";
    return state.starved[instance] === 0 ? "stalled" : "starved";
  }

  private ofLost(instance: number): ComponentCondition {
    const phase = this.reasons.instancePhase[instance];
    if (phase === DETECTION_PHASE) return "lost";
    if (phase === OPERATOR_PHASE) return "needs-people";
    return phase === RESTART_PHASE ? "queued" : "stranded";
  }
}
