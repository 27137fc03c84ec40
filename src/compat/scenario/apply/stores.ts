/**
 * Adds the datastores of a 0.1.0 scenario to the model. That format names its datastores, so a cluster can
 * have several that use the same storage product.
 */
import type { Datastore, ReplicatedDatastore } from "../../../model/datastores.ts";
import { legacyDatastoresOf, OLD_PLATFORM_DEFAULTS } from "../defaults.ts";
import type { OldDatastore } from "../grammar/clusters.ts";
import { replicatedDatastoreDefaults } from "../inherited.ts";
import { type LegacyClusterEntry, type LegacyCompileContext, replaceArrayContents } from "./context.ts";
import { assignNumbersToSpreadPlaces } from "./rules.ts";

/** The values of an instance group's scenario key `storage` that do not name a datastore. */
const WITHOUT_STORE = ["shared", "local", "ephemeral"];

export function applyDatastores(context: LegacyCompileContext): void {
  const { groups, stores } = context.compilation;
  replaceArrayContents(
    stores,
    context.clusters.flatMap((cluster) =>
      Object.entries(legacyDatastoresOf(cluster.spec.platform, cluster.spec.storage)).map(([name, spec]) =>
        storeOf(context, cluster, name, spec),
      ),
    ),
  );
  groups.forEach((group, i) => {
    const { name, spec, path } = context.clusters[group.cluster];
    const key = group.name.slice(name.length + 1);
    const { storage = OLD_PLATFORM_DEFAULTS[spec.platform].storage } = spec.instances?.[key] ?? {};
    if (WITHOUT_STORE.includes(storage)) return;
    const store = stores.findIndex((other) => other.name === `${name}/${storage}`);
    const known = [...WITHOUT_STORE, ...Object.keys(spec.storage ?? {})];
    if (store < 0) context.reportUnknown([...path, "instances", key, "storage"], "storage", storage, known);
    else
      groups[i] = { ...group, storage: "store", store, hangsWithHost: stores[store].kind === "replicated" };
  });
}

function storeOf(
  context: LegacyCompileContext,
  cluster: LegacyClusterEntry,
  name: string,
  spec: OldDatastore,
): Datastore {
  const path = [...cluster.path, "storage", name];
  const common = { name: `${cluster.name}/${name}`, cluster: cluster.index };
  const { platform, maintenance } = cluster.spec;
  const { domain, over = "host", ...settings } = spec;
  if (WITHOUT_STORE.includes(name)) context.report(path, `"${name}" is reserved; rename the datastore`, true);
  if (domain !== undefined) {
    const found = context.find(context.domains, domain, "domain", [...path, "domain"]);
    if (found.length > 1)
      context.report(
        [...path, "domain"],
        `"${domain}" refers to ${found.length} domains; name one (${domain}-1)`,
      );
    return { ...common, kind: "external", domain: found[0] ?? 0 };
  }
  if ((spec.replicas ?? OLD_PLATFORM_DEFAULTS[platform].replicas) === undefined)
    context.report(path, "one of domain, replicas is required");
  const policy = { ...replicatedDatastoreDefaults(platform, name, spec).values, ...settings };
  const places = assignNumbersToSpreadPlaces(context, cluster, over, [...path, "over"]);
  const most = Math.min(policy.replicas + policy.witnesses, places.places || Infinity);
  if (policy.need > most)
    context.report(
      [...path, "need"],
      `${policy.need} replicas or witnesses must be reachable, but a volume has only ${most}`,
    );
  if (policy.layout === "spread" && policy.witnesses > 0)
    context.report([...path, "witnesses"], 'a datastore with the layout "spread" cannot have witnesses');
  return {
    ...common,
    kind: "replicated",
    ...places,
    ...policy,
    maintenance: datastoreMaintenancePolicy(policy.maintenance, maintenance?.keepsVolumes),
  };
}

type StoreMaintenance = ReplicatedDatastore["maintenance"];

/**
 * Returns the policy for when a datastore's hosts may enter maintenance. `keepsVolumes`, from the 0.1.0
 * scenario format, tells whether volumes must stay available during maintenance.
 */
export function datastoreMaintenancePolicy(
  byDefault: StoreMaintenance,
  keepsVolumes: boolean | undefined,
): StoreMaintenance {
  if (keepsVolumes === false) return "anytime";
  return keepsVolumes && byDefault === "anytime" ? "while-available" : byDefault;
}
