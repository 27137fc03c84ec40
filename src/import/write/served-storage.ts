/** Writes the storage that the site serves itself, as arrays that are backed by their servers. */
import type { RawMap } from "../../scenario/paths.ts";
import type { InventoryVolume } from "../applications.ts";
import type { Backing, ImportNote, Inventory, ServedStorage, StorageServer, Vm } from "../inventory.ts";
import { servedStorageOf } from "../join/backings.ts";
import { addNote } from "../notes/add.ts";
import { kOfNText, yamlEntryLines } from "./lines.ts";
import { type EstateNameAllocator, sortByName } from "./names.ts";

/** Returns the names by which the estate refers to a server. There are none if the estate omits it. */
export type ServerReferences = (server: StorageServer) => string[];

export class ServedArrays {
  readonly all: readonly ServedStorage[];
  readonly #backings: Inventory["backings"];
  readonly #names: EstateNameAllocator;
  readonly #services = new Map<ServedStorage, string>();

  constructor(inventory: Inventory, names: EstateNameAllocator) {
    this.#backings = inventory.backings;
    this.#names = names;
    this.all = sortByName(servedStorageOf(inventory), ({ name, copies }) => `${name} ${copies}`);
    for (const storage of this.all)
      names.assign(storage, "storage", `${storage.name.replaceAll(".", "-")}-storage`);
  }

  backingOf(client: Vm | InventoryVolume | undefined): Backing | undefined {
    return client && this.#backings?.get(client);
  }

  /** Returns the array that the key `storage` of a VM or workload names, if the site serves it. */
  arrayOf(client: Vm | InventoryVolume): string | undefined {
    const main = this.backingOf(client)?.main;
    return main && this.#names.of(main);
  }

  /** Returns a service that is up while `storage` is. A workload calls it if its key names other storage. */
  serviceOf(storage: ServedStorage): string {
    return this.#services.getOrInsertComputed(storage, () =>
      this.#names.reserve(`${this.#names.of(storage)}-volumes`),
    );
  }

  /** Returns the keys of each service that `serviceOf` has named. */
  services(): [name: string, keys: RawMap][] {
    return [...this.#services].map(([storage, name]) => [
      name,
      { role: "internal", needs: this.#names.of(storage) },
    ]);
  }

  /** Returns the lines under `domains`. Where the servers are unknown, the first candidates hold the data. */
  lines(referencesTo: ServerReferences, notes: ImportNote[]): string[] {
    return this.all.flatMap((storage) => {
      const name = this.#names.of(storage);
      const servers = storage.servers.map(referencesTo).filter(({ length }) => length > 0);
      const chosen = servers.slice(0, storage.copies).flat();
      if (storage.doubt !== undefined)
        addNote({ notes }, "unlocated-storage", [storage], { settings: [`domains.${name}.backedBy`] });
      const keys = chosen.length === 0 ? { failures: "none" } : { backedBy: [kOfNText("1", chosen)] };
      return yamlEntryLines(1, name, { kind: "array", ...keys }, storage.doubt && "assumed");
    });
  }
}
