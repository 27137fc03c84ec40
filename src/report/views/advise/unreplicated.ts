/** Explains why advice adds no replica to a workload. */
import type { Advice, ReplicaObstacle, UnreplicatedWorkload } from "../../../analysis/advise/advice.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import {
  type Blocks,
  quietLine,
  section,
  type TextLine,
  text,
  warningToneLine,
} from "../../document/document.ts";
import { allAdvisedChanges, flooredYearlyDowntimeText } from "./phrases.ts";

const REASONS: Readonly<Record<ReplicaObstacle, string>> = {
  store: "it seems to contain a database, cache or broker",
  singleton: "it seems to be a scheduler that must run only once",
  "stateful-set": "it is a StatefulSet",
  volume: "it has a persistent volume or a host path",
  strategy: "its update strategy stops the old pods first",
  "no-service": "it has one replica, and no Service sends it requests",
  addressed:
    "it uses UDP, a host port, the host's network or a local traffic policy, so its clients may need that one pod",
  declared: 'the scenario says "replicable: false"',
  "old-estate": "the estate does not say what it runs",
};

/** The catalog entries that releases before 0.5.0 proposed without checking what a workload runs. */
const UNCHECKED_ENTRIES = ["pod-replicas", "rolling-update", "tolerations", "pod-spread"];

/**
 * Returns a warning if the advice or its import comes from a release that did not yet check whether workloads
 * can be replicated.
 */
export function outdatedAdviceWarning(advice: Advice): TextLine | false {
  if (advice.unreplicated === undefined)
    return (
      allAdvisedChanges(advice).some(({ entry }) => UNCHECKED_ENTRIES.includes(entry)) &&
      warningToneLine(
        "This advice predates 0.5.0, and its commands can damage the data of stateful workloads. Import again, and repeat the search.",
      )
    );
  const unknown = advice.unreplicated.filter(({ reason }) => reason === "old-estate");
  return (
    unknown.length > 0 &&
    warningToneLine(
      `The estate predates 0.5.0, so no replica or restart is advised for ${namesOf(unknown)}. Run quorate import again.`,
    )
  );
}

export function unreplicatedWorkloadsSection({ unreplicated = [] }: Advice): Blocks {
  const note =
    'These downtimes are without the plan, and they overlap. The key "replicable" of a workload overrides the evidence.';
  return section(
    { id: "unreplicated", title: "Workloads that get no further replica" },
    unreplicated.length > 0 && text(...unreplicated.map(sentencesFor), quietLine(note)),
  );
}

/** Describes the most harmful workload that needs replication, and only names the other such workloads. */
export function briefUnreplicatedWorkloads({ unreplicated = [] }: Advice): string | undefined {
  const [first, ...others] = unreplicated.filter(needsReplication);
  if (first === undefined) return undefined;
  const rest =
    others.length === 0
      ? ""
      : ` ${namesOf(others)} also ${others.length > 1 ? "need" : "needs"} replication.`;
  return `${sentencesFor(first)}${rest}`;
}

/**
 * Returns whether a workload should be reported as needing replication. A data store counts even if no
 * service is known to need it, because an inventory export may not show which services call it.
 */
function needsReplication({ redundant, reason, affects }: UnreplicatedWorkload): boolean {
  return (
    !redundant &&
    reason !== "old-estate" &&
    reason !== "addressed" &&
    (affects.length > 0 || reason === "store")
  );
}

function namesOf(workloads: readonly UnreplicatedWorkload[]): string {
  return formatAbridgedNameList(
    workloads.map(({ workload }) => workload),
    2,
    " and ",
  );
}

function sentencesFor(entry: UnreplicatedWorkload): string {
  const { workload, reason, affects, downtime_s_per_year: downtime } = entry;
  const need = needsReplication(entry)
    ? `needs replication${reason === "singleton" ? " with leader election" : ""}, not just another pod`
    : "gets no further replica";
  const verdict = `${workload} ${need}, because ${REASONS[reason]}.`;
  if (downtime === null) return verdict;
  if (affects.length === 0)
    return `${verdict} It is down for ${flooredYearlyDowntimeText(downtime)} a year, but none of the services above is known to fail with it.`;
  return `${verdict} It causes ${flooredYearlyDowntimeText(downtime)} of downtime a year for ${affects.length > 1 ? "each of " : ""}${formatAbridgedNameList(affects, 2, " and ")}.`;
}
