/** Writes the counted resources, such as GPUs, that workloads request and nodes offer. */
import type { RawMap } from "../../scenario/paths.ts";
import type { InventoryWorkload } from "../applications.ts";
import { EstateNameAllocator } from "./names.ts";
import type { NodeGroup } from "./nodes.ts";

export class CountedResourceWriter {
  /** Maps the name of each resource in Kubernetes to its name in the estate. */
  readonly #names = new Map<string, string>();

  constructor(workloads: readonly InventoryWorkload[], groups: readonly NodeGroup[], isAnonymous: boolean) {
    const names = new EstateNameAllocator(isAnonymous);
    const nodes = groups.flatMap((group) => [...group.nodes.keys()]);
    for (const resource of [...new Set(workloads.flatMap(({ resources }) => [...resources.keys()]))].sort())
      if (nodes.some(({ allocatable }) => allocatable[resource]))
        this.#names.set(
          resource,
          names.assign(resource, "resource", resource.replace(/^.*\//, ""), resource),
        );
  }

  requestedBy({ resources }: InventoryWorkload): RawMap | undefined {
    return this.#written((resource) => resources.get(resource));
  }

  offeredBy({ nodes }: NodeGroup): RawMap | undefined {
    return this.#written((resource) => {
      const amounts = [...nodes].map(([{ allocatable }, name]) => [name, allocatable[resource]] as const);
      const isUniform = amounts.every(([, amount]) => amount === amounts[0][1]);
      return isUniform ? amounts[0][1] : Object.fromEntries(amounts.filter(([, amount]) => amount));
    });
  }

  #written(amountOf: (resource: string) => unknown): RawMap | undefined {
    const entries = [...this.#names]
      .map(([resource, name]) => [name, amountOf(resource)])
      .filter(([, amount]) => amount);
    return entries.length === 0 ? undefined : Object.fromEntries(entries);
  }
}
