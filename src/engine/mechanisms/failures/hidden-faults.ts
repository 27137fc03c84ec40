/**
 * Hidden faults, which only a test finds (repairs.ts), are also found by the need: when something that anybody sees is down, or on
 * its battery, for want of the part. That is hosts, volumes, and services that are not on standby. A host is also missed when it had
 * instances, when one finds no room, and when work on its cluster begins.
 */
import { NONE } from "../../../kernel/none.ts";
import { type Need, needsByPart } from "../../../model/needs.ts";
import type { Context } from "../context.ts";
import type { IsUp } from "../is-up.ts";
import type { Repairs } from "./repairs.ts";

export class HiddenFaults {
  private readonly context: Context;
  private readonly repairs: Repairs;
  private readonly isUp: IsUp;
  private readonly isAtWorkIn: (cluster: number) => boolean;
  /** Processes that are tested, and the part of each. */
  private readonly faults: readonly { readonly process: number; readonly part: number }[];
  private readonly needs: readonly (readonly Need[])[];
  private readonly timer: number;
  /** 0 while none is hidden for sure. */
  private readonly mayBeAny: Uint8Array;

  constructor(context: Context, repairs: Repairs, isUp: IsUp, isAtWorkIn: (cluster: number) => boolean) {
    this.context = context;
    this.repairs = repairs;
    this.isUp = isUp;
    this.isAtWorkIn = isAtWorkIn;
    const { model, engine, parts } = context;
    this.faults = model.processes.flatMap((one, process) =>
      one.tested === undefined ? [] : { process, part: parts.ownerOf(one) },
    );
    this.needs = this.faults.length === 0 ? [] : needsByPart(model, parts);
    this.timer = engine.timers.block(1, () => this.find((part) => this.isMissed(part)));
    this.mayBeAny = engine.arrays.uint8(1);
  }

  faultHidden(process: number): void {
    if (this.context.model.processes[process].tested === undefined) return;
    this.mayBeAny[0] = 1;
    this.partLost();
  }

  /** What is missed shows when all that happens at this instant has happened. */
  partLost(): void {
    const { queue } = this.context.engine;
    if (this.mayBeAny[0] === 1) queue.schedule(this.timer, queue.now);
  }

  /** Somebody sees what state a part is in; or the hosts of a cluster, the witness of an instance's volume, the backups. */
  lookAt(part: number): void {
    this.find((other) => other === part);
  }

  /** People wait for those of these parts that are down, and find what they lack. */
  lookBehind(parts: ReadonlySet<number>): void {
    if (this.mayBeAny[0] === 1) this.find((part) => this.isMissed(part, parts));
  }

  lookAtHosts(cluster: number): void {
    if (this.mayBeAny[0] === 1) this.find((part) => this.context.model.hosts[part]?.cluster === cluster);
  }

  lookAtStoreOf(instance: number): void {
    if (this.mayBeAny[0] === 0) return;
    const { model, state, parts } = this.context;
    const store = model.stores[state.groupOf(instance).store];
    if (store.kind === "external") return;
    this.lookAtHosts(store.cluster);
    if (store.witnessAt !== undefined) this.lookAt(parts.of(store.witnessAt));
  }

  lookAtBackups(): void {
    const { model, parts } = this.context;
    this.find((part) => model.domains[part - parts.firstDomain]?.level === "backup");
  }

  /** How many of these parts are down without anybody knowing. */
  countAmong(parts: ReadonlySet<number>): number {
    if (this.mayBeAny[0] === 0) return 0;
    const hidden = this.faults.filter(
      ({ process, part }) => parts.has(part) && this.repairs.isUnnoticed(process),
    );
    return new Set(hidden.map(({ part }) => part)).size;
  }

  private find(isSeen: (part: number) => boolean): void {
    const { queue } = this.context.engine;
    const { incident } = queue;
    this.mayBeAny[0] = 0;
    for (const { process, part } of this.faults) {
      if (!this.repairs.isUnnoticed(process)) continue;
      if (isSeen(part)) this.repairs.notice(process);
      else this.mayBeAny[0] = 1;
    }
    queue.incident = incident;
  }

  /** Of a part that is down, or about to be. */
  private isMissed(part: number, awaited?: ReadonlySet<number>): boolean {
    const { model, state, parts } = this.context;
    if (part >= parts.firstService && !model.services[part - parts.firstService].isStandby) return true;
    const isHost = part < parts.firstInstance;
    if (isHost && (state.firstOn[part] !== NONE || this.isAtWorkIn(model.hosts[part].cluster))) return true;
    return this.needs[part].some(
      ({ need, parts: needed, of }) =>
        needed.filter(this.isUp).length < need &&
        (of === NONE || awaited?.has(of) || this.isMissed(of, awaited)),
    );
  }
}
