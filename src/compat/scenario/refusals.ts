/**
 * Finds the 0.1.0 settings that are unsupported only in combination with other settings. A setting that is
 * unsupported on its own is rejected by the grammar instead.
 */
import type { Diagnostic } from "../../scenario/schema/config-node.ts";
import { HOUR } from "../../text/units.ts";
import { coresOf } from "./apply/policies.ts";
import { removedSettingError } from "./grammar/rules.ts";
import type { OldScenario } from "./grammar/scenario.ts";

/**
 * Returns an error for each 0.1.0 setting that is unsupported in combination with another: a CPU limit below
 * the vCPU count, or operator errors together with scripted maintenance.
 */
export function unsupportedCombinationErrors({
  clusters,
  script = [],
  randomFaults = true,
}: OldScenario): Diagnostic[] {
  const maintained = new Set(
    script.flatMap(({ maintain = [] }) => maintain.map((name) => name.split("/")[0])),
  );
  return Object.entries(clusters).flatMap(([name, cluster]) => {
    const refusals = Object.entries(cluster.instances ?? {})
      .filter(([, { limit, cpu = Infinity }]) => limit !== undefined && coresOf(limit.cpu, cluster) < cpu)
      .map(([group]) =>
        removedSettingError(
          ["clusters", name, "instances", group, "limit"],
          'instances can always use all of their vCPUs; remove it, and lower "cpu" or "demand" instead',
        ),
      );
    if (randomFaults && maintained.has(name) && (cluster.maintenance?.mistake?.probability ?? 0) > 0)
      refusals.push(
        removedSettingError(
          ["clusters", name, "maintenance", "mistake"],
          'operator errors occur in recurring maintenance, but not in "maintain" events of a script; remove either this setting or those events',
        ),
      );
    return refusals;
  });
}

/**
 * Returns a warning if the 0.1.0 key `demandStep`, the interval between changes of CPU demand, is above one
 * hour. A longer interval is ignored, because in 0.1.0 it only traded accuracy for speed.
 */
export function ignoredDemandStepWarnings({ demandStep = HOUR }: OldScenario): Diagnostic[] {
  const message = "demand now changes hourly, so this longer step is ignored; remove it";
  return demandStep > HOUR ? [{ path: ["demandStep"], message, atKey: true }] : [];
}
