/** An index that finds the host of a datastore that holds the fewest bytes, without scanning all hosts. */
import type { StateArrays } from "../../../kernel/arrays.ts";
import { NONE } from "../../../kernel/none.ts";
import type { ReplicatedDatastore } from "../../../model/datastores.ts";
import type { Model } from "../../../model/model.ts";
import {
  type CapacityIndex,
  CapacityIndexes,
  type HostFilter,
  HostSearch,
} from "../../state/capacity-index.ts";
import { FEW_HOSTS } from "../../state/rules.ts";

/**
 * A large datastore with at most this many failure domains gets a separate search tree of hosts for each
 * domain. With so few domains, a volume already has replicas in many of them, and the search for a new
 * replica's host can skip those trees entirely.
 */
const FEW_PLACES = 8;

export class EmptiestHostIndex {
  private readonly model: Model;
  private readonly search = new HostSearch();
  private readonly indexes: CapacityIndexes;
  private readonly ofStore: readonly (readonly CapacityIndex[])[];

  constructor(model: Model, arrays: StateArrays) {
    this.model = model;
    // A failure domain can be the witness (tie-breaker) of replicated data, so domains are numbered as extra
    // hosts after the real ones.
    this.indexes = new CapacityIndexes(arrays, model.hosts.length + model.domains.length);
    this.ofStore = model.stores.map((store) => {
      if (store.kind !== "replicated" || store.layout === "spread") return [];
      const { placeOfHost, places, cluster } = store;
      const placed = model.clusters[cluster].hosts.filter((host) => placeOfHost[host] !== NONE);
      if (places > FEW_PLACES || placed.length <= FEW_HOSTS) return [this.indexes.of(placed)];
      return Array.from({ length: places }, (_, place) =>
        this.indexes.of(placed.filter((host) => placeOfHost[host] === place)),
      );
    });
  }

  /** Records that `host` holds `bytes`. Infinity excludes the host from searches. */
  update(host: number, bytes: number): void {
    this.indexes.update(host, 0, 0, -bytes);
  }

  /**
   * Returns the eligible host of datastore `store` that holds the least data, or -1 if there is none.
   * `accepts` must return true for the host, and `isFree` for the failure domain (or host) by which replicas
   * are kept apart. Ties go to the lowest-numbered host.
   */
  best(store: number, isFree: (place: number) => boolean, accepts: HostFilter): number {
    const { placeOfHost } = this.model.stores[store] as ReplicatedDatastore;
    const storeIndexes = this.ofStore[store];
    const indexes =
      storeIndexes.length === 1 ? storeIndexes : storeIndexes.filter((_, place) => isFree(place));
    return this.search.best(indexes, 0, 0, (host) => accepts(host) && isFree(placeOfHost[host]));
  }
}
