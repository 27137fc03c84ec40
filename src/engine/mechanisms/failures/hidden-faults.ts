/**
 * Reveals an unnoticed failure as soon as the failed component is needed, before a periodic test (repairs.ts)
 * would find it. For example, a broken generator is revealed when utility power fails and the hosts lose
 * their supply. The failure of an idle spare host is revealed when an instance finds no capacity, or when
 * maintenance of its cluster begins. The failure of a host that is running instances is revealed at once.
 */
import { NONE } from "../../../kernel/none.ts";
import { namedVotersOf } from "../../../model/sites.ts";
import { type KOfNRequirement, requirementsServedByComponent } from "../../../model/structure/needs.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { IsUp } from "../is-up.ts";
import type { Repairs } from "./repairs.ts";

export class HiddenFaultRevealer implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly repairs: Repairs;
  private readonly isUp: IsUp;
  private readonly isAtWorkIn: (cluster: number) => boolean;
  /**
   * The failure modes that can go unnoticed until a periodic test finds them. `process` is the index of the
   * failure mode, and `part` is the index of its component.
   */
  private readonly faults: readonly { readonly process: number; readonly part: number }[];
  private readonly needs: readonly (readonly KOfNRequirement[])[];
  private readonly timer: number;
  /**
   * Holds 0 if there are no hidden faults (failures that nobody has noticed yet), and 1 if there may be some.
   * This flag lets most checks return early.
   */
  private readonly mayHaveHidden: Uint8Array;

  constructor(
    context: MechanismContext,
    repairs: Repairs,
    isUp: IsUp,
    isAtWorkIn: (cluster: number) => boolean,
  ) {
    this.context = context;
    this.repairs = repairs;
    this.isUp = isUp;
    this.isAtWorkIn = isAtWorkIn;
    const { model, engine, parts } = context;
    this.faults = model.processes.flatMap((definition, process) =>
      definition.tested === undefined ? [] : { process, part: parts.ownerOf(definition) },
    );
    this.needs = this.faults.length === 0 ? [] : requirementsServedByComponent(model, parts);
    this.timer = engine.timers.block(1, () => this.reveal((part) => this.isInDemand(part)));
    this.mayHaveHidden = engine.arrays.uint8(1);
  }

  faultHidden(process: number): void {
    if (this.context.model.processes[process].tested === undefined) return;
    this.mayHaveHidden[0] = 1;
    this.partLost();
  }

  /**
   * Call this when a component is lost, because the loss can reveal faults that nobody has noticed yet.
   * Schedules a check for them after the other events of this instant.
   */
  partLost(): void {
    const { queue } = this.context.engine;
    if (this.mayHaveHidden[0] === 1) queue.schedule(this.timer, queue.now);
  }

  /** Reveals the hidden faults of the component `part`. */
  inspect(part: number): void {
    this.reveal((other) => other === part);
  }

  /**
   * Reveals the hidden (not yet noticed) faults that keep any of the components in `parts` down. This models
   * operators who are waiting for a component and therefore check what it depends on.
   */
  inspectDependencies(parts: ReadonlySet<number>): void {
    if (this.mayHaveHidden[0] === 1) this.reveal((part) => this.isInDemand(part, parts));
  }

  /**
   * Makes the platform or its operators notice any host failures in `cluster` that have gone undetected so
   * far.
   */
  inspectHosts(cluster: number): void {
    if (this.mayHaveHidden[0] === 1)
      this.reveal((part) => this.context.model.hosts[part]?.cluster === cluster);
  }

  /**
   * Reveals the hidden faults in the datastore that `instance` uses: those of its hosts and of its voters,
   * such as a witness. Does nothing for an external datastore.
   */
  inspectDatastoreOf(instance: number): void {
    if (this.mayHaveHidden[0] === 0) return;
    const { model, state, parts } = this.context;
    const store = model.stores[state.storeOf(instance)];
    if (store.kind === "external") return;
    if (store.kind === "replicated") this.inspectHosts(store.cluster);
    for (const voter of namedVotersOf(store)) this.inspect(parts.of(voter));
  }

  /** Reveals the faults that nobody has noticed yet in every failure domain of the kind "backup". */
  inspectBackups(): void {
    const { model, parts } = this.context;
    this.reveal((part) => model.domains[part - parts.firstDomain]?.level === "backup");
  }

  /** Returns how many of the components in `parts` are down because of a fault that nobody has noticed. */
  countAmong(parts: ReadonlySet<number>): number {
    if (this.mayHaveHidden[0] === 0) return 0;
    const hidden = this.faults.filter(
      ({ process, part }) => parts.has(part) && this.repairs.isUnnoticed(process),
    );
    return new Set(hidden.map(({ part }) => part)).size;
  }

  private reveal(isSeen: (part: number) => boolean): void {
    const { queue } = this.context.engine;
    const { incident } = queue;
    this.mayHaveHidden[0] = 0;
    for (const { process, part } of this.faults) {
      if (!this.repairs.isUnnoticed(process)) continue;
      if (isSeen(part)) this.repairs.notice(process);
      else this.mayHaveHidden[0] = 1;
    }
    queue.incident = incident;
  }

  /**
   * Returns whether anyone would notice that the component `part` is down, either directly or because a
   * component that depends on it is affected. `awaited` holds the components that operators are waiting for;
   * they always notice if one of those is down.
   */
  private isInDemand(part: number, awaited?: ReadonlySet<number>): boolean {
    const { model, state, parts } = this.context;
    if (part >= parts.firstService && !model.services[part - parts.firstService].isStandby) return true;
    const isHost = part < parts.firstInstance;
    if (isHost && (state.firstOn[part] !== NONE || this.isAtWorkIn(model.hosts[part].cluster))) return true;
    return this.needs[part].some(
      ({ need, parts: needed, dependent }) =>
        needed.filter(this.isUp).length < need &&
        (dependent === NONE || awaited?.has(dependent) || this.isInDemand(dependent, awaited)),
    );
  }
}
