/** The names of timeline events and their details, and the dictionaries that decode timeline rows. */

import { EFFECTS } from "../../model/effects.ts";
import type { Model } from "../../model/model.ts";
import { causeNames, partNames } from "../../model/parts.ts";
import type { ColumnsOf } from "../../tables/table.ts";
import type { TIMELINE } from "../../tables/tables.ts";
import { OBSTACLES } from "../mechanisms/changes/obstacles.ts";
import { MIGRATION_OUTCOMES, MIGRATION_REASONS } from "../mechanisms/migration/outcomes.ts";

/** The event names that the codes in the timeline's "event" column refer to. */
export const TIMELINE_EVENTS = [
  "incident opened",
  "process failed",
  "process repaired",
  "domain down",
  "domain up",
  "domain starting",
  "effect began",
  "effect ended",
  "host lost",
  "host booting",
  "host stays down",
  "host back",
  "host fenced",
  "host declared dead",
  "host given up",
  "maintenance began",
  "host taken out",
  "instance lost",
  "instance unavailable",
  "instance available",
  "instance waiting",
  "instance stranded",
  "instance starting",
  "instance running",
  "power-on failed",
  "operator called",
  "migration started",
  "migration ended",
  "quorum down",
  "quorum up",
  "majority lost",
  "leader elected",
  "voter disk lost",
  "voter replaced",
  "quorum given up",
  "quorum data lost",
  "quorum data restored",
  "volume down",
  "volume lost",
  "piece rebuilt",
  "service down",
  "service up",
  "fault noticed",
  "repair began",
  "withheld for health",
  "withheld for upgrade",
  "withheld for controller",
  "withheld for power",
  "withheld for report",
  "withheld for disabled",
  "host disabled",
  "host enabled",
  "drain blocked",
  "drain retried",
  "drain forced",
  "drain abandoned",
  "rollout waiting",
  "rollout wait ended",
  "instance stunned",
  "disk stalled",
  "salvage needed",
  "volume salvaged",
  "storage host flapping",
  "storage host slow",
  "storage host removed",
  "storage host dropped",
  "storage host readmitted",
  "node not ready",
  "node tainted",
  "node untainted",
  "evictions limited",
  "node deleted",
  "node cordoned",
  "node out of service",
  "node in service",
  "replacement began",
  "replacement waits for health",
  "replacement waits for platform",
  "pod evicted",
  "pod preempted",
  "pod replaced",
  "termination awaited",
  "predecessor awaited",
  "detach awaited",
  "volume forced off",
  "instance short of cpu",
  "instance short of memory",
  "instance starved of cpu",
  "instance starved of memory",
  "instance no longer degraded",
  "service short of cpu",
  "service short of memory",
  "service no longer degraded",
  "voter cut off",
  "voter reconnected",
  "storage in all sites",
  "storage in one site",
  "storage stopped",
  "votes moved",
  "takeover awaited",
  "array destroyed",
  "role awaits failover",
  "role awaits switchover",
  "role awaits responders",
  "role awaits dependency",
  "role awaits standby",
  "role awaits restore",
  "role moved",
  "failover failed",
  "split brain",
  "writes lost in failover",
  "writes lost in restart",
  "writes lost in restore",
  "writes lost in split-brain",
  "dependency awaited",
] as const;

export type TimelineEvent = (typeof TIMELINE_EVENTS)[number];

export type TimelineColumns = ColumnsOf<typeof TIMELINE>;

/**
 * The reasons why a running instance can be unavailable: its host is unreachable, its host has lost storage,
 * its volume is down, it is paused for migration, or it has failed itself.
 */
export const REASONS_UNAVAILABLE = ["network", "storage", "volume", "pause", "fault"] as const;
export type UnavailableBy = (typeof REASONS_UNAVAILABLE)[number];

/**
 * The reasons why an instance can be lost: its host went down, it was stopped, no host had capacity for it,
 * or its guest hung for too long, got stuck while starting, or crashed.
 */
export const REASONS_LOST = ["with its host", "stopped", "no room", "hung", "stuck", "crashed"] as const;
export type LostBy = (typeof REASONS_LOST)[number];

/** The details of a quorum group that stops or resumes serving without a change of its leader. */
export const QUORUM_DETAILS = [
  "leader silent",
  "follower stalled",
  "resumed",
  "member silent",
  "writes resumed",
] as const;

/** Returns the dictionaries that decode the integer codes in timeline rows into names. */
export function timelineDictionaries(model: Model): Record<string, readonly string[]> {
  return {
    variants: [model.name],
    causes: causeNames(model),
    events: TIMELINE_EVENTS,
    parts: [...partNames(model), ...model.stores.map(({ name }) => name)],
    hosts: model.hosts.map(({ name }) => name),
    details: detailNames(model),
  };
}

/** Returns the names that the codes in the timeline's "detail" column refer to. */
export function detailNames(model: Model): string[] {
  return [
    ...new Set([
      ...model.causes,
      ...EFFECTS,
      ...MIGRATION_REASONS,
      ...MIGRATION_OUTCOMES,
      ...REASONS_UNAVAILABLE,
      ...REASONS_LOST,
      ...OBSTACLES,
      ...QUORUM_DETAILS,
    ]),
  ];
}
