/** Stores of one cluster: arrays that only some of its instances are on, and what is replicated on its hosts. */
import type { Part } from "../../model/services.ts";
import type { Store } from "../../model/stores.ts";
import type { Storage } from "../schema/choices.ts";
import type { Cluster } from "../schema/clusters.ts";
import { isAmount, type Name, phraseOf } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import type { Names } from "./names.ts";
import { hostsAt, placesOf, type RuleScope } from "./rules.ts";
import { type Candidates, namesOfPhrase, withWords } from "./unknown-names.ts";

/** Whether disks are on an array outside the hosts: a domain of that name. */
export function isArray({ name, isName }: Storage, names: Names): boolean {
  return isName && names.has(name, ["domain"]);
}

/** Reports a `storage` that is neither an array nor one of the words that the cluster's platform knows. */
export function reportUnknownStorage(compilation: Compilation, cluster: Cluster, storage: Storage): void {
  const { name, path } = storage;
  const isOfCluster = storage === cluster.storage;
  const words = ["shared", "local", "empty", ...Object.keys(cluster.on.storage), "replicated"];
  // A group of instances is on a single array, and only a whole cluster on one that is reached over a network.
  const isValid = (domain: number) =>
    compilation.domains[domain].effect === "stall" && (isOfCluster || !compilation.reachedOver.has(domain));
  const arrays = () =>
    compilation.names.candidates(["domain"], {
      suits: ({ indices }) => indices.every(isValid) && (isOfCluster || indices.length === 1),
    });
  const redundant = isOfCluster ? redundantArrays(name, arrays) : undefined;
  if (redundant !== undefined) {
    const remedy = `write \`storage: shared\`, and \`needs: ${redundant}\` on each host group`;
    compilation.report(path, `"storage" takes one name; for redundant arrays, ${remedy}`);
    return;
  }
  compilation.reportUnknown(path, "storage", name, () => withWords(words, arrays()));
}

/** The reference for `1 of array` or `array-a or array-b`, if it means some of several arrays. */
function redundantArrays(written: string, arrays: () => Candidates): string | undefined {
  const phrase = phraseOf(written);
  if (phrase?.amount === undefined || !isAmount(phrase.amount) || phrase.amount === "all") return undefined;
  const candidates = arrays();
  const names = namesOfPhrase(phrase, candidates);
  if (names === undefined || !candidates.accepts(names, true)) return undefined;
  const count = names.flatMap((name) => candidates.membersOf(name)).length;
  return count < 2 || Number(phrase.amount) > count ? undefined : `${phrase.amount} of ${names.join(" + ")}`;
}

/** Each once: what the cluster names, and what its groups do; all its hosts need the cluster's own array, so that is none. */
export function storesOf({ storage, instances = {} }: Cluster, names: Names): Storage[] {
  const all = Object.values(instances).map((group) => group.storage ?? storage);
  const isStore = (one: Storage) =>
    isArray(one, names) ? one.name !== storage.name : one.store !== undefined;
  return [...new Map(all.filter(isStore).map((one) => [one.name, one])).values()];
}

/** What has the witness of a store, if that is told: the host that is named or in the domain named, or else the domain. */
export function witnessOf(compilation: Compilation, scope: RuleScope, { store }: Storage): Part | undefined {
  const { witness } = store ?? {};
  if (witness === undefined) return undefined;
  const found = hostsAt(
    compilation,
    scope,
    witness,
    (hosts, domains) => hosts === 1 || (hosts === 0 && domains === 1),
  );
  if (found === undefined) return undefined;
  const { hosts, domains } = found;
  const [host] = hosts;
  if (hosts.length > 1)
    compilation.report(
      witness.path,
      `${JSON.stringify(witness.name)} covers ${hosts.length} hosts, but the witness is a single host; name one of them, or a domain without hosts`,
    );
  else if (host === undefined && domains.length !== 1)
    compilation.report(
      witness.path,
      domains.length === 0
        ? `no host of the cluster is in ${JSON.stringify(witness.name)}`
        : `${JSON.stringify(witness.name)} refers to ${domains.length} domains; name one (${compilation.domains[domains[0]].name})`,
    );
  return host === undefined ? { kind: "domain", index: domains[0] } : { kind: "host", index: host };
}

/** `scope` is that of the cluster's rules: its hosts, and the domains they are in; `witnessAt` what `witnessOf` says. */
export function compileStore(
  compilation: Compilation,
  scope: RuleScope,
  cluster: number,
  storage: Storage,
  witnessAt: Part | undefined,
): Store {
  const { name, path, store } = storage;
  const common = { name: `${scope.cluster}/${name}`, cluster };
  if (store === undefined || isArray(storage, compilation.names))
    return { ...common, kind: "external", domain: arrayOf(compilation, { name, path }) };
  const { apart, policies: _, witness: __, isTold, ...policy } = store;
  const holders = scope.hosts.filter((host) => witnessAt?.kind !== "host" || host !== witnessAt.index);
  const { placeOfHost, places } = placesOf(compilation, holders, apart, path);
  const { replicas, witnesses, need } = policy;
  // All pieces of a volume are at places of their own, beside the one that has the witness if that is told.
  const pieces = replicas + (witnessAt === undefined ? witnesses : 0);
  // By default there are more copies than some clusters have hosts: Ceph and Longhorn then go on with fewer.
  if ((isTold || witnesses > 0) && places > 0 && pieces > places) {
    const what =
      pieces === replicas ? "" : witnesses === 1 ? " and a witness" : ` and ${witnesses} witnesses`;
    const remedy =
      pieces === replicas || replicas > places
        ? ""
        : "; if the witness is external, specify its location, as in witness: small-site";
    compilation.report(
      path,
      `${replicas} replicas${what} need ${pieces} separate failure domains, but the cluster has only ${places}${remedy}`,
    );
  } else if (places > 0 && need > places + (witnessAt === undefined ? 0 : 1))
    compilation.report(
      path,
      `${need} replicas or witnesses must be reachable, but the number of failure domains is only ${places}; specify copies: ${places} or fewer`,
    );
  return { ...common, kind: "replicated", placeOfHost, places, ...policy, ...(witnessAt && { witnessAt }) };
}

function arrayOf(compilation: Compilation, array: Name): number {
  const found = compilation.names.find(array, ["domain"], "array")?.indices ?? [];
  if (found.length > 1)
    compilation.report(
      array.path,
      `${JSON.stringify(array.name)} refers to ${found.length} arrays; name one (${compilation.domains[found[0]].name})`,
    );
  return found[0] ?? 0;
}
