/**
 * The schema of planned changes: rollouts over hosts, instances, domains or services, and the bad changes
 * that they can deliver.
 */

import { DEPLOYMENT_ROLLBACK_TIME } from "../../catalog/field-data/software-default.ts";
import { type DefaultTree, sourced } from "../../catalog/sourced-default.ts";
import { asMap, isMap, type RawMap, valueAt } from "../paths.ts";
import { withFailureDataSetSyntax } from "./field-data.ts";
import { weeklyHoursType } from "./hours.ts";
import { map, mapOfNamedEntries } from "./maps.ts";
import { duration, meanIntervalOrNeverType, percentage } from "./quantities.ts";
import { componentReferenceListType, nameAtPathType } from "./reference.ts";
import { durationDistribution } from "./time.ts";
import { count, optional, required, type SchemaValueOf, setting, word } from "./type.ts";

const badChangeKeys = map({
  chance: setting(percentage, "change failure rate: probability that a rollout is bad"),
  dormant: optional(
    durationDistribution,
    "time until the defect is triggered on all targets that have it, drawn per rollout",
  ),
  after: setting(
    durationDistribution,
    "delay from receiving a bad change to failing, drawn per target",
    sourced("0s", "the failure is immediate"),
  ),
  noticed: setting(
    durationDistribution,
    "time to detect a bad change and stop the rollout (MTTD)",
    sourced("0s", "detection is immediate"),
  ),
  repair: optional(
    durationDistribution,
    "rollback time once responders start work; for hosts, the repair time of each",
  ),
  by: optional(nameAtPathType, "team that rolls back, or `nobody`; by default the first team"),
  mode: optional(
    nameAtPathType,
    "failure mode of the hosts that the defect starts, instead of `repair` and `by`",
  ),
});

/**
 * The schema type of a bad change, which is a rollout that delivers a defect. An explicit `after` is the
 * whole delay until the failure, so it replaces the `dormant` time from field data.
 */
const badChange: typeof badChangeKeys = {
  ...badChangeKeys,
  read: (node) => {
    const { written, defaults } = node;
    const { repair, mode, by } = asMap(written);
    if (mode !== undefined && (repair ?? by) !== undefined)
      node.report(
        'the failure mode has its own team and repair time; remove "repair" and "by"',
        ["mode"],
        true,
      );
    if (defaults === undefined) {
      if (isMap(written) && (repair ?? mode) === undefined)
        node.report(`"repair" is missing (${badChangeKeys.settings?.repair.meaning})`, ["repair"]);
      return badChangeKeys.read(node);
    }
    const { dormant, ...others } = defaults as DefaultTree;
    const own = {
      ...others,
      // `explain` omits this `after`, because writing it out would remove the dormant time.
      ...(dormant &&
        asMap(written).after === undefined && { dormant, after: others.after ?? sourced("0s", "") }),
      ...(updatesDeployments(node.root, valueAt(node.root, [...node.path.slice(0, 2), "to"])) && {
        repair: DEPLOYMENT_ROLLBACK_TIME,
      }),
    };
    return badChangeKeys.read(node.withDefaults(own, "field data"));
  },
};

/**
 * Returns whether every entry of `targets` is the name or a tag of a Deployment in the unvalidated
 * `scenario`.
 */
function updatesDeployments(scenario: RawMap, targets: unknown): boolean {
  const names: unknown[] = Object.entries(asMap(scenario.clusters)).flatMap(([cluster, written]) => {
    const { platform, instances } = asMap(written);
    if (platform !== "kubernetes" && asMap(platform).kubernetes === undefined) return [];
    return Object.entries(asMap(instances))
      .filter(([, workload]) => (asMap(workload).kind ?? "Deployment") === "Deployment")
      .flatMap(([name, workload]) => [name, asMap(workload).tags ?? []].flat())
      .flatMap((name) => [name, `${cluster}/${name}`]);
  });
  return [targets]
    .flat()
    .every((target) => names.includes(target) || names.includes(String(target).replace(/-\d+$/, "")));
}

export const recurringChangeType = map({
  to: required(
    componentReferenceListType,
    "target clusters, hosts, instances, domains or services; a list defines rollout stages, each of which can be a wave of several clusters",
  ),
  every: required(meanIntervalOrNeverType, "interval between rollouts; `never` turns the change off"),
  first: optional(
    duration,
    "start of the first rollout after time 0; by default the schedule has a random offset",
  ),
  hours: optional(weeklyHoursType, "maintenance window in which work can start"),
  atOnce: setting(
    count(),
    "number of targets changed concurrently (maxUnavailable); for hosts, in each cluster",
    sourced(1, "one target at a time"),
  ),
  pause: optional(duration, "bake time between stages"),
  takes: optional(
    durationDistribution,
    "downtime per target, excluding a host's drain and an instance's startup",
  ),
  blocked: optional(word("wait", "power-off"), "action if an instance blocks a drain: `wait` or `power-off`"),
  failures: optional(
    withFailureDataSetSyntax(mapOfNamedEntries(badChange, "failure modes"), "change"),
    "bad changes, which can fail every target that they reach",
  ),
});

export type ChangeSpec = SchemaValueOf<typeof recurringChangeType>;
