/**
 * Writes `gaps`: the notes of an import as data, so that later commands can show them beside their answers.
 */
import { GAP_SUBJECT, type ImportGap } from "../../scenario/schema/gaps.ts";
import { grouped } from "../../text/format/grouped.ts";
import { shortened } from "../../text/visible.ts";
import type { InventoryService } from "../applications.ts";
import { forDisplay } from "../files/table.ts";
import type { InventoryHost, Note, Vm } from "../inventory.ts";
import type { WrittenCluster } from "./cluster.ts";
import { entry, textEntry, textList } from "./lines.ts";
import { sortByName } from "./names.ts";
import { sentenceOf } from "./notes.ts";
import type { WrittenKubernetes } from "./workloads.ts";

/** The gaps that can change an answer most, which the line on the terminal names first. */
const LEADING = [
  "no-entry-point",
  "assumed-calls",
  "hidden-calls",
  "unreached-stores",
  "outside-stores",
  "services-without-pods",
  "settings-in-secrets",
  "missing-configmaps",
  "missing-authentication",
  "missing-backends",
  "unmatched-calls",
  "unreached-neighbors",
  "missing-racks",
];
const KINDS: readonly Note["kind"][] = ["check", "assumed", "left out", "rounded"];
/** Matches the space before the first sentence that tells the user what to do. */
const REMEDY = /(?<=\.) (?=(?:If|To|For|Add|Set|Put|Use|Check|Import|Export|Save|Give|Make|Write) )/;
const GENERAL_REMEDY =
  "If this matters at your site, correct the exports or override the estate in your scenario.";
const FILLER =
  /^(the|an?|of|in|is|are|to|for|from|and|or|that|as|by|with|on|at|ha(s|ve)|do(es)?|exports?|files|found|so|s|but|whose|because)$/;
/**
 * A gap with more services, groups or clusters than this touches all, so that the estate stays within its
 * limits.
 */
const SCOPE_MAX = 1000;
const OBJECTS_MAX = 50;
const TEXT_MAX = 900;

export function gapLines(
  notes: readonly Note[],
  clusters: readonly WrittenCluster[],
  withPods: readonly WrittenKubernetes[],
  isAnonymous: boolean,
): string[] {
  const scopeOf = scopeFinder(clusters, withPods);
  const settingsOf = settingsFinder(clusters);
  const rank = ({ kind, gap }: Note): number =>
    gap && LEADING.includes(gap.id)
      ? LEADING.indexOf(gap.id)
      : LEADING.length + KINDS.indexOf(kind) + (gap ? 0 : KINDS.length);
  const kept = sortByName(
    notes.filter(({ gap }) => gap !== null),
    (note) => `${rank(note) + 100} ${note.text("")}`,
  );
  const taken = new Set<string>();
  return grouped(kept, (note) => note.text("N")).flatMap(([, same]) => {
    const [{ text: textWith, gap }] = same;
    const { id = nameFor(textWith("")), key, remedy: stated = GENERAL_REMEDY } = gap ?? {};
    let name = id;
    for (let n = 2; taken.has(name); n++) name = `${id}-${n}`;
    taken.add(name);
    const { isSubject, ...scope } = scopeOf(same);
    const [, ...advice] = textWith(GAP_SUBJECT).split(REMEDY);
    const remedy = advice.join(" ");
    const whole = isSubject ? textWith(GAP_SUBJECT) : sentenceOf(same, isAnonymous);
    const text = remedy && whole.endsWith(remedy) ? whole.slice(0, -remedy.length - 1) : whole;
    const objects =
      isSubject || isAnonymous ? [] : distinct(same.flatMap(({ names = [] }) => names.map(forDisplay)));
    return [
      ...entry(1, name),
      ...Object.entries({ text, remedy: remedy || stated, key }).flatMap(([field, value]) =>
        value === undefined ? [] : textEntry(2, field, shortened(value, TEXT_MAX)),
      ),
      ...Object.entries({
        settings: settingsOf(same),
        objects: objects.slice(0, OBJECTS_MAX),
        ...scope,
      }).flatMap(([field, names]) => (names?.length ? textList(2, field, names) : [])),
    ];
  });
}

