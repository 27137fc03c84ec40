/** The current defaults of stores and quorums, for what a file of 0.1.0 leaves out. */

import { PLATFORMS as CURRENT } from "../../catalog/platforms/index.ts";
import type { EnginePolicies } from "../../catalog/platforms/platform.ts";
import type { Quorum } from "../../model/quorums.ts";
import { parsePath } from "../../scenario/paths.ts";
import { storageOn } from "../../scenario/schema/choices.ts";
import { type ExplainedValue, Given, Reading } from "../../scenario/schema/given.ts";
import { service } from "../../scenario/schema/services.ts";
import { PLATFORMS } from "./defaults.ts";
import type { OldStore } from "./grammar/clusters.ts";
import { compact } from "./old.ts";
import { storeKindOf } from "./stores.ts";

export interface Defaults<T> {
  readonly values: T;
  /** By key: what `explain` says of the default. */
  readonly explained: ReadonlyMap<string, ExplainedValue>;
}

/** Of a store on the hosts. How many pieces must be reachable depends on the pieces that `given` asks for. */
export function storeDefaults(
  platform: string,
  name: string,
  given: OldStore,
): Defaults<EnginePolicies["store"]> {
  const { kind, hasWitnesses } = storeKindOf(platform, name);
  const { replicas, hasPlainStores } = PLATFORMS[platform];
  const written = compact({
    copies: given.replicas ?? replicas,
    witness: hasWitnesses ? given.witnesses : undefined,
  });
  const reading = new Reading();
  const stores = CURRENT.find((one) => one.name === platform)?.storage ?? {};
  const { store } = new Given(reading, [], { [kind]: written }).read(storageOn(stores));
  if (store === undefined) throw new Error(`the store ${kind} has no policies`);
  const { apart: _apart, witness: _witness, isTold: _isTold, policies: _policies, ...values } = store;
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

/** The name of a quorum decides its defaults, as in a current file. One that is now an error gets those of etcd. */
export function quorumDefaults(name: string): Defaults<Omit<Quorum, "name" | "members">> {
  const reading = new Reading();
  const { quorum = {} } = new Given(reading, [], { quorum: { [name]: "voters" } }).read(service);
  if (reading.findings.length > 0 && name !== "etcd") return quorumDefaults("etcd");
  const rows = reading.values.filter(({ path }) => parsePath(path).length === 3);
  return { values: quorum[name].times, explained: byKey(rows, 2) };
}

/** By the key at this depth of their paths. */
function byKey(rows: readonly ExplainedValue[], depth: number): Map<string, ExplainedValue> {
  return new Map(rows.map((row) => [parsePath(row.path)[depth], row]));
}
