/**
 * Warns if a service's downtime depends largely on a rebalancer, or on a component, a pause or a manual
 * recovery that the model assumes by default.
 */

import { hasObjective } from "../../model/services.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import { sum } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { YEAR } from "../../text/units.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";
import { GUESSED_SHARE_MIN } from "./guessed-downtime.ts";

/** The share of a service's downtime that rebalancing must exceed to trigger a warning. */
const REBALANCER_SHARE_MIN = 0.5;
/**
 * The threshold for a warning about a manual recovery that the model assumes by default. The warning appears
 * if, without that recovery, a service's downtime could rise by more than this share.
 */
const SAVED_SHARE_MIN = 0.1;

/** The share of a service's downtime above which pauses and stops of the storage get a warning. */
const PAUSE_SHARE_MIN = 1 / 3;

type AttributedRun = Pick<RunAccumulator, "model" | "attributed" | "savings" | "replications">;

export function rebalancerAndRecoveryWarnings(run: AttributedRun): Warning[] {
  return [
    ...rebalancerWarnings(run),
    ...assumedComponentWarnings(run),
    ...assumedPauseWarnings(run),
    ...assumedRecoveryWarnings(run),
  ];
}

function rebalancerWarnings(run: AttributedRun): Warning[] {
  const { model, attributed } = run;
  const rebalancing = model.causes.lastIndexOf("rebalancing");
  const harmed = servicesByRank(run).flatMap((service) => {
    const seconds = sum(attributed[service].byCause.of(rebalancing));
    const share = seconds / sum(attributed[service].downtimes.values());
    return share > REBALANCER_SHARE_MIN && isAboveFloor(run, seconds) ? { service, share } : [];
  });
  if (harmed.length === 0) return [];
  const parts = harmed.map(({ service }) => model.services[service].name);
  const figures = {
    share: Math.min(...harmed.map(({ share }) => share)),
    cluster: model.restartingClusters?.[0],
  };
  return [toWarning({ code: "rebalancer-downtime", parts, figures })];
}

function assumedComponentWarnings(run: AttributedRun): Warning[] {
  const { model, attributed } = run;
  return (model.assumedComponentUses?.() ?? []).flatMap(({ figures, stoppedBy, isNeededBy }) => {
    const harmed = servicesByRank(run).flatMap((service) => {
      const { byPart, downtimes } = attributed[service];
      const seconds = sum(stoppedBy.map((part) => byPart.get(part) ?? 0));
      const share = Math.min(1, seconds / sum(downtimes.values()));
      const isLarge = share > GUESSED_SHARE_MIN && isAboveFloor(run, seconds);
      return isLarge && isNeededBy(service) ? { service, share } : [];
    });
    if (harmed.length === 0) return [];
    const parts = harmed.map(({ service }) => model.services[service].name);
    const share = Math.min(...harmed.map((each) => each.share));
    return toWarning({ code: "assumed-component", parts, figures: { ...figures, share } });
  });
}

function assumedPauseWarnings(run: AttributedRun): Warning[] {
  const { model, attributed } = run;
  const paused = servicesByRank(run).flatMap((service) => {
    const { briefStorageWaits: brief, storageStopsByHosts, downtimes } = attributed[service];
    const downtime = sum(downtimes.values());
    const isLarge = (seconds: number): boolean =>
      seconds > PAUSE_SHARE_MIN * downtime && isAboveFloor(run, seconds);
    const pause = isLarge(brief + storageStopsByHosts) ? model.assumedPauseOf?.(service) : undefined;
    const stops = pause?.data_share === undefined ? 0 : storageStopsByHosts;
    if (pause === undefined || !isLarge(brief + stops)) return [];
    const [share, stopShare] = [brief, stops].map((seconds) => Math.min(1, seconds / downtime));
    return { name: model.services[service].name, share, stopShare, pause };
  });
  return groupByKey(paused, ({ pause }) => pause.setting).map(([, same]) =>
    toWarning({
      code: "assumed-pause",
      parts: same.map(({ name }) => name),
      figures: {
        ...same[0].pause,
        share: Math.min(...same.map(({ share }) => share)),
        ...(same[0].pause.data_share !== undefined && {
          stop_share: Math.max(...same.map(({ stopShare }) => stopShare)),
        }),
      },
    }),
  );
}

function assumedRecoveryWarnings(run: AttributedRun): Warning[] {
  const { model, attributed, savings } = run;
  if (savings === undefined) return [];
  const decisive = servicesByRank(run).flatMap((service) => {
    const downtime = sum(attributed[service].downtimes.values());
    if (downtime === 0) return [];
    const { name, objective } = model.services[service];
    const spare = (1 - objective) * run.replications * (model.horizon - model.warmUp) - downtime;
    return savings.of(service).flatMap(({ recovery, seconds }) => {
      const decidesVerdict = spare >= 0 && seconds > spare;
      const isLarge = seconds > SAVED_SHARE_MIN * downtime && isAboveFloor(run, seconds);
      return decidesVerdict || isLarge ? { recovery, name, decidesVerdict } : [];
    });
  });
  decisive.sort((a, b) => Number(b.decidesVerdict) - Number(a.decidesVerdict));
  return groupByKey(decisive, ({ recovery }) => recovery).map(
    ([{ kind, subject, wait, turnedOffBy }, found]) =>
      toWarning({
        code: "assumed-recovery",
        parts: found.map(({ name }) => name),
        figures: {
          kind,
          subject,
          wait_min_s: wait?.[0],
          wait_max_s: wait?.[1],
          setting: turnedOffBy,
          ...(found[0].decidesVerdict && { verdict_of: found[0].name }),
        },
      }),
  );
}

/** Returns the indexes of the services, those with an SLO first. */
function servicesByRank({ model: { services } }: AttributedRun): number[] {
  const rank = (service: number): number => Number(!hasObjective(services[service]));
  return [...services.keys()].sort((a, b) => rank(a) - rank(b));
}

/**
 * Returns whether `seconds`, the downtime summed over all replications, amounts to at least
 * `ANNUAL_DOWNTIME_FLOOR` per year, the smallest value that outputs show.
 */
function isAboveFloor({ model, replications }: AttributedRun, seconds: number): boolean {
  return (YEAR * seconds) / (replications * (model.horizon - model.warmUp)) >= ANNUAL_DOWNTIME_FLOOR;
}
