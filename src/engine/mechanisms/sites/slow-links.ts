/**
 * Stalls the synchronous writes that cross a slow link between sites. As with a slow host (gray-hosts.ts),
 * volumes stall periodically. `speed` is the fraction of the link's bandwidth that remains, and `writeLoad`
 * is the fraction that the writes need. The stalled fraction of each period equals the fraction of the writes
 * that the link cannot carry:
 * 1 - speed / writeLoad
 */

import { fixed } from "../../../kernel/distributions.ts";
import type { LinkGroup } from "../../../model/structure/link-groups.ts";
import type { MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";
import { slowHostStallPeriod } from "../storage/gray-hosts.ts";
import { REPLICA_CURRENT, REPLICA_STALE } from "../storage/replicas.ts";
import type { Volumes } from "../storage/volumes.ts";
import type { MirroredArrays } from "./mirrors.ts";
import type { SiteReachability } from "./site-map.ts";

/**
 * The default fraction of a link's bandwidth that writes need, for a datastore without its own `writeLoad`.
 * It is assumed to be the same as for vSAN and Ceph.
 */
const WRITE_LOAD = 0.05;

export class SlowLinks {
  private readonly context: MechanismContext;
  private readonly map: SiteReachability;
  private readonly volumes: Volumes;
  private readonly dependencies: DomainFailurePropagator;
  private readonly mirrors: MirroredArrays;
  /** The linked pairs of sites that the writes of each datastore can cross, and last all pairs. */
  private readonly pairsOf: readonly (readonly number[])[];
  /**
   * The index of the first in a block of timers, one per datastore. Each begins or ends its datastore's next
   * stall. One extra timer at the end does the same for the storage arrays that hosts depend on directly.
   */
  private readonly timer: number;
  /**
   * For each datastore, the time in seconds at which its current stall cycle began, or -1 if no link is slow
   * enough to stall it.
   */
  private readonly periodFrom: Float64Array;
  /** For each host, 1 while it is stalled by a slow link to a storage array in another site. */
  private readonly isStalled: Uint8Array;

  constructor(
    context: MechanismContext,
    map: SiteReachability,
    { volumes, dependencies }: { volumes: Volumes; dependencies: DomainFailurePropagator },
    mirrors: MirroredArrays,
    groupsOfClusters: readonly LinkGroup[],
  ) {
    this.context = context;
    this.map = map;
    this.volumes = volumes;
    this.dependencies = dependencies;
    this.mirrors = mirrors;
    const { model, engine } = context;
    this.pairsOf = [
      ...model.stores.map(({ cluster }) => groupsOfClusters[cluster].pairs),
      [...map.index.pairs.keys()],
    ];
    this.timer = engine.timers.block(model.stores.length + 1, (store) => this.stall(store));
    this.periodFrom = engine.arrays.float64(model.stores.length + 1).fill(-Infinity);
    this.isStalled = engine.arrays.uint8(model.hosts.length);
  }

  /** Starts or stops the stalls of all datastores, because the speed of a link may have changed. */
  update(): void {
    const { queue } = this.context.engine;
    for (const [store, pairs] of this.pairsOf.entries()) {
      const isAnySlow = this.map.slowAmong(pairs).length > 0;
      if (isAnySlow !== queue.isPending(this.timer + store)) this.stall(store);
    }
  }

  private stall(store: number): void {
    const { model, engine } = this.context;
    const { queue } = engine;
    const datastore = model.stores.at(store);
    if (datastore?.kind === "external" || (datastore?.kind === "replicated" && datastore.replication)) return;
    const writeLoad = (datastore?.kind === "replicated" && datastore.writeLoad) || WRITE_LOAD;
    const slow = this.map.slowAmong(this.pairsOf[store]).filter(({ speed }) => speed < writeLoad);
    const period = slowHostStallPeriod(datastore ?? { pause: fixed(0) });
    const isNewPeriod = queue.now >= this.periodFrom[store] + period;
    const from = isNewPeriod ? queue.now : this.periodFrom[store];
    this.periodFrom[store] = slow.length === 0 ? -Infinity : from;
    const stalled = slow
      .map(({ ends, speed }) => ({ ends, until: from + period * (1 - speed / writeLoad) }))
      .filter(({ until }) => until > queue.now);
    if (slow.length === 0) queue.cancel(this.timer + store);
    else queue.schedule(this.timer + store, Math.min(from + period, ...stalled.map(({ until }) => until)));
    const isCrossing = (parts: readonly number[]): boolean => {
      const spanned = parts.map((part) => this.map.siteOf(part));
      return stalled.some(({ ends }) => ends.every((end) => spanned.includes(end)));
    };
    if (datastore === undefined) this.stallHosts(isCrossing);
    else if (datastore.kind === "mirrored") this.mirrors.hold(store, isCrossing);
    else
      this.volumes.replicas.sets.storeIndex.forEach((each, set) => {
        if (each === store) this.volumes.grayHosts.holdByLink(set, isCrossing(this.writersOf(set)));
      });
  }

  private stallHosts(isCrossing: (parts: readonly number[]) => boolean): void {
    const { model, parts } = this.context;
    model.hosts.forEach(({ requirements }, host) => {
      const isRemote = (array: number): boolean => isCrossing([host, parts.firstDomain + array]);
      const stalls = requirements.some(
        ({ effect, domains }) => effect === "stall" && domains.every(isRemote),
      );
      if (stalls === (this.isStalled[host] === 1)) return;
      this.isStalled[host] = stalls ? 1 : 0;
      if (stalls) this.dependencies.hostAffected(host, "stall");
      else this.dependencies.hostReleased(host, "stall");
    });
  }

  /** Returns the components that take part in a write to the data set `set`: its guests and replica hosts. */
  private writersOf(set: number): number[] {
    const { sets, state, hostOf, isReachable } = this.volumes.replicas;
    const { start, items } = sets.instances;
    const parts = Array.from(
      items.subarray(start[set], start[set + 1]),
      (each) => this.context.parts.firstInstance + each,
    );
    for (let replica = sets.firstReplica[set]; replica < sets.firstWitness[set]; replica++) {
      const isWritten = state[replica] === REPLICA_CURRENT || state[replica] === REPLICA_STALE;
      if (isWritten && isReachable[hostOf[replica]] === 1) parts.push(hostOf[replica]);
    }
    return parts.filter((part) => this.map.isReachable(part));
  }
}
