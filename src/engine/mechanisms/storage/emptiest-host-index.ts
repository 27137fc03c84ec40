/** An index that finds which of a datastore's hosts holds the fewest bytes, without scanning all hosts. */
import type { StateArrays } from "../../../kernel/arrays.ts";
import { NONE } from "../../../kernel/none.ts";
import type { ReplicatedDatastore } from "../../../model/datastores.ts";
import type { Model } from "../../../model/model.ts";
import {
  type CapacityIndex,
  CapacityIndexRegistry,
  type HostFilter,
  HostSearch,
} from "../../state/capacity-index.ts";
import type { HostTieBreakOrder } from "../../state/host-ranks.ts";
import { LINEAR_SCAN_HOSTS_MAX } from "../../state/rules.ts";

/**
 * The maximum number of failure domains for which a datastore keeps one search tree of hosts per domain. A
 * search can then skip whole domains. For example, with 3 racks and replicas already in 2, only one rack's
 * tree is searched. A datastore with at most `LINEAR_SCAN_HOSTS_MAX` hosts always uses a single tree.
 */
const FEW_PLACES = 8;

/**
 * The factor that scales a host's tie-break value to at most 1 KiB. That is large enough not to be lost to
 * rounding when it is added to a total of terabytes.
 */
const TIE_BREAK_BYTES = 0x10000000000;
const MIB = 0x100000;

export class EmptiestHostIndex {
  private readonly model: Model;
  private readonly ranks: HostTieBreakOrder;
  private readonly search = new HostSearch();
  private readonly indexes: CapacityIndexRegistry;
  private readonly ofStore: readonly (readonly CapacityIndex[])[];

  constructor(model: Model, arrays: StateArrays, ranks: HostTieBreakOrder) {
    this.ranks = ranks;
    this.model = model;
    this.indexes = new CapacityIndexRegistry(arrays, model.hosts.length);
    this.ofStore = model.stores.map((store) => {
      if (store.kind !== "replicated" || store.layout === "spread") return [];
      const { placeOfHost, places, cluster } = store;
      const placed = model.clusters[cluster].hosts.filter((host) => placeOfHost[host] !== NONE);
      if (places > FEW_PLACES || placed.length <= LINEAR_SCAN_HOSTS_MAX) return [this.indexes.of(placed)];
      return Array.from({ length: places }, (_, place) =>
        this.indexes.of(placed.filter((host) => placeOfHost[host] === place)),
      );
    });
  }

  /** Records that `host` holds `bytes`. Infinity excludes the host from searches. */
  update(host: number, bytes: number): void {
    if (host >= this.model.hosts.length) return;
    const tieBreak = TIE_BREAK_BYTES * this.ranks.tieBreak(host, (bytes / MIB) | 0);
    this.indexes.update(host, 0, 0, tieBreak - bytes);
  }

  /**
   * Returns the host of datastore `store` that holds the least data and passes both filters, or -1 if there
   * is none. `accepts` tests the host. `isFree` tests whether the host's failure domain, such as its rack,
   * can take the replica because it holds no other replica of the volume. Ties follow the host ranks.
   */
  best(store: number, isFree: (place: number) => boolean, accepts: HostFilter): number {
    const { placeOfHost } = this.model.stores[store] as ReplicatedDatastore;
    const storeIndexes = this.ofStore[store];
    const indexes =
      storeIndexes.length === 1 ? storeIndexes : storeIndexes.filter((_, place) => isFree(place));
    return this.search.best(indexes, 0, 0, (host) => accepts(host) && isFree(placeOfHost[host]));
  }
}
