/**
 * Defines the wording of the warnings about causes that strongly affect a run's downtime, such as rebalancing
 * or a manual recovery that the simulation assumes.
 */
import { formatDuration, formatWholePercent } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";

const NAMES_MAX = 3;

export interface AssumedRecoveryFigures {
  readonly kind: "restore" | "restart";
  /** The quorum that responders restore, or the cluster in which they restart instances. */
  readonly subject: string;
  readonly wait_min_s?: number;
  readonly wait_max_s?: number;
  /** The setting that turns the recovery off. */
  readonly setting: string;
}

export const DOWNTIME_CAUSE_WARNINGS = {
  "rebalancer-downtime": {
    description: "A rebalancer causes most of a service's downtime.",
    message: (services: readonly string[], { share, cluster }: { share: number; cluster?: string }): string =>
      `Rebalancing causes ${services.length > 1 ? "at least " : ""}${formatWholePercent(share)} of the downtime of ${formatAbridgedNameList(services, NAMES_MAX, " and ")}. ` +
      (cluster === undefined
        ? "Compare a less aggressive setting, or `rebalancing: none`."
        : `In ${cluster}, it restarts the instances that it evicts; \`eviction: migrate\` migrates them live.`),
  },
  "assumed-recovery": {
    description: "A recovery by responders that the scenario does not ask for shortens a service's downtime.",
    message: (services: readonly string[], figures: AssumedRecoveryFigures): string =>
      `The downtime of ${formatAbridgedNameList(services, NAMES_MAX, " and ")} assumes that responders ${recoveryText(figures)}. ` +
      `\`${figures.setting}\` turns this off.`,
  },
};

function recoveryText({ kind, subject, wait_min_s = 0, wait_max_s = 0 }: AssumedRecoveryFigures): string {
  if (kind === "restart") return `restart the instances of a failed host in ${subject}`;
  return `restore ${subject} after waiting ${formatDuration(wait_min_s)} to ${formatDuration(wait_max_s)}`;
}