/**
 * Names a gap after the first significant words of its `text`. What follows a colon can be the user's text.
 */
function nameFor(text: string): string {
  const words =
    text
      .split(":")[0]
      .toLowerCase()
      .match(/[a-z]+/g) ?? [];
  return (
    words
      .filter((word) => !FILLER.test(word))
      .slice(0, 4)
      .join("-") || "left-out"
  );
}

function distinct(names: readonly string[]): string[] {
  return sortByName([...new Set(names)], String);
}

/** `isSubject` is true if the note's text names exactly these parts of the estate. */
type GapScope = Pick<ImportGap, "services" | "groups" | "clusters" | "callees"> & {
  readonly isSubject?: boolean;
};

/**
 * Returns a function that finds what notes with the same wording concern. If any of it is unknown, that is
 * everything.
 */
function scopeFinder(
  clusters: readonly WrittenCluster[],
  withPods: readonly WrittenKubernetes[],
): (notes: readonly Note[]) => GapScope {
  const owners = new Map(
    grouped(
      [
        ...withPods.flatMap(({ name, workloads, groupNames }) =>
          workloads.map(({ label }, i) => [`workload ${label}`, `${name}/${groupNames[i]}`]),
        ),
        ...clusters.flatMap(({ name, source }) => [
          [`cluster ${source.name}`, name],
          ...source.hosts.map((host) => [`host ${host.name}`, name]),
          ...source.vms.map((vm) => [`VM ${vm.name}`, name]),
        ]),
      ],
      ([item]) => item,
    ),
  );
  const limited = (names: readonly string[]): string[] | undefined => {
    const all = distinct(names);
    return all.length > 0 && all.length <= SCOPE_MAX ? all : undefined;
  };
  return (notes) => {
    const [services, affects, callees] = (["services", "affects", "callees"] as const).map((field) =>
      limited(
        notes
          .flatMap(({ gap }): readonly InventoryService[] => gap?.[field] ?? [])
          .flatMap((service) => withPods.flatMap(({ proposals }) => proposals.nameOf(service) ?? [])),
      ),
    );
    if (services ?? affects ?? callees)
      return { services: services ?? affects, callees, isSubject: Boolean(services ?? callees) };
    const word = notes[0].word?.split(" ").at(-1);
    const found = notes.flatMap(({ names = [] }) => names.map((name) => owners.get(`${word} ${name}`)));
    const names = found.includes(undefined)
      ? undefined
      : limited(found.flatMap((same = []) => same.map(([, owner]) => owner)));
    if (names === undefined) return {};
    return word === "workload"
      ? { groups: names, isSubject: true }
      : { clusters: names, isSubject: word === "cluster" };
  };
}

/** Returns a function that lists the paths that close the gap of some notes, or none if they are too many. */
function settingsFinder(clusters: readonly WrittenCluster[]): (notes: readonly Note[]) => string[] {
  const groupOf = new Map<Vm | InventoryHost, string>();
  for (const { name, hosts, instances } of clusters) {
    for (const group of hosts)
      for (const host of group.hosts) groupOf.set(host, `clusters.${name}.hosts.${group.name}`);
    for (const group of instances)
      for (const vm of group.vms) groupOf.set(vm, `clusters.${name}.instances.${group.name}`);
  }
  return (notes) => {
    const paths = notes.flatMap(({ gap }) => {
      const [machines = [], ...keys] = gap?.onGroups ?? [];
      const groups = distinct(machines.flatMap((machine) => groupOf.get(machine) ?? []));
      return [...(gap?.settings ?? []), ...groups.flatMap((group) => keys.map((key) => `${group}.${key}`))];
    });
    return paths.length > SCOPE_MAX ? [] : distinct(paths);
  };
}
