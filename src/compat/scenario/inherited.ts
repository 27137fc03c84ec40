/** Looks up the current defaults for the datastore and quorum settings that a 0.1.0 file omits. */

import { MACHINE_PLATFORMS as CURRENT } from "../../catalog/platforms/index.ts";
import type { EnginePolicies } from "../../catalog/platforms/platform.ts";
import type { Quorum } from "../../model/quorums.ts";
import { parseKeyPath } from "../../scenario/paths.ts";
import { ConfigNode, type ExplainedValue, ReadContext } from "../../scenario/schema/config-node.ts";
import { serviceType } from "../../scenario/schema/services.ts";
import { storageTypeFor } from "../../scenario/schema/storage.ts";
import { OLD_PLATFORM_DEFAULTS } from "./defaults.ts";
import type { OldDatastore } from "./grammar/clusters.ts";
import { withoutUndefinedValues } from "./old.ts";
import { storageProductOf } from "./stores.ts";

export interface ExplainedDefaults<T> {
  readonly values: T;
  /** The row that `quorate explain` prints for each default, indexed by the setting's key. */
  readonly explained: ReadonlyMap<string, ExplainedValue>;
}

/**
 * Returns the default settings of a replicated datastore. The default for `need`, the number of replicas that
 * must be available, depends on the replica count in `spec`.
 */
export function replicatedDatastoreDefaults(
  platform: string,
  name: string,
  spec: OldDatastore,
): ExplainedDefaults<EnginePolicies["store"]> {
  const { kind, hasWitnesses } = storageProductOf(platform, name);
  const { replicas, hasPlainStores } = OLD_PLATFORM_DEFAULTS[platform];
  const written = withoutUndefinedValues({
    copies: spec.replicas ?? replicas,
    witness: hasWitnesses ? spec.witnesses : undefined,
  });
  const reading = new ReadContext();
  const stores = CURRENT.find((entry) => entry.name === platform)?.storage ?? {};
  const { store } = new ConfigNode(reading, [], { [kind]: written }).read(storageTypeFor(stores));
  if (store === undefined) throw new Error(`the store ${kind} has no policies`);
  const {
    apart: _apart,
    voting: _voting,
    hasExplicitCopies: _isTold,
    policies: _policies,
    ...values
  } = store;
  const explained = byKey(
    reading.values.filter(({ path }) => path.startsWith("policies.")),
    1,
  );
  if (!hasPlainStores) return { values, explained };
  const plain = { need: 1, witnesses: 0, layout: "volumes" } as const;
  for (const [key, value] of Object.entries(plain))
    explained.set(key, {
      section: "",
      path: key,
      value: String(value),
      origin: "default",
      source: "the default of version 0.1.0",
    });
  return { values: { ...values, ...plain }, explained };
}

/**
 * Returns the default settings of a quorum group, which depend on its name, such as `etcd`. If the name is
 * invalid in the current scenario format, returns the defaults of etcd.
 */
export function quorumDefaults(name: string): ExplainedDefaults<Omit<Quorum, "name" | "members">> {
  const reading = new ReadContext();
  const { quorum = {} } = new ConfigNode(reading, [], { quorum: { [name]: "voters" } }).read(serviceType);
  if (reading.diagnostics.length > 0 && name !== "etcd") return quorumDefaults("etcd");
  const rows = reading.values.filter(({ path }) => parseKeyPath(path).length === 3);
  return { values: quorum[name].times, explained: byKey(rows, 2) };
}

/**
 * Indexes `rows` by one segment of their dotted paths. For example, with `depth` 2, the row at `a.b.c` gets
 * the key `c`.
 */
function byKey(rows: readonly ExplainedValue[], depth: number): Map<string, ExplainedValue> {
  return new Map(rows.map((row) => [parseKeyPath(row.path)[depth], row]));
}
