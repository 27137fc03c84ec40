/**
 * Tracks volumes on external datastores, such as arrays, which are down while their backing domain is down.
 */
import { type PackedLists, packLists } from "../../../model/lists.ts";
import { possibleClientsByDatastore } from "../../../model/structure/disk-arrays.ts";
import type { MechanismContext } from "../context.ts";

export class ExternalVolumes {
  private readonly context: MechanismContext;
  /** For each failure domain, the instances whose volumes it may store. */
  private readonly instances: PackedLists;

  constructor(context: MechanismContext) {
    this.context = context;
    const { model } = context;
    const instances: number[][] = model.domains.map(() => []);
    possibleClientsByDatastore(model).forEach((clients, store) => {
      const datastore = model.stores[store];
      if (datastore.kind === "external")
        instances[datastore.domain] = instances[datastore.domain].concat(clients);
    });
    this.instances = packLists(instances);
  }

  /**
   * Marks the volumes stored on the component `part` as up or down, if it is the failure domain behind an
   * external datastore.
   */
  partChanged(part: number, up: boolean): void {
    const { model, parts, state, events } = this.context;
    const domain = part - parts.firstDomain;
    if (domain < 0 || domain >= model.domains.length) return;
    const { start, items } = this.instances;
    for (let i = start[domain]; i < start[domain + 1]; i++) {
      const instance = items[i];
      if (state.volumeDown[instance] === (up ? 0 : 1)) continue;
      const datastore = model.stores[state.storeOf(instance)];
      if (datastore.kind !== "external" || datastore.domain !== domain) continue;
      state.conditionJournal.changing(instance);
      state.volumeDown[instance] = up ? 0 : 1;
      if (!up) events.volumeDown(instance);
      events.volumeChanged(instance);
    }
  }
}
