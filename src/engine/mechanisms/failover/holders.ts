/** Finds the hosts, instances and domains that hold a service's data, and tracks which have lost it. */
import { NONE } from "../../../kernel/none.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { transitiveDependencies } from "../../../model/structure/terms.ts";
import type { MechanismContext } from "../context.ts";
import type { IsUp } from "../is-up.ts";

/**
 * The value of `DataHolderTracker.wiped` for a component that has its data. `WIPED` means that the data is
 * lost. `WIPED_AND_RESTORING` means that a datastore or quorum group will restore the lost data automatically
 * once hosts are available.
 */
const INTACT = 0;
const WIPED = 1;
const WIPED_AND_RESTORING = 2;

export class DataHolderTracker {
  private readonly context: MechanismContext;
  private readonly isUp: IsUp;
  private readonly hasOwnData: ReadonlySet<number>;
  /**
   * For each component, whether it has lost its data since it was last up: `INTACT`, `WIPED` or
   * `WIPED_AND_RESTORING`.
   */
  private readonly wiped: Uint8Array;

  constructor(context: MechanismContext, isUp: IsUp) {
    this.context = context;
    this.isUp = isUp;
    this.hasOwnData = new Set(context.model.data?.map(({ service }) => service));
    this.wiped = context.engine.arrays.uint8(context.parts.count);
  }

  /** Returns the component indices of `part` and of everything that it consists of, outermost first. */
  partsOf(part: ComponentRef): number[] {
    const { model, parts } = this.context;
    return transitiveDependencies(model, part).map((each) => parts.of(each));
  }

  /** Records that `part` has lost its data. `isRestoring` is true if it restores that data by itself. */
  wipe(part: number, isRestoring: boolean): void {
    this.wiped[part] = Math.max(this.wiped[part], isRestoring ? WIPED_AND_RESTORING : WIPED);
  }

  /** Records that each running component among `parts` has copied the service's data back from a peer. */
  refill(parts: readonly number[]): void {
    for (const part of parts) if (this.wiped[part] !== INTACT && this.isUp(part)) this.wiped[part] = INTACT;
  }

  /** Records that the data of `parts` has been restored from backup. */
  restored(parts: readonly number[]): void {
    for (const part of parts) this.wiped[part] = INTACT;
  }

  isAnyWiped(parts: readonly number[]): boolean {
    return parts.some((part) => this.wiped[part] !== INTACT);
  }

  /**
   * Returns whether the data of `part` is gone. A service has lost its data if any of its requirements has
   * too few components that still have data. Ephemeral instances, and services that manage their own data,
   * never count as having lost it.
   */
  isGone(part: number): boolean {
    const { model, state, parts } = this.context;
    if (part < parts.firstService) return this.wiped[part] !== INTACT;
    const keeps = (each: ComponentRef): boolean =>
      (each.kind === "instance" && state.groupOf(each.index).storage === "ephemeral") ||
      (each.kind === "service" && this.hasOwnData.has(each.index)) ||
      !this.isGone(parts.of(each));
    return model.services[part - parts.firstService].terms.some(
      (term) => term.parts.filter(keeps).length < term.need,
    );
  }

  /**
   * Returns whether a datastore or quorum group is restoring any of `parts`. That requires a serving host in
   * the cluster and, for mirrored storage, an array that is up.
   */
  isAnyRestoring(parts: readonly number[]): boolean {
    const { model, state } = this.context;
    if (!parts.some((part) => this.wiped[part] === WIPED_AND_RESTORING && this.hasArray(part))) return false;
    return model.clusters[this.clusterOf(parts)].hosts.some((host) => state.isServing(host));
  }

  /**
   * Returns whether the instance `part` has an array that is up. The result is always true unless `part` is
   * an instance on a mirrored datastore.
   */
  private hasArray(part: number): boolean {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return true;
    const store = model.stores[state.storeOf(part - parts.firstInstance)];
    return store?.kind !== "mirrored" || store.arrays.some((array) => this.isUp(parts.firstDomain + array));
  }

  /**
   * Returns the cluster of the first host or instance in `among`, or cluster 0 if the list contains neither.
   */
  clusterOf(among: readonly number[]): number {
    const { model, state, parts } = this.context;
    const part = among.find((each) => each < parts.firstDomain) ?? NONE;
    if (part === NONE) return 0;
    return part < parts.firstInstance
      ? model.hosts[part].cluster
      : state.clusterOf(part - parts.firstInstance);
  }
}
