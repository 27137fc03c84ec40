/** Every name in an estate comes from here: so it is one that the language takes, no other thing has it, and none gives anything away. */

import { asCompared } from "../../scenario/compile/names.ts";
import { nameProblem } from "../../scenario/schema/type.ts";
import { grouped } from "../../text/format/grouped.ts";

/** Words that mean something else where a name can stand. */
const TAKEN =
  "none host all any one unknown shared local empty vsan ceph longhorn aos site zone room row rack switch feed array controllers vcenter etcd management-plane constructor";
const LENGTH_MAX = 60;

export class Names {
  readonly isAnonymous: boolean;
  readonly #outer: Names | undefined;
  readonly #taken = new Set<string>();
  readonly #given = new Map<unknown, string>();
  readonly #counts = new Map<string, number>();

  constructor(isAnonymous: boolean, outer?: Names) {
    this.isAnonymous = isAnonymous;
    this.#outer = outer;
    if (outer === undefined) for (const word of TAKEN.split(" ")) this.#taken.add(word);
  }

  /** For the groups of one cluster, whose names may be in others too. */
  inner(): Names {
    return new Names(this.isAnonymous, this);
  }

  /** Gives a thing the first of its `spellings` that is free; an anonymous one is its kind and a number. */
  give(thing: unknown, kind: string, ...spellings: readonly string[]): string {
    const words = this.isAnonymous ? [this.word(kind, "")] : spellings.map((one) => this.word(kind, one));
    const name = this.free(words.find((one) => !this.#has(one)) ?? words[words.length - 1]);
    this.#given.set(thing, name);
    return name;
  }

  /** The name that a thing was given. */
  of(thing: unknown): string {
    const name = this.#given.get(thing);
    if (name === undefined) throw new Error("a thing without a name is referred to");
    return name;
  }

  /** A text from the files as a word; in its place the next of its kind, if that must not be told. */
  word(kind: string, text: string): string {
    if (this.isAnonymous) {
      const number = (this.#counts.get(kind) ?? 0) + 1;
      this.#counts.set(kind, number);
      return `${kind}-${kind === "host" ? String(number).padStart(2, "0") : number}`;
    }
    const plain = text
      .normalize("NFKC")
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_.]+|\.{2,}/gu, "-")
      .replace(/-+/g, "-");
    const word = [...plain]
      .slice(0, LENGTH_MAX)
      .join("")
      .replace(/^[-._]+|[-.]+$/g, "");
    return word === "" ? `${kind}-x` : Number.isNaN(Number(word)) ? word : `${kind}-${word}`;
  }

  /** Takes a name of our own making; one that is taken gets a letter, as a number would make it a member of the other. */
  free(wanted: string): string {
    let name = wanted;
    for (let i = 1; this.#has(name); i++)
      name = `${wanted}-${"z".repeat(Math.floor(i / 26))}${String.fromCharCode(97 + (i % 26))}`;
    if (nameProblem(name) !== undefined) name = this.#shortened(wanted);
    this.#taken.add(asCompared(name));
    return name;
  }

  /** In place of a name that is too long: its beginning, and a number that makes it unique. */
  #shortened(wanted: string): string {
    const stem = [...wanted].slice(0, LENGTH_MAX).join("");
    for (let number = 1; ; number++) if (!this.#has(`${stem}_${number}`)) return `${stem}_${number}`;
  }

  #has(name: string): boolean {
    return [this, this.#outer ?? this].some((names) => names.#taken.has(asCompared(name)));
  }
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** esx2 before esx10, whatever the order in the files. */
export function byName<T>(things: readonly T[], nameOf: (thing: T) => string): T[] {
  return things.toSorted((one, other) => COLLATOR.compare(nameOf(one), nameOf(other)));
}

/** `[esx01..esx04, esx07]`; one name, or one row of them, is no list. */
export function inRows(names: readonly string[]): string | string[] {
  const rows: string[][] = [];
  for (const name of byName(names, String)) {
    const next = rows
      .at(-1)
      ?.at(-1)
      ?.replace(/(?<!\d)\d{1,9}$/, (digits) => String(Number(digits) + 1).padStart(digits.length, "0"));
    if (next === name) rows[rows.length - 1].push(name);
    else rows.push([name]);
  }
  const all = rows.flatMap((row) => (row.length < 3 ? row : `${row[0]}..${row.at(-1)}`));
  return all.length === 1 ? all[0] : all;
}

/** The first in the alphabet of those that are there most often. */
export function commonest(values: readonly (string | undefined)[]): string | undefined {
  const counted = grouped(values, (value) => value);
  return byName(counted, ([value]) => value ?? "").sort(
    ([, one], [, other]) => other.length - one.length,
  )[0]?.[0];
}
