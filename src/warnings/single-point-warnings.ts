/** Finds single points of failure: hosts and domains whose loss takes down a redundant quorum or service. */

import type { Model } from "../model/model.ts";
import type { Part, Term } from "../model/services.ts";
import { grouped } from "../text/format/grouped.ts";
import { lossText, type RedundancyLoss, type WarningFinding } from "./catalog.ts";
import { type FailurePoint, SinglePoints } from "./single-points.ts";
import { toWarning, type Warning } from "./warning.ts";

/**
 * A set of components that tolerates the loss of some of them: a quorum, or a k-of-n requirement of a
 * service.
 */
interface RedundantGroup extends Term {
  readonly name: string;
  readonly isQuorum: boolean;
}

/**
 * A single point of failure: losing the host or domain `point` takes down `lost` components of the redundant
 * group `of`, more than that group tolerates.
 */
interface FatalLoss {
  readonly point: FailurePoint;
  readonly of: RedundantGroup;
  readonly lost: number;
}

/**
 * Returns warnings about the single points of failure under the initial placement. Warnings about hosts and
 * domains that would take down a quorum or service come first. Warnings about storage arrays follow.
 */
export function singlePointWarnings(model: Model): Warning[] {
  const points = new SinglePoints(model);
  const redundant = redundantIn(model);
  const losses = redundant.flatMap((of) => fatalLossesOf(of, points, model));
  return [...lossFindings(losses, points), ...arrayFindings(redundant, losses, points, model)].map(toWarning);
}

/**
 * Describes single points of failure (hosts or domains) in as few warnings as possible. It merges them in two
 * steps:
 * 1. For each point, merge the quorums and services with identical figures, such as "2 of 3 members lost, 2
 *    needed".
 * 2. Merge the points that take down the same quorums and services with identical figures.
 */
function lossFindings(losses: readonly FatalLoss[], points: SinglePoints): WarningFinding[] {
  const effects = losses.map((loss) => {
    const relation = points.isPlace(loss.point) ? ("holds" as const) : ("supports" as const);
    return { ...loss, figures: { relation, ...lossOf(loss), needed: loss.of.need } };
  });
  const byPoint = grouped(effects, ({ point, figures }) => JSON.stringify([point, figures])).map(
    ([, same]) => ({ ...same[0], affected: distinct(same.map(({ of }) => of.name)) }),
  );
  return grouped(byPoint, ({ affected, figures }) => JSON.stringify([affected, figures])).map(([, same]) => ({
    code: "single-point-of-failure",
    parts: [...same.map(({ point }) => points.nameOf(point)), ...same[0].affected],
    figures: { points: same.length, ...same[0].figures },
  }));
}

/**
 * Returns warnings about storage arrays that are single points of failure. Arrays in the same location share
 * a warning, which names that location. If an array is in both a rack and a room, the warning names the one
 * that `losses` already lists as a single point of failure, if any.
 */
function arrayFindings(
  redundant: readonly RedundantGroup[],
  losses: readonly FatalLoss[],
  points: SinglePoints,
  model: Model,
): WarningFinding[] {
  const reported = new Set(losses.map(({ point }) => point));
  const placeOf = (array: FailurePoint): string | undefined => {
    const places = points.of({ kind: "domain", index: array }).filter((point) => points.isPlace(point));
    const place = places.find((point) => reported.has(point)) ?? places[0];
    return place === undefined ? undefined : points.nameOf(place);
  };
  const uses = redundant.flatMap((of) => arraysOf(of, points, model).map((array) => ({ array, of })));
  return grouped(uses, ({ array }) => placeOf(array)).map(([place, same]) => {
    const arrays = distinct(same.map(({ array }) => points.nameOf(array)));
    return {
      code: "single-storage-array",
      parts: [...arrays, ...distinct(same.map(({ of }) => of.name))],
      figures: { points: arrays.length, place },
    };
  });
}

/** A host or domain that is a single point of failure for one quorum or service. */
export interface SinglePointOfFailure {
  readonly point: string;
  /**
   * True if the components that would be lost are located in `point`, such as a rack. False if they only
   * depend on it, as on a power feed.
   */
  readonly isPlace: boolean;
  /** The name of the affected quorum or service. */
  readonly of: string;
  /** The loss in words, such as "2 of 3 quorum members of etcd". */
  readonly loss: string;
  /**
   * True if the scenario itself says on which host each of the redundant components starts. The single point
   * of failure then does not stem from where the simulator happened to place them.
   */
  readonly isKnown: boolean;
}

/**
 * Lists the single points of failure individually, so that two models can be compared. Storage arrays are
 * omitted.
 */
export function singlePointsOfFailure(model: Model): SinglePointOfFailure[] {
  const points = new SinglePoints(model);
  return redundantIn(model)
    .flatMap((of) => fatalLossesOf(of, points, model))
    .map((loss) => ({
      point: points.nameOf(loss.point),
      isPlace: points.isPlace(loss.point),
      of: loss.of.name,
      loss: lossText([loss.of.name], lossOf(loss)),
      isKnown: loss.of.parts.every(
        ({ kind, index }) => kind !== "instance" || model.instances[index].beginsOn !== undefined,
      ),
    }));
}

function redundantIn({ quorums, services }: Model): RedundantGroup[] {
  const quorumGroups = quorums.map(({ name, members: parts }) => ({
    name,
    parts,
    need: Math.floor(parts.length / 2) + 1,
    isQuorum: true,
  }));
  const needed = services.flatMap(({ name, terms }) =>
    terms.map((term) => ({ ...term, name, isQuorum: false })),
  );
  return [...quorumGroups, ...needed].filter(({ need, parts }) => need < parts.length);
}

/**
 * Returns the hosts and domains whose failure alone leaves the redundant group `of` with too few members. If
 * several of them take down the same members, only one is returned: the smallest, with a location such as a
 * rack preferred to a dependency such as a power feed.
 */
function fatalLossesOf(of: RedundantGroup, points: SinglePoints, model: Model): FatalLoss[] {
  const taken = of.parts.flatMap((part, i) => points.of(part, false).map((point) => ({ point, i })));
  const fatal = grouped(taken, ({ point }) => point).filter(
    ([point, lostMembers]) =>
      of.parts.length - lostMembers.length < of.need && !isArray(model.domains[point]),
  );
  return grouped(fatal, ([, lostMembers]) => String(lostMembers.map(({ i }) => i))).map(([, same]) => {
    const [point, lostMembers] = same.find(([candidate]) => points.isPlace(candidate)) ?? same[0];
    return { point, of, lost: lostMembers.length };
  });
}

/**
 * Returns the storage arrays that hold the disks of more instances than a redundant group can afford to lose.
 */
function arraysOf({ parts, need }: RedundantGroup, points: SinglePoints, { domains }: Model): FailurePoint[] {
  const instances = parts.filter(({ kind }: Part) => kind === "instance");
  return [...points.lossesOf(instances)].flatMap(([point, lost]) =>
    isArray(domains[point]) && parts.length - lost < need ? [point] : [],
  );
}

function isArray(domain: Model["domains"][number] | undefined): boolean {
  return domain?.level === "array";
}

function lossOf({ of: { parts, isQuorum }, lost }: FatalLoss): RedundancyLoss {
  return { lost, members: parts.length, member_kind: isQuorum ? "quorum member" : parts[0].kind };
}

function distinct(names: readonly string[]): string[] {
  return [...new Set(names)];
}
