/** Words why placement rules and HA did not prevent or end the outages of an incident. */
import type { IncidentExplanation, NoRestartReason } from "../../analysis/replay/explanations.ts";
import type { ReplayedIncident } from "../../runner/replay/replay.ts";
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { formatSimTimeToMinute } from "../../text/format/day-time.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";

const RULES_MAX = 2;

const REASONS: Record<NoRestartReason, string> = {
  "local-disks": "local disks cannot move",
  "manual-recovery": "the `recovery` setting leaves restarts to responders",
  "no-recovery": "the `recovery` setting waits for the host",
  "no-disks": "the disks were unavailable",
  "no-host": "no suitable host was left",
  "isolation-response":
    "the isolation response leaves VMs powered on, so they keep their disks; see `recovery: {ha: {isolation: power-off}}`",
  "storage-response": "HA does not react to a loss of storage",
  "no-fencing": "a host without power cannot be fenced",
  "too-few-hosts": "too few hosts were healthy to declare one dead",
  "management-down": "the management plane was down",
  "not-declared-dead": "the host was not declared dead before the outage ended",
};

export function explanationLines(
  { ruleBreaks, notRestarted }: IncidentExplanation,
  incidents: readonly ReplayedIncident[],
): string[] {
  const moves = ruleBreaks.slice(0, RULES_MAX).map(({ members, move }) => {
    const others = members.filter((name) => name !== move.instance);
    const cause =
      move.incident === undefined
        ? ""
        : ` (#${move.incident}, ${causeDisplayName(incidents[move.incident].cause)})`;
    return (
      `Broken rule: ${move.instance} joined ${formatAbridgedNameList(others, 2, " and ")} in one domain when it moved ` +
      `from ${move.source} to ${move.target} on ${formatSimTimeToMinute(move.time)}${cause}`
    );
  });
  const reasons = notRestarted.map(
    ({ reason, instances }) =>
      `No timely restart by HA: ${formatAbridgedNameList(instances, 2, " and ")}, because ${REASONS[reason]}`,
  );
  return [...new Set(moves), ...reasons];
}
