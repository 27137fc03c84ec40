/** Finds the host of a store that has the fewest bytes on it, without looking at all of them. */
import type { StateArrays } from "../../../kernel/arrays.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import type { ReplicatedStore } from "../../../model/stores.ts";
import { type Accepts, type CapacityIndex, CapacityIndexes, HostSearch } from "../../state/capacity-index.ts";
import { FEW_HOSTS } from "../../state/rules.ts";

/** With so few places a volume takes much of them: then in a large cluster each has an index of its own, so that a search leaves it out as a whole. */
const FEW_PLACES = 8;

export class Emptiest {
  private readonly model: Model;
  private readonly search = new HostSearch();
  private readonly indexes: CapacityIndexes;
  private readonly ofStore: readonly (readonly CapacityIndex[])[];

  constructor(model: Model, arrays: StateArrays) {
    this.model = model;
    // Domains may vote.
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

  /** A host has so many bytes; Infinity: it takes none. */
  update(host: number, bytes: number): void {
    this.indexes.update(host, 0, 0, -bytes);
  }

  /** Of those at a free place that `accepts`; the first of equals; or -1. */
  best(store: number, isFree: (place: number) => boolean, accepts: Accepts): number {
    const { placeOfHost } = this.model.stores[store] as ReplicatedStore;
    const all = this.ofStore[store];
    const indexes = all.length === 1 ? all : all.filter((_, place) => isFree(place));
    return this.search.best(indexes, 0, 0, (host) => accepts(host) && isFree(placeOfHost[host]));
  }
}
