/** What `quorate replay --json` prints: the replication, and the selected outages, incidents and events. */

import type { ReplayedEvent, ReplayedIncident, ReplayedOutage } from "../../analysis/replay/replay.ts";
import type { Selection } from "../../analysis/replay/selection.ts";
import type { ReplaySource } from "../../analysis/replay/source.ts";
import { withComponent } from "../../compat/storage/old-columns.ts";
import { ENGINE_VERSION } from "../../storage/provenance.ts";

/** Fields may be added within a version. */
const REPLAY_FORMAT = 1;

/** Whether the timeline has the outages that its run stored, and the warning about it; both are undefined for a scenario file. */
interface Fidelity {
  readonly matches: boolean | undefined;
  readonly warning: string | undefined;
}

export function replayJson(
  { scenario, model, run }: ReplaySource,
  selection: Selection,
  version: string,
  { matches, warning }: Fidelity,
): Record<string, unknown> {
  const { overview, byIncident, history } = selection;
  return {
    version: REPLAY_FORMAT,
    quorate: version,
    engine: ENGINE_VERSION,
    command: "replay",
    run: run === undefined ? null : { ...run.provenance, matches_stored_outages: matches ?? null },
    warnings: warning === undefined ? [] : [warning],
    scenario: { name: scenario.name, title: scenario.title, sha256: scenario.sha256 },
    seed: history.seed,
    replication: history.replication,
    branch: history.branch?.number ?? null,
    horizon_s: model.horizon,
    warm_up_s: model.warmUp,
    simulation_events: overview.events,
    services: overview.services.map(({ name, downtime, outages }) => ({
      service: name,
      downtime_s: downtime,
      outages,
    })),
    outages: selection.outages.map(outageRow),
    incidents: byIncident.flatMap(({ incident }) =>
      incident === undefined ? [] : [withComponent(incidentRow(incident))],
    ),
    timeline: selection.events.map(eventRow).map(withComponent),
    cut_at_s: selection.cutAt ?? null,
  };
}

function outageRow({ service, start, duration, censored, incident, contributing, way }: ReplayedOutage) {
  return {
    service,
    start_s: start,
    duration_s: duration,
    censored,
    incident: incident ?? null,
    contributing,
    way,
  };
}

function incidentRow({
  incident,
  cause,
  part,
  start,
  end,
  recovery,
  hostsLost,
  instancesLost,
}: ReplayedIncident) {
  return {
    incident,
    cause,
    part,
    start_s: start,
    end_s: end,
    recovery_s: recovery ?? null,
    hosts_lost: hostsLost,
    instances_lost: instancesLost,
  };
}

/** The columns of the timeline table; null where there is nothing to say. */
function eventRow({ time, incident, cause, event, part, at, target, detail, duration }: ReplayedEvent) {
  return {
    time_s: time,
    incident: incident ?? null,
    cause: cause ?? null,
    event,
    part,
    at: at ?? null,
    target: target ?? null,
    detail: detail ?? null,
    duration_s: duration ?? null,
  };
}
