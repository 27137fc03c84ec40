/** Runs the checks for scenario settings that are valid but probably not intended. */

import { mean } from "../kernel/distributions.ts";
import type { Model } from "../model/model.ts";
import type { ResolvedScenario, Scenario } from "../scenario/index.ts";
import { scenarioOutageLogNotes } from "../scenario/load/outage-record.ts";
import { valueAt } from "../scenario/paths.ts";
import { managementPlaneDefaults } from "../scenario/schema/management.ts";
import {
  firstPathUsingSoftwareDataSet,
  withSoftwareFailureModes,
} from "../scenario/schema/platform-software.ts";
import { ambiguousNeedWarnings } from "./ambiguous-needs.ts";
import { blockedRolloutFindings } from "./blocked-rollouts.ts";
import { caveatFindings } from "./caveats.ts";
import { distantDiskWarnings } from "./distant-disks.ts";
import {
  noFailoverDomainWarnings,
  noFailoverMemoryWarnings,
  selfHostedManagementWarnings,
} from "./failover.ts";
import { guessedFailureScopeWarnings, unstatedFailoverNeedWarnings } from "./failover-managers.ts";
import { guessedQuorumKindWarnings } from "./guessed-quorums.ts";
import {
  frequentRolloutWarnings,
  longRepairWarnings,
  noFailureDomainWarnings,
  noServiceWarnings,
} from "./implausible.ts";
import { unknownGapWarnings } from "./import-gaps.ts";
import { ineffectiveFaultWarnings } from "./ineffective-faults.ts";
import { replicaColocationRiskWarnings } from "./kubernetes/converging-replicas.ts";
import { clustersWithWorkloads } from "./kubernetes/pod-clusters.ts";
import { staleLabelWarnings } from "./kubernetes/stale-labels.ts";
import { daemonSetViaServiceWarnings, startCycleWarnings } from "./kubernetes/start-cycles.ts";
import {
  blockingDisruptionBudgetWarnings,
  noFreeTopologyDomainWarnings,
  podStuckOnFailedNodeWarnings,
} from "./kubernetes/stuck-pods.ts";
import { suppressedFailureModeWarnings } from "./late-failures.ts";
import { locatedWarnings, type ScenarioWarning } from "./located.ts";
import { failoverOverloadWarnings } from "./overload/overload.ts";
import {
  controlPlaneHostWarnings,
  ineffectiveSpareWarnings,
  overcommittedMemoryWarnings,
  unplacedGroupWarnings,
} from "./placement.ts";
import { platformShortfallWarnings } from "./platform-needs.ts";
import { impossiblePreferenceWarnings } from "./preferences.ts";
import { unstretchedReplicaWarnings } from "./stretched-storage.ts";
import { twoMemberQuorumWarnings } from "./two-member-quorums.ts";
import { twoSiteOmissionWarnings } from "./two-sites.ts";
import { undrainedRestartWarnings } from "./undrained-restarts.ts";
import { unpairedDependencyWarnings } from "./unpaired.ts";
import { missingAntiAffinityWarnings } from "./unruled-vms.ts";
import { unusedDomainWarnings } from "./unused-domains.ts";
import { mistypedVariantPathWarnings } from "./variant-paths.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * Returns the warnings about a scenario in file order, with those from an included file last. `model` is the
 * compiled scenario. To skip the slow checks, pass the `structural` findings of another model with the same
 * `modelStructureKey`.
 */
export function scenarioWarnings(
  resolved: ResolvedScenario,
  model: Model,
  structural = structuralFindings(resolved.scenario, model),
): readonly ScenarioWarning[] {
  return locatedWarnings(resolved, findingsIn(resolved, model, structural));
}

/**
 * The findings of the checks that place instances or run a simulation. These checks are the slowest and do
 * not depend on failure rates, so their findings can be reused for models with the same structure.
 */
export interface StructuralFindings {
  readonly capacity: readonly ScenarioFinding[];
  readonly pods: readonly ScenarioFinding[];
}

