/**
 * Derives a cluster's engine policies from the platform's defaults and options, the selected recovery,
 * rebalancing and storage, and the cluster's other scenario keys.
 */

import type { EnginePolicies, Platform, PolicyDefaults } from "../../catalog/platforms/platform.ts";
import { type DefaultTree, mergeDefaults } from "../../catalog/sourced-default.ts";
import { mapValues } from "../paths.ts";
import type { SelectedChoice } from "./choices.ts";
import { ConfigNode, ReadContext } from "./config-node.ts";
import { recoveryPoliciesFromReset } from "./people.ts";
import { POLICY_TYPES, policyDefaultsWithSource } from "./policies.ts";
import type { NameAtPath } from "./reference.ts";
import { changesRecoveryTime, statedPolicyLayer } from "./stated-policies.ts";
import type { StorageSpec } from "./storage.ts";

export type ClusterPolicies = Omit<EnginePolicies, "store">;

/**
 * The scenario values that determine how a cluster behaves, such as how it restarts and migrates instances.
 */
interface PolicySettings {
  readonly platform: SelectedChoice;
  readonly recovery: SelectedChoice;
  readonly rebalancing: SelectedChoice;
  readonly storage: StorageSpec;
  /** The host groups by name, each with its migration bandwidth in bytes per second. */
  readonly hosts: Readonly<Record<string, { readonly network: number }>>;
  readonly spare: number | { readonly dedicated?: number | readonly NameAtPath[]; readonly slots?: number };
  readonly migration?: "none";
  readonly networkGap?: object;
  readonly proactive: string;
  readonly policies?: { readonly migration?: object };
}

/** The bandwidth below which a migration network counts as slow: 10 Gb/s, in bytes per second. */
const SLOW_NETWORK_LIMIT = 1.25e9;

/**
 * Returns the policies, such as recovery and migration, that the simulation applies to a cluster. `node` is
 * the cluster's entry in the scenario, `keys` holds that entry's parsed values, and `on` is the platform that
 * supplies defaults.
 */
export function clusterPolicies(
  node: ConfigNode,
  on: Platform,
  keys: PolicySettings,
): { policies: ClusterPolicies; isOperatorTimeStated: boolean } {
  const { platform, recovery, rebalancing, storage, hosts, spare, migration, proactive } = keys;
  const diskTimeout = node.at("diskTimeout").value;
  const isSlow = Object.values(hosts).some(({ network }) => network < SLOW_NETWORK_LIMIT);
  const unstated = mergeLayers(
    on.policies,
    isSlow ? on.onSlowNetwork : undefined,
    platform.policies(platform.values),
    rebalancing.policies(platform.values),
    recovery.policies({ ...platform.values, rebalancing: rebalancing.name }, storage.store?.policies),
    policyDefaultsWithSource(
      {
        admission: admissionOf(spare),
        proactive: { mode: proactive === "none" ? "off" : proactive },
        ...(migration === "none" && { migration: { enabled: false } }),
        ...(diskTimeout !== undefined && { recovery: { diskTimeout } }),
      },
      { source: "" },
    ),
    policyDefaultsWithSource({ recovery: recoveryPoliciesFromReset(node.at("reset")) }, { source: "" }),
    keys.networkGap &&
      policyDefaultsWithSource({ migration: { networkGap: node.at("networkGap").written } }, { source: "" }),
  );
  const defaults = mergeLayers(unstated, statedPolicyLayer(node.at("policies").written, unstated));
  const policies = node
    .withValue(undefined)
    .withDefaults({ policies: defaults }, "platform default")
    .at("policies");
  const { store: _, ...types } = POLICY_TYPES;
  const effective = mapValues(types, (type, name) =>
    policies.at(name).read<unknown>(type),
  ) as unknown as ClusterPolicies;
  const { enabled, whenNotConverging, timeoutPerByte } = effective.migration;
  if (enabled && whenNotConverging === "go-on" && timeoutPerByte === Infinity && keys.policies?.migration)
    node.report('with "go-on", a migration that does not converge never ends; specify "timeoutPerByte"', [
      "policies",
      "migration",
      "whenNotConverging",
    ]);
  const isOperatorTimeStated = changesRecoveryTime(node.at("policies").written, unstated, "operator");
  return { policies: effective, isOperatorTimeStated };
}

/**
 * Merges `layers` of policy settings, later ones overriding earlier ones, and returns the recovery policy. It
 * does not record where each value came from.
 */
export function mergedRecoveryPolicy(
  ...layers: readonly (PolicyDefaults | undefined)[]
): EnginePolicies["recovery"] {
  return new ConfigNode(new ReadContext(), [], undefined, mergeLayers(...layers))
    .at("recovery")
    .read(POLICY_TYPES.recovery);
}

/** Merges `layers` of policies, with later layers overriding earlier ones. */
function mergeLayers(...layers: readonly (PolicyDefaults | DefaultTree | undefined)[]): DefaultTree {
  return layers.reduce(
    (base: DefaultTree, overlay) => mergeDefaults(base, (overlay ?? {}) as DefaultTree),
    {},
  );
}

/** Returns the admission control policy for a cluster's `spare` setting. */
function admissionOf(spare: PolicySettings["spare"]): object {
  if (typeof spare === "number") return { policy: spare === 0 ? "none" : "percentage", hosts: spare };
  const { dedicated, slots } = spare;
  return dedicated === undefined
    ? { policy: "slots", hosts: slots ?? 1 }
    : { policy: "dedicated", hosts: typeof dedicated === "number" ? dedicated : dedicated.length };
}
