/** The schema of `policies`: the engine parameters that a scenario may set. The others are private. */

import type { DefaultTree } from "../../catalog/sourced-default.ts";
import { asMap, mapValues, valueAt } from "../paths.ts";
import { map } from "./maps.ts";
import { POLICY_SETTINGS, policyDefaultsWithSource } from "./policies.ts";
import { formatValueForDisplay, optional, type SchemaType, type Settings } from "./type.ts";

type PolicyName = keyof typeof POLICY_SETTINGS;
type SettableKeys = { readonly [P in PolicyName]: readonly (keyof (typeof POLICY_SETTINGS)[P])[] };

export const SETTABLE_POLICIES: SettableKeys = {
  recovery: [
    "detection",
    "by",
    "deadAfter",
    "primaryLostAfter",
    "managementGrace",
    "managementBackAfter",
    "whenSilent",
    "fencing",
    "selfFenceAfter",
    "minHealthy",
    "preparation",
    "isolationResponse",
    "isolatedAfter",
    "primaryIsolatedAfter",
    "isolationDelay",
    "shutDown",
    "concurrencyPerHost",
    "concurrencyPerLostHost",
    "handling",
    "attempts",
    "operator",
    "whenNoRoom",
    "respectSeparation",
    "needsManagement",
    "restartOnReturn",
    "storageLoss",
    "storageLossAfter",
    "returnsHome",
  ],
  admission: ["slotCpu", "slotMemory"],
  placement: ["strategy"],
  migration: [
    "perHost",
    "outboundPerHost",
    "perNetwork",
    "perCluster",
    "streamBandwidth",
    "downtimeTarget",
    "switchoverLimit",
    "overhead",
    "whenNotConverging",
    "timeoutPerByte",
    "timeoutLeastMemory",
    "timeoutAction",
  ],
  rebalancing: [
    "strategy",
    "threshold",
    "deviation",
    "above",
    "below",
    "repairsRules",
    "interval",
    "stability",
    "migrationCpu",
    "movesPerRun",
  ],
  maintenance: ["work", "whenBlocked", "retryAfter", "retries", "pauseWhenDegraded"],
  proactive: ["delay"],
  store: [
    "need",
    "layout",
    "witnesses",
    "rebuildAfter",
    "rebuildAfterDiskLoss",
    "rebuildsPerHost",
    "resync",
    "maintenance",
  ],
};

type StatedPolicy = Readonly<Record<string, unknown>>;

function statedPolicyType(policy: PolicyName): SchemaType<StatedPolicy> {
  const all = POLICY_SETTINGS[policy] as Settings;
  return map(
    Object.fromEntries(
      SETTABLE_POLICIES[policy].map((key) => [key, optional(all[key].type, all[key].meaning)]),
    ),
  );
}

const { store: _, ...ofCluster } = SETTABLE_POLICIES;

export const clusterPoliciesType: SchemaType<Readonly<Record<string, StatedPolicy | undefined>>> = map(
  mapValues(ofCluster, (_, name) => optional(statedPolicyType(name as PolicyName), `parameters of ${name}`)),
);

export const datastorePoliciesType: SchemaType<StatedPolicy> = statedPolicyType("store");

/** Returns the valid `written` policies as the topmost layer of defaults. `explain` lists them only once. */
export function statedPolicyLayer(written: unknown, unstated: DefaultTree = {}): DefaultTree {
  const policies = mapValues(asMap(written), asMap);
  // A stated fencing time is the whole time, including that of asking peers.
  if (changesRecoveryTime(written, unstated, "fencing"))
    policies.recovery = { ...policies.recovery, fencingPerPeerBatch: "0s" };
  return policyDefaultsWithSource(policies, { source: "" });
}

/**
 * Returns whether the `written` policies state a time other than its default in `unstated`. Such a time
 * counts as measured, whereas a default that is written out must change nothing.
 */
export function changesRecoveryTime(
  written: unknown,
  unstated: DefaultTree,
  key: "fencing" | "operator",
): boolean {
  const stated = valueAt(written, ["recovery", key]);
  const usual = valueAt(unstated, ["recovery", key, "value"]);
  return (
    stated !== undefined &&
    (usual === undefined || formatValueForDisplay(stated) !== formatValueForDisplay(usual))
  );
}
