/** Volumes of external stores: down while the domain that is the store's backend is. */
import { flatten, type Lists } from "../../../model/lists.ts";
import type { Context } from "../context.ts";

export class ExternalVolumes {
  private readonly context: Context;
  /** By domain: instances whose volumes are on it. */
  private readonly instances: Lists;

  constructor(context: Context) {
    this.context = context;
    const { model } = context;
    const instances: number[][] = model.domains.map(() => []);
    model.instances.forEach(({ group }, instance) => {
      const { store } = model.groups[group];
      const own = store < 0 ? undefined : model.stores[store];
      if (own?.kind === "external") instances[own.domain].push(instance);
    });
    this.instances = flatten(instances);
  }

  /** A part became available or not. */
  partChanged(part: number, up: boolean): void {
    const { model, parts, state, events } = this.context;
    const domain = part - parts.firstDomain;
    if (domain < 0 || domain >= model.domains.length) return;
    const { start, items } = this.instances;
    for (let i = start[domain]; i < start[domain + 1]; i++) {
      const instance = items[i];
      if (state.volumeDown[instance] === (up ? 0 : 1)) continue;
      state.volumeDown[instance] = up ? 0 : 1;
      if (!up) events.volumeDown(instance);
      events.volumeChanged(instance);
    }
  }
}
