/** What the engine goes by in one cluster: the platform's facts, what was chosen and tuned of them, and what its keys say. */
import { type Facts, lay } from "../../catalog/fact.ts";
import type { EnginePolicies, Platform, Policies } from "../../catalog/platforms/platform.ts";
import { mapValues } from "../paths.ts";
import type { Cluster } from "./clusters.ts";
import { Given, Reading } from "./given.ts";
import { POLICY_TYPES, withSource } from "./policies.ts";

export type ClusterPolicies = Omit<EnginePolicies, "store">;

/** Slower than 10 Gb/s, bytes/s. */
const SLOW = 1.25e9;

/** `given` is the cluster. */
export function clusterPolicies(
  given: Given,
  on: Platform,
  keys: Omit<Cluster, "on" | "policies" | "isSelfManaged">,
): ClusterPolicies {
  const { platform, recovery, rebalancing, storage, hosts, spare, migration, diskTimeout, proactive } = keys;
  const isSlow = Object.values(hosts).some(({ network }) => network < SLOW);
  const facts = laid(
    on.policies,
    isSlow ? on.onSlowNetwork : undefined,
    platform.policies(platform.values),
    rebalancing.policies(platform.values),
    recovery.policies(platform.values, storage.store?.policies),
    withSource(
      {
        admission: admissionOf(spare),
        proactive: { mode: proactive === "none" ? "off" : proactive },
        ...(migration === "none" && { migration: { enabled: false } }),
        ...(diskTimeout !== undefined && {
          recovery: { diskTimeout: diskTimeout === Number.POSITIVE_INFINITY ? "never" : `${diskTimeout}s` },
        }),
      },
      { source: "" },
    ),
  );
  // Where each is from is told below `policies`, which nobody can write.
  const policies = given.as(undefined).with({ policies: facts }, "platform default").at("policies");
  const { store: _, ...types } = POLICY_TYPES;
  return mapValues(types, (type, name) =>
    policies.at(name).read<unknown>(type),
  ) as unknown as ClusterPolicies;
}

/** Recovery by some policies, of which nothing is told. */
export function recoveryBy(...some: readonly (Policies | undefined)[]): EnginePolicies["recovery"] {
  return new Given(new Reading(), [], undefined, laid(...some)).at("recovery").read(POLICY_TYPES.recovery);
}

/** Each over those before. */
function laid(...some: readonly (Policies | Facts | undefined)[]): Facts {
  return some.reduce((under: Facts, over) => lay(under, (over ?? {}) as Facts), {});
}

/** Room that is kept free for lost hosts. */
function admissionOf(spare: Cluster["spare"]): object {
  if (typeof spare === "number") return { policy: spare === 0 ? "none" : "percentage", hosts: spare };
  const { dedicated, slots } = spare;
  return dedicated === undefined
    ? { policy: "slots", hosts: slots ?? 1 }
    : { policy: "dedicated", hosts: dedicated };
}
