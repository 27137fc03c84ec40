/** Defines the values of the timeline's "detail" column, and the dictionaries that decode timeline rows. */

import { FAILURE_EFFECTS } from "../../model/effects.ts";
import { NODE_REFUSALS } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import { allComponentNames, causeNames } from "../../model/parts.ts";
import { PLACEMENT_REFUSALS } from "../../model/placement-refusals.ts";
import type { ColumnsOf } from "../../tables/table.ts";
import type { TIMELINE_TABLE } from "../../tables/tables.ts";
import { MAINTENANCE_OBSTACLES } from "../mechanisms/changes/obstacles.ts";
import { MIGRATION_OUTCOMES, MIGRATION_REASONS } from "../mechanisms/migration/outcomes.ts";
import { TIMELINE_EVENTS } from "./table.ts";

export type TimelineColumns = ColumnsOf<typeof TIMELINE_TABLE>;

/**
 * The reasons why a running instance can be unavailable: its host is unreachable, its host has lost storage,
 * its volume is down, it is paused for migration, or it has failed itself.
 */
export const INSTANCE_UNAVAILABLE_REASONS = ["network", "storage", "volume", "pause", "fault"] as const;
export type UnavailableReason = (typeof INSTANCE_UNAVAILABLE_REASONS)[number];

/**
 * The reasons why an instance can be lost: its host went down, it was stopped, no host had capacity for it,
 * or its guest hung for too long, got stuck while starting, or crashed.
 */
export const INSTANCE_LOSS_REASONS = [
  "with its host",
  "stopped",
  "no room",
  "hung",
  "stuck",
  "crashed",
] as const;
export type InstanceLossReason = (typeof INSTANCE_LOSS_REASONS)[number];

/**
 * The values of the timeline's "detail" column for a quorum group that stops or resumes serving without a
 * change of its leader.
 */
export const QUORUM_TIMELINE_DETAILS = [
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
    parts: [...allComponentNames(model), ...model.stores.map(({ name }) => name)],
    hosts: model.hosts.map(({ name }) => name),
    details: timelineDetailNames(model),
  };
}

/** Returns the names that the codes in the timeline's "detail" column refer to. */
export function timelineDetailNames(model: Model): string[] {
  return [
    ...new Set([
      ...model.causes,
      ...FAILURE_EFFECTS,
      ...MIGRATION_REASONS,
      ...MIGRATION_OUTCOMES,
      ...INSTANCE_UNAVAILABLE_REASONS,
      ...INSTANCE_LOSS_REASONS,
      ...MAINTENANCE_OBSTACLES,
      ...QUORUM_TIMELINE_DETAILS,
      ...NODE_REFUSALS,
      ...PLACEMENT_REFUSALS,
    ]),
  ];
}
