/**
 * Exact clocks for tests: the engine's policies, in the words of src/scenario/schema/policies.ts, laid over a compiled model.
 * No scenario can say them; `platform: plain` beneath does nothing by itself.
 */
import { type DefaultValue, sourced } from "../../src/catalog/sourced-default.ts";
import type { EnginePolicies } from "../../src/catalog/platforms/platform.ts";
import type { Cluster } from "../../src/model/clusters.ts";
import type { Model } from "../../src/model/model.ts";
import type { Quorum } from "../../src/model/quorums.ts";
import { ConfigNode, ReadContext } from "../../src/scenario/schema/config-node.ts";
import { POLICY_SETTINGS } from "../../src/scenario/schema/policies.ts";
import { QUORUM_SETTINGS } from "../../src/scenario/schema/services.ts";
import type { Settings } from "../../src/scenario/schema/type.ts";

type Words<T> = { readonly [K in keyof T]?: unknown };

/** Of every cluster, every store on its hosts, and every quorum; under the name of a cluster, of that one. */
export type Policies = { readonly [P in keyof EnginePolicies]?: Words<EnginePolicies[P]> } & {
  readonly quorum?: Words<Quorum>;
  readonly [cluster: string]: Words<unknown> | undefined;
};

/** The model with these policies over its own. Throws for a value that cannot be. */
export function withPolicies(model: Model, policies: Policies): Model {
  const own = (name: string) => ({ ...policies, ...((policies[name] as Policies | undefined) ?? {}) });
  const clusters = model.clusters.map((cluster): Cluster => {
    const changed = Object.entries(own(cluster.name)).flatMap(([name, words]) =>
      name in POLICY_SETTINGS && name !== "store"
        ? [
            [
              name,
              { ...cluster[name as "recovery"], ...valuesOf(POLICY_SETTINGS[name as "recovery"], words) },
            ],
          ]
        : [],
    );
    return { ...cluster, ...Object.fromEntries(changed) };
  });
  const stores = model.stores.map((store) =>
    store.kind === "external"
      ? store
      : { ...store, ...valuesOf(POLICY_SETTINGS.store, own(model.clusters[store.cluster].name).store) },
  );
  const quorums = model.quorums.map((quorum) => ({
    ...quorum,
    ...valuesOf(QUORUM_SETTINGS, policies.quorum),
  }));
  return { ...model, clusters, stores, quorums };
}

/** SI values of what is said in words. */
function valuesOf(settings: Settings, words: Words<unknown> = {}): object {
  const reading = new ReadContext();
  const values = Object.entries(words).map(([key, written]) => {
    if (settings[key] === undefined)
      throw new Error(`there is no policy ${key}; there are ${Object.keys(settings).join(", ")}`);
    const stated = sourced(written as DefaultValue, "the test");
    return [key, new ConfigNode(reading, [key], undefined, stated).read(settings[key].type)];
  });
  if (reading.diagnostics.length > 0)
    throw new Error(reading.diagnostics.map(({ path, message }) => `${path}: ${message}`).join("; "));
  return Object.fromEntries(values);
}
