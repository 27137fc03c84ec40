/**
 * Compiles the keys `recovery` and `runStrategy` of an instance group, which say who starts its instances.
 */
import type { Distribution } from "../../kernel/distributions.ts";
import type { GroupRecoverySettings, InstanceGroup } from "../../model/instances.ts";
import type { SelectedChoice } from "../schema/choices.ts";
import { mergedRecoveryPolicy } from "../schema/cluster-policies.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import type { InstanceGroupSpec } from "../schema/instances.ts";

/**
 * Returns whether the group's KubeVirt run strategy, such as Manual, leaves every start of a VM to a person.
 */
export function isStartedByHand({ runStrategy }: InstanceGroupSpec): boolean {
  return runStrategy === "Manual" || runStrategy === "Once";
}

export function restartSettingsOf(
  cluster: ClusterSpec,
  spec: InstanceGroupSpec,
): Pick<InstanceGroup, "recovery" | "staysOffAfterShutdown"> {
  const own = spec.recovery && recoveryOf(cluster, spec.recovery);
  const by = own?.by ?? (cluster.policies.recovery.by === "nobody" ? "nobody" : "operator");
  const recovery = isStartedByHand(spec) ? { ...own, by, restartOnReturn: false } : own;
  const staysOff =
    spec.runStrategy === undefined
      ? spec.recovery !== undefined && !mergedRecoveryPolicy(spec.recovery.policies({})).restartsShutDown
      : spec.runStrategy !== "Always";
  return { ...(recovery && { recovery }), ...(staysOff && { staysOffAfterShutdown: true }) };
}

/**
 * Returns the recovery policy of an instance group: the platform's policy, overridden by the group's own key
 * `recovery`.
 */
function recoveryOf({ on }: ClusterSpec, { policies, values }: SelectedChoice): GroupRecoverySettings {
  const { by, restartOnReturn } = mergedRecoveryPolicy(on.policies, policies({}));
  return {
    by,
    restartOnReturn,
    ...(values.takes !== undefined && { operator: values.takes as Distribution }),
  };
}
