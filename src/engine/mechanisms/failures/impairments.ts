/**
 * Simulates scripted impairments: faults that degrade a failure domain without taking it down, such as a
 * partitioned site or a slow switch. An impairment spreads to the hosts and domains that depend on the
 * impaired domain. For example, a host that needs one of two switches becomes impaired if one is slow and the
 * other is down. If the host can ride out an outage of its switches for a while, the impairment reaches it
 * after that same delay.
 */
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { ImpairmentPath, ScriptedImpairment } from "../../../model/script.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "./dependencies.ts";
import type { Failures } from "./failures.ts";

/**
 * The states of a dependency, such as a host's need for a switch, under a scripted slowdown or partition:
 * - `MET`: the dependency is not affected.
 * - `DELAYED`: the dependency is affected, but the dependent component can still tolerate that for a while.
 * - `IMPAIRED`: that time has run out, so the dependent component is affected too.
 */
const MET = 0;
const DELAYED = 1;
const IMPAIRED = 2;

/** A scripted impairment together with its simulation state. */
interface TrackedImpairment extends ScriptedImpairment {
  /** The time at which the impairment ends, in seconds, or 0 while it is not active. */
  readonly end: Float64Array;
  /**
   * The state of each dependency in `paths`, such as a host's need for a switch. `MET` means that this
   * impairment does not affect the host. `DELAYED` means that the switch is impaired, but the host can
   * tolerate that for a while. `IMPAIRED` means that the host is impaired too.
   */
  readonly states: Uint8Array;
  readonly delayTimer: number;
  readonly delayStreams: Int32Array;
  readonly endTimer: number;
}

/**
 * Simulates scripted faults that degrade a failure domain without taking it down, such as a partition or a
 * slow switch.
 */
export class DomainImpairments implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly dependencies: DomainFailurePropagator;
  /**
   * The state of each impairment (a scripted fault that degrades a domain without taking it down, such as a
   * slow switch), keyed by the index of its event in the script.
   */
  private readonly tracked = new Map<number, TrackedImpairment>();
  /** The number of active impairments, in a one-element array so that snapshots include it. */
  private readonly underWay: Int32Array;
  /** Guards `update` against reentry: failing a host can fail a domain, which requests another update. */
  private isUpdating = false;
  private isStale = false;

  constructor(context: MechanismContext, failures: Failures, dependencies: DomainFailurePropagator) {
    this.context = context;
    this.failures = failures;
    this.dependencies = dependencies;
    const { model, engine } = context;
    this.underWay = engine.arrays.int32(1);
    for (const [event, { impairment }] of model.script.entries()) {
      if (impairment === undefined) continue;
      const { paths } = impairment;
      const tracked: TrackedImpairment = {
        ...impairment,
        end: engine.arrays.float64(1).fill(engine.start),
        states: engine.arrays.uint8(paths.length),
        delayTimer: engine.timers.block(paths.length, (path) => {
          tracked.states[path] = IMPAIRED;
          this.update();
        }),
        delayStreams: Int32Array.from(paths, ({ owner, subject, position, requirement }) => {
          const { name } = (owner === "host" ? model.hosts : model.domains)[subject];
          return requirement.after === undefined
            ? NONE
            : engine.stream(`${name}|script ${event}|${position}`);
        }),
        endTimer: engine.timers.block(1, () => this.finish(tracked)),
      };
      this.tracked.set(event, tracked);
    }
  }

  /**
   * Starts the impairment that the fault injection script defines at index `event`, if any. An impairment
   * degrades a failure domain without taking it down, such as a slow switch.
   */
  begin(event: number): void {
    const tracked = this.tracked.get(event);
    if (tracked === undefined) return;
    const { queue } = this.context.engine;
    tracked.end[0] = queue.now + tracked.duration;
    if (tracked.duration < Infinity) queue.schedule(tracked.endTimer, tracked.end[0]);
    this.underWay[0]++;
    this.update();
  }

  /**
   * Returns the fraction of the normal bandwidth of `domain` that remains under the active scripted
   * slowdowns.
   */
  speedOf(domain: number): number {
    let speed = 1;
    for (const tracked of this.tracked.values())
      if (tracked.end[0] > 0 && impairedDomains(tracked).has(domain))
        speed = Math.min(speed, tracked.slowsTo ?? 1);
    return speed;
  }

  /**
   * Recomputes which hosts and dependencies are affected by the scripted partitions, slowdowns and similar
   * faults that are in progress. The result depends on which failure domains are up.
   */
  update(): void {
    if (this.underWay[0] === 0) return;
    this.context.events.impairmentsChanged();
    this.isStale = true;
    if (this.isUpdating) return;
    this.isUpdating = true;
    const active = [...this.tracked.values()].filter(({ end }) => end[0] > this.context.engine.queue.now);
    while (this.isStale) {
      this.isStale = false;
      const impaired = active.map(impairedDomains);
      const anyImpaired = new Set(impaired.flatMap((domains) => [...domains]));
      for (const [i, tracked] of active.entries()) this.updatePaths(tracked, impaired[i], anyImpaired);
      if (!this.isStale) for (const tracked of active) this.updateHosts(tracked);
    }
    this.isUpdating = false;
  }

  /**
   * Ends a scripted fault such as a partition or slowdown. The failures that it caused on hosts are already
   * scheduled to end at this instant.
   */
  private finish({ end, states, delayTimer }: TrackedImpairment): void {
    for (const path of states.keys()) this.context.engine.queue.cancel(delayTimer + path);
    states.fill(MET);
    end[0] = 0;
    this.underWay[0]--;
    this.context.events.impairmentsChanged();
    this.update();
  }

  private updatePaths(
    tracked: TrackedImpairment,
    impaired: ReadonlySet<number>,
    anyImpaired: ReadonlySet<number>,
  ): void {
    const { queue, streams } = this.context.engine;
    const { paths, states, delayTimer, delayStreams } = tracked;
    const isHealthy = (domain: number): boolean => this.dependencies.isUp(domain) && !anyImpaired.has(domain);
    for (const [path, { requirement }] of paths.entries()) {
      const { domains, need, after } = requirement;
      const isUnmet =
        domains.some((domain) => impaired.has(domain)) && domains.filter(isHealthy).length < need;
      if (isUnmet === (states[path] !== MET)) continue;
      this.isStale = true;
      const delay = isUnmet && after !== undefined ? sample(after, streams, delayStreams[path]) : 0;
      states[path] = !isUnmet ? MET : delay > 0 ? DELAYED : IMPAIRED;
      if (delay > 0) queue.schedule(delayTimer + path, queue.now + delay);
      else queue.cancel(delayTimer + path);
    }
  }

  private updateHosts({ paths, states, end }: TrackedImpairment): void {
    const processOf = ({ process }: ImpairmentPath): number[] => (process === undefined ? [] : [process]);
    const affected = new Set(paths.filter((_, path) => states[path] === IMPAIRED).flatMap(processOf));
    for (const process of new Set(paths.flatMap(processOf))) {
      if (affected.has(process)) this.failures.injectUntil(process, end[0]);
      else this.failures.repairNow(process);
    }
  }
}

/**
 * Returns the failure domains that a scripted impairment (such as a partition or slowdown) affects, either
 * directly or through their dependencies.
 */
function impairedDomains({ domains, paths, states }: TrackedImpairment): Set<number> {
  const reached = paths.filter(({ owner }, path) => owner === "domain" && states[path] === IMPAIRED);
  return new Set([...domains, ...reached.map(({ subject }) => subject)]);
}
