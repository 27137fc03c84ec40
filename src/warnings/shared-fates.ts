/** Finds single points of failure: hosts and domains whose loss takes down a redundant quorum or service. */

import type { Model } from "../model/model.ts";
import type { Part, Term } from "../model/services.ts";
import { grouped } from "../text/format/grouped.ts";
import { type Finding, type Loss, lossText, toWarning } from "./catalog.ts";
import { type Point, SinglePoints } from "./single-points.ts";
import type { Warning } from "./warning.ts";

/** Several parts of which some may be lost. */
interface Redundant extends Term {
  readonly name: string;
  readonly areVoters: boolean;
}

/** Too many of them that go with one point. */
interface Fate {
  readonly point: Point;
  readonly of: Redundant;
  readonly lost: number;
}

/** Applies to the initial placement. Lost quorums come first, then other services, then storage arrays. */
export function singlePointWarnings(model: Model): Warning[] {
  const points = new SinglePoints(model);
  const redundant = redundantIn(model);
  const fates = redundant.flatMap((of) => fatesOf(of, points, model));
  return [...lossFindings(fates, points), ...arrayFindings(redundant, fates, points, model)].map(toWarning);
}

/** Merges the groups that lose as much with the same point, and then the points that have the same effect. */
function lossFindings(fates: readonly Fate[], points: SinglePoints): Finding[] {
  const effects = fates.map((fate) => {
    const relation = points.isPlace(fate.point) ? ("holds" as const) : ("supports" as const);
    return { ...fate, figures: { relation, ...lossOf(fate), needed: fate.of.need } };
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

/** Merges the arrays of one place. Among nested places, it prefers one that is already reported. */
function arrayFindings(
  redundant: readonly Redundant[],
  fates: readonly Fate[],
  points: SinglePoints,
  model: Model,
): Finding[] {
  const reported = new Set(fates.map(({ point }) => point));
  const placeOf = (array: Point): string | undefined => {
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

/** One host or domain, and one thing that it takes too many of. */
export interface SingleFate {
  readonly point: string;
  /** Things are in it; otherwise they need it. */
  readonly isPlace: boolean;
  /** The quorum or service. */
  readonly of: string;
  /** "2 of 3 quorum members of etcd" */
  readonly loss: string;
  /** The scenario says where all the parts begin: it is not the engine that put them together. */
  readonly isKnown: boolean;
}

/** The same one by one, to be compared; without arrays. */
export function singleFates(model: Model): SingleFate[] {
  const points = new SinglePoints(model);
  return redundantIn(model)
    .flatMap((of) => fatesOf(of, points, model))
    .map((fate) => ({
      point: points.nameOf(fate.point),
      isPlace: points.isPlace(fate.point),
      of: fate.of.name,
      loss: lossText([fate.of.name], lossOf(fate)),
      isKnown: fate.of.parts.every(
        ({ kind, index }) => kind !== "instance" || model.instances[index].beginsOn !== undefined,
      ),
    }));
}

function redundantIn({ quorums, services }: Model): Redundant[] {
  const voters = quorums.map(({ name, members: parts }) => ({
    name,
    parts,
    need: Math.floor(parts.length / 2) + 1,
    areVoters: true,
  }));
  const needed = services.flatMap(({ name, terms }) =>
    terms.map((term) => ({ ...term, name, areVoters: false })),
  );
  return [...voters, ...needed].filter(({ need, parts }) => need < parts.length);
}

/** Of points that take the same along, one is named: a place if there is one, and the smallest. */
function fatesOf(of: Redundant, points: SinglePoints, model: Model): Fate[] {
  const taken = of.parts.flatMap((part, i) => points.of(part, false).map((point) => ({ point, i })));
  const fatal = grouped(taken, ({ point }) => point).filter(
    ([point, own]) => of.parts.length - own.length < of.need && !isArray(model.domains[point]),
  );
  return grouped(fatal, ([, own]) => String(own.map(({ i }) => i))).map(([, same]) => {
    const [point, own] = same.find(([one]) => points.isPlace(one)) ?? same[0];
    return { point, of, lost: own.length };
  });
}

/** On which too many of them have their disks. */
function arraysOf({ parts, need }: Redundant, points: SinglePoints, { domains }: Model): Point[] {
  const instances = parts.filter(({ kind }: Part) => kind === "instance");
  return [...points.lossesOf(instances)].flatMap(([point, lost]) =>
    isArray(domains[point]) && parts.length - lost < need ? [point] : [],
  );
}

function isArray(domain: Model["domains"][number] | undefined): boolean {
  return domain?.level === "array";
}

function lossOf({ of: { parts, areVoters }, lost }: Fate): Loss {
  return { lost, members: parts.length, member_kind: areVoters ? "quorum member" : parts[0].kind };
}

function distinct(names: readonly string[]): string[] {
  return [...new Set(names)];
}