/** Runs the slow checks, which place instances or simulate failures and do not depend on failure rates. */
export function structuralFindings(scenario: Scenario, model: Model): StructuralFindings {
  const shortages = [
    ...unplacedGroupWarnings(scenario, model),
    ...overcommittedMemoryWarnings(scenario, model),
    ...noFailoverMemoryWarnings(scenario, model),
  ];
  return {
    capacity: [
      ...controlPlaneHostWarnings(scenario, model),
      ...shortages,
      ...failoverOverloadWarnings(model, shortages),
      ...blockedRolloutFindings(model),
    ],
    pods: clustersWithWorkloads(scenario, model).flatMap((pods) => [
      ...replicaColocationRiskWarnings(model, pods),
      ...staleLabelWarnings(scenario, model, pods),
      ...blockingDisruptionBudgetWarnings(model, pods),
      ...noFreeTopologyDomainWarnings(model, pods),
      ...daemonSetViaServiceWarnings(model, pods),
      ...startCycleWarnings(model, pods),
      ...podStuckOnFailedNodeWarnings(model, pods),
    ]),
  };
}

function findingsIn(
  resolved: ResolvedScenario,
  model: Model,
  structural: StructuralFindings,
): ScenarioFinding[] {
  return [
    ...mistypedVariantPathWarnings(resolved),
    ...caveatFindings(resolved, model),
    ...structural.capacity,
    ...platformShortfallWarnings(resolved, model),
    ...noFailoverDomainWarnings(resolved.scenario, model),
    ...impossiblePreferenceWarnings(resolved.scenario, model),
    ...missingAntiAffinityWarnings(resolved.scenario, model),
    ...selfHostedManagementWarnings(model),
    ...longRepairWarnings(resolved.scenario),
    ...frequentRolloutWarnings(resolved.scenario),
    ...noServiceWarnings(resolved),
    ...noFailureDomainWarnings(model),
    ...ineffectiveSpareWarnings(resolved, model),
    ...twoMemberQuorumWarnings(resolved.scenario, model),
    ...guessedQuorumKindWarnings(resolved, model),
    ...unstatedFailoverNeedWarnings(model),
    ...guessedFailureScopeWarnings(resolved, model),
    ...unusedDomainWarnings(resolved, model),
    ...ineffectiveFaultWarnings(resolved, model),
    ...suppressedFailureModeWarnings(resolved.scenario, model),
    ...undrainedRestartWarnings(model),
    ...unpairedDependencyWarnings(resolved.scenario),
    ...unknownGapWarnings(resolved),
    ...ambiguousNeedWarnings(resolved),
    ...unstretchedReplicaWarnings(resolved, model),
    ...twoSiteOmissionWarnings(resolved, model),
    ...distantDiskWarnings(resolved, model),
    ...structural.pods,
    ...logWithRandomFailures(resolved, model),
    ...impliedPlatformSoftware(resolved),
    ...resolved.notes.map(({ message, path, atKey }) => note(message, path, atKey)),
    ...resolved.records.flatMap((log) =>
      scenarioOutageLogNotes(log).map((text) => note(text, log.spec.path)),
    ),
  ];
}

function note(text: string, path: ScenarioFinding["path"], atKey?: boolean): ScenarioFinding {
  return { code: "note", parts: [], figures: { text }, path, atKey };
}

/** Warns if a scenario replays logged outages in addition to random failures. */
function logWithRandomFailures({ records }: ResolvedScenario, { processes }: Model): ScenarioFinding[] {
  if (records.length === 0 || processes.every(({ lifetime }) => mean(lifetime) === Infinity)) return [];
  return [{ code: "log-with-random-failures", parts: [], path: ["script"] }];
}

function impliedPlatformSoftware({ written }: ResolvedScenario): ScenarioFinding[] {
  const path = firstPathUsingSoftwareDataSet(written);
  if (path === undefined || written.platformSoftware !== undefined) return [];
  const { services, domains } = withSoftwareFailureModes(managementPlaneDefaults(written), written);
  const planes = Object.keys(services ?? {}).filter((name) => valueAt(services, [name, "failures"]));
  const parts = [...planes, ...Object.keys(domains ?? {})];
  return parts.length === 0 ? [] : [{ code: "implied-platform-software", parts, path }];
}
