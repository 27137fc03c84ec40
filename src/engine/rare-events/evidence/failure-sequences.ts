/**
 * Collects, from a model's structure, the sequences of failures that can take each service down. To be
 * cautious, it assumes that a broken group takes all services down that depend on it.
 */

import { entryIn } from "../../../kernel/entry-in.ts";
import type { Model } from "../../../model/model.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { OverlapFinder } from "./overlapping-failures.ts";
import { keyOfMembers, type PlacedGroup, placedGroupsOf } from "./placed-groups.ts";
import { ResponderWaitFinder } from "./responder-waits.ts";
import {
  type GroupSequence,
  StepBuilder,
  samplingKeyOf,
  scaledSequence,
  sumOfSequences,
} from "./sequence-steps.ts";
import { SingleEventFinder } from "./single-events.ts";
import { spareCapacitiesOf } from "./spare-capacity.ts";
import { TimedSources } from "./timed-sources.ts";

export interface FailureSequence extends GroupSequence {
  readonly service: number;
}

/** A sequence with less downtime per replication is dropped. The clock cannot resolve it after a year. */
const DOWNTIME_MIN = 1e-9;

const known = new WeakMap<Model, readonly FailureSequence[]>();

/** Returns the sequences of all services. They are computed once per model and cached. */
export function failureSequencesOf(model: Model): readonly FailureSequence[] {
  return entryIn(known, model, () => findAll(model));
}

function findAll(model: Model): FailureSequence[] {
  const placed = placedGroupsOf(model);
  const timed = new TimedSources(model);
  const builder = new StepBuilder(model, timed, placed.levels);
  const overlaps = new OverlapFinder(model, placed, timed, builder);
  const singleEvents = new SingleEventFinder(model, placed, timed, builder, overlaps);
  const waits = new ResponderWaitFinder(model, placed, timed, builder);
  const pooled = model.services.map(() => new Map<string, GroupSequence>());
  const add = (service: number, sequence: GroupSequence): void => {
    const key = samplingKeyOf(sequence);
    const earlier = pooled[service].get(key);
    pooled[service].set(key, earlier ? sumOfSequences(earlier, sequence, model.horizon) : sequence);
  };
  for (const group of withoutRepeatedSupplies(placed.groups))
    for (const sequence of [
      ...overlaps.sequencesOf(group),
      ...singleEvents.sequencesOf(group),
      ...waits.sequencesOf(group),
    ])
      for (const service of group.services) add(service, sequence);
  for (const group of singleEvents.singlePoints())
    for (const sequence of [...singleEvents.sequencesOf(group), ...waits.sequencesOf(group)])
      add(group.services[0], sequence);
  for (const { group, instancesByService } of spareCapacitiesOf(placed))
    for (const sequence of overlaps.sequencesOf(group))
      for (const [service, instances] of instancesByService)
        add(service, scaledSequence(sequence, instances));
  return pooled.flatMap((sequences, service) =>
    withOneRemainder([...sequences.values()])
      .filter(({ downtime }) => downtime > DOWNTIME_MIN)
      .map((sequence) => ({ ...sequence, service })),
  );
}

/** Merges the groups of hosts that have the same supplies, because one loss takes all of them down. */
function withoutRepeatedSupplies(groups: readonly PlacedGroup[]): PlacedGroup[] {
  const keyOf = ({ requirement }: PlacedGroup): unknown =>
    requirement.dependency.kind === "supply" ? keyOfMembers(requirement) : requirement;
  return groupByKey(groups, keyOf).map(([, alike]) => ({
    ...alike[0],
    services: [...new Set(alike.flatMap(({ services }) => services))],
  }));
}

/** Adds up the remainders of one service. Their sum is taken to be sampled like the largest. */
function withOneRemainder(sequences: readonly GroupSequence[]): GroupSequence[] {
  return groupByKey(sequences, ({ kind }) => kind).flatMap(([kind, alike]) => {
    if (kind !== "remainder") return alike;
    const largest = alike.reduce((most, each) => (each.downtime > most.downtime ? each : most));
    return scaledSequence(largest, sumBy(alike, ({ downtime }) => downtime) / largest.downtime);
  });
}
