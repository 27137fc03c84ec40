/** What is there several times and can be lost at once: "room-1 holds 3 of 3 voters of etcd and the only array." */
import { grouped } from "../format/grouped.ts";
import { joined } from "../format/joined.ts";
import { nameList } from "../format/name-list.ts";
import type { Model } from "../model/model.ts";
import type { Part, Term } from "../model/services.ts";
import { type Point, SinglePoints } from "./single-points.ts";

const NAMES_MAX = 3;
/** Kinds of things that are said of one point. */
const LOSSES_MAX = 3;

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

/** As things are placed at the beginning; what takes a majority of voters comes first. */
export function sharedFates(model: Model): string[] {
  const points = new SinglePoints(model);
  const all = redundantIn(model);
  const fates = all.flatMap((of) => fatesOf(of, points, model));
  const arrays = new Set(all.flatMap((of) => arraysOf(of, points, model)));
  const things = new Map(
    grouped(fates, ({ point }) => point).map(([point, own]) => [
      point,
      lossesInWords(own).slice(0, LOSSES_MAX),
    ]),
  );
  const nowhere: string[] = [];
  for (const array of arrays) {
    const isOnly = model.domains.filter(isArray).length === 1;
    const name = points.nameOf(array);
    const places = points.of({ kind: "domain", index: array }).filter((point) => points.isPlace(point));
    const place = places.find((one) => things.has(one)) ?? places[0];
    if (place !== undefined)
      things.set(place, [...(things.get(place) ?? []), isOnly ? "the only array" : name]);
    else nowhere.push(name);
  }
  const alike = grouped([...things], ([point, own]) => `${points.isPlace(point)} ${own}`);
  const sentences = alike.map(([, same]) => {
    const [[first, own]] = same;
    const names = nameList(
      same.map(([point]) => points.nameOf(point)),
      NAMES_MAX,
    );
    const [one, several] = points.isPlace(first)
      ? ["holds", "each hold"]
      : ["is needed by", "are each needed by"];
    return `${names} ${same.length > 1 ? several : one} ${joined(own)}.`;
  });
  return nowhere.length === 0
    ? sentences
    : [...sentences, `Nothing stands in for ${nameList(nowhere, NAMES_MAX)}.`];
}

/** One host or domain, and one thing that it takes too many of. */
export interface SingleFate {
  readonly point: string;
  /** Things are in it; otherwise they need it. */
  readonly isPlace: boolean;
  /** The quorum or service. */
  readonly of: string;
  /** "2 of 3 voters of etcd" */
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
      loss: lossesInWords([fate])[0],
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

/** "2 of 3 voters of etcd", "3 of 6 instances for shop" */
function lossesInWords(fates: readonly Fate[]): string[] {
  const alike = grouped(fates, ({ of, lost }) =>
    String([of.areVoters, lost, of.parts[0].kind, of.parts.length]),
  );
  return alike.map(([, same]) => {
    const [{ of, lost }] = same;
    const names = nameList(
      same.map((fate) => fate.of.name),
      NAMES_MAX,
    );
    return `${lost} of ${of.parts.length} ${of.areVoters ? "voters of" : `${of.parts[0].kind}s for`} ${names}`;
  });
}
