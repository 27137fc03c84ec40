/** Explains why placement rules and HA did not prevent or end the outages of a replayed incident. */
import { instancesUnder } from "../../engine/mechanisms/recovery/management-needs.ts";
import { restarterAfterHostFailure } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import type { ReplayedEvent, ReplayedOutage } from "../../runner/replay/replay.ts";
import type { RuleBreak } from "../../runner/replay/rule-breaks.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { ReplaySelection } from "./selection.ts";

/** Why the platform did not restart an instance on another host, or did so late. */
export type NoRestartReason =
  | "local-disks"
  | "manual-recovery"
  | "no-recovery"
  | "no-disks"
  | "no-host"
  | "isolation-response"
  | "storage-response"
  | "no-fencing"
  | "too-few-hosts"
  | "management-down"
  | "not-declared-dead";

export interface IncidentExplanation {
  readonly ruleBreaks: readonly RuleBreak[];
  readonly notRestarted: readonly {
    readonly reason: NoRestartReason;
    readonly instances: readonly string[];
  }[];
}

/** No restart is expected to end an outage that is shorter than this, in seconds. */
const OUTAGE_MIN = 60;

/** Returns a function that explains the outages of an incident in `selection`, given its number. */
export function incidentExplainer(
  model: Model,
  { overview, byIncident, query, cutAt = Infinity }: ReplaySelection,
): (incident: number) => IncidentExplanation {
  const outagesOf = new Map(groupByKey(overview.outages, ({ incident }) => incident));
  const eventsOf = new Map(byIncident.map(({ incident, events }) => [incident?.incident, events]));
  const numberOf = new Map(model.services.map(({ name }, index) => [name, index]));
  const neededBy = (outages: readonly ReplayedOutage[]): Map<string, number> =>
    new Map(
      [...new Set(outages.flatMap(({ service }) => numberOf.get(service) ?? []))]
        .flatMap((service) => [...instancesUnder(model, service)])
        .map((instance) => [model.instances[instance].name, instance]),
    );
  return (incident) => {
    const outages = (outagesOf.get(incident) ?? []).filter(
      ({ service }) => service === (query.service ?? service),
    );
    const lasting = outages.filter(({ duration }) => duration >= OUTAGE_MIN);
    const [needed, awaited] = [neededBy(outages), neededBy(lasting)];
    const end = lasting.reduce((last, { start, duration }) => Math.max(last, start + duration), 0);
    // The absence of a restart is known only if the selection holds all events until the outages end.
    const isComplete = query.part === undefined && Math.min(query.to ?? Infinity, cutAt) + 1 >= end;
    const events = isComplete ? (eventsOf.get(incident) ?? []).filter(({ time }) => time < end) : [];
    const byPart = new Map(groupByKey(events, ({ part }) => part));
    const reasons = [...awaited].flatMap(([name, instance]) => {
      const reason = whyNotRestarted(model, instance, byPart, overview.outages);
      return reason === undefined ? [] : { name, reason };
    });
    return {
      ruleBreaks: overview.ruleBreaks
        .filter(({ struckBy, members }) => struckBy === incident && members.some((name) => needed.has(name)))
        .sort((a, b) => a.members.length - b.members.length),
      notRestarted: groupByKey(reasons, ({ reason }) => reason).map(([reason, found]) => ({
        reason,
        instances: found.map(({ name }) => name).sort((a, b) => a.localeCompare(b, "en", { numeric: true })),
      })),
    };
  };
}

function whyNotRestarted(
  model: Model,
  instance: number,
  byPart: ReadonlyMap<string, readonly ReplayedEvent[]>,
  outages: readonly ReplayedOutage[],
): NoRestartReason | undefined {
  const own = byPart.get(model.instances[instance].name) ?? [];
  const group = model.groups[model.instances[instance].group];
  const { recovery, kubernetes, management, hosts } = model.clusters[group.cluster];
  const isBrief = ({ time: start }: ReplayedEvent): boolean =>
    own.some(
      ({ event, time }) => event === "instance available" && start <= time && time < start + OUTAGE_MIN,
    );
  const loss = own.find((event) => isInfrastructureLoss(event) && !isBrief(event));
  if (loss === undefined || kubernetes !== undefined) return undefined;
  const restarter = restarterAfterHostFailure(group, recovery);
  const hasMoved = own.some(({ event, at }) => event === "instance starting" && at !== loss.at);
  const hadEvent = (part: string | undefined, name: ReplayedEvent["event"]): boolean =>
    byPart.get(part ?? "")?.some(({ event }) => event === name) ?? false;
  if (!group.restartsElsewhere) return "local-disks";
  if (loss.detail === "volume" && !hasMoved) return "no-disks";
  if (restarter !== "automatic") return restarter === "operator" ? "manual-recovery" : "no-recovery";
  if (hadEvent(loss.at, "withheld for power")) return "no-fencing";
  if (hadEvent(loss.at, "withheld for health")) return "too-few-hosts";
  if (hosts.every((host) => hadEvent(model.hosts[host].name, "host lost"))) return "no-host";
  const wasUnmanaged = outages.some(
    ({ service, start, duration }) =>
      service === model.services[management]?.name &&
      start <= loss.time + OUTAGE_MIN &&
      start + duration > loss.time + OUTAGE_MIN,
  );
  if (
    wasUnmanaged &&
    loss.detail !== "storage" &&
    (recovery.needsManagement || recovery.detection === "management")
  )
    return "management-down";
  const hasActed = loss.event !== "instance lost" || hadEvent(loss.at, "host declared dead");
  if (hasMoved && hasActed) return undefined;
  const stranded = own.find(({ event }) => event === "instance stranded");
  if (stranded !== undefined && hasActed) return stranded.detail === "storage" ? "no-disks" : "no-host";
  if (hadEvent(loss.part, "power-on failed")) return "no-disks";
  if (loss.detail === "storage") return recovery.storageLoss === "wait" ? "storage-response" : "no-host";
  if (loss.detail === "network" && recovery.detection === "primary" && recovery.isolationResponse === "leave")
    return "isolation-response";
  return hadEvent(loss.at, "host declared dead") ? undefined : "not-declared-dead";
}

function isInfrastructureLoss({ event, detail = "" }: ReplayedEvent): boolean {
  if (event === "instance lost") return detail === "with its host";
  return event === "instance unavailable" && ["network", "storage", "volume"].includes(detail);
}
