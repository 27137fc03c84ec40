/**
 * Assigns every name in estate.yaml, so that each is valid in a scenario, is unique and, in an anonymized
 * import, reveals nothing about the original.
 */

import { normalizeName } from "../../scenario/compile/names.ts";
import { nameProblem } from "../../scenario/schema/type.ts";
import { groupByKey } from "../../text/format/grouped.ts";

/** The words that have a special meaning in a scenario wherever a name can appear. */
const RESERVED_WORDS =
  "none host all any one unknown shared undescribed local empty vsan ceph longhorn aos site zone room row rack switch feed array controllers vcenter etcd management-plane constructor";
const LENGTH_MAX = 60;

/** A namespace that assigns valid, unique names to the objects in estate.yaml. */
export class EstateNameAllocator {
  readonly isAnonymous: boolean;
  readonly #outer: EstateNameAllocator | undefined;
  readonly #taken = new Set<string>();
  readonly #assigned = new Map<unknown, string>();
  readonly #counts = new Map<string, number>();

  constructor(isAnonymous: boolean, outer?: EstateNameAllocator) {
    this.isAnonymous = isAnonymous;
    this.#outer = outer;
    if (outer === undefined) for (const word of RESERVED_WORDS.split(" ")) this.#taken.add(word);
  }

  /**
   * Returns a nested namespace for the groups of one cluster. Other clusters can use the same group names.
   */
  inner(): EstateNameAllocator {
    return new EstateNameAllocator(this.isAnonymous, this);
  }

  /**
   * Names `item` with the first unused candidate in `spellings`, and returns that name. An anonymized import
   * ignores the candidates and uses `kind` followed by a number.
   */
  assign(item: unknown, kind: string, ...spellings: readonly string[]): string {
    const words = this.isAnonymous
      ? [this.sanitize(kind, "")]
      : spellings.map((spelling) => this.sanitize(kind, spelling));
    const name = this.reserve(words.find((word) => !this.isTaken(word)) ?? words[words.length - 1]);
    this.#assigned.set(item, name);
    return name;
  }

  /** Names a Kubernetes object, which keeps its own `name` if that is valid and unused. */
  keep(item: unknown, kind: string, name: string): void {
    this.#assigned.set(item, this.reserve(this.verbatim(kind, name)));
  }

  /**
   * Returns a Kubernetes object's `name` unchanged, or a sanitized name if a scenario would misread it or the
   * import is anonymized.
   */
  verbatim(kind: string, name: string): string {
    const isUsable =
      /^[a-z\d][a-z\d.-]{0,149}$/i.test(name) && !name.includes("..") && Number.isNaN(Number(name));
    return isUsable && !this.isAnonymous ? name : this.sanitize(kind, name);
  }

  /** Returns the name that `assign` or `keep` gave to `item`. */
  of(item: unknown): string {
    const name = this.#assigned.get(item);
    if (name === undefined) throw new Error("a thing without a name is referred to");
    return name;
  }

  /**
   * Converts `text` from an export to a valid name. If the import is anonymized, ignores `text` and returns
   * `kind` with a serial number, such as "host-01".
   */
  sanitize(kind: string, text: string): string {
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

  /**
   * Reserves and returns the generated name `wanted`. If that name is taken, a letter is appended
   * (`worker-b`). A number is not used, because `worker-2` would mean the second member of the existing group
   * `worker`.
   */
  reserve(wanted: string): string {
    let name = wanted;
    for (let i = 1; this.isTaken(name); i++)
      name = `${wanted}-${"z".repeat(Math.floor(i / 26))}${String.fromCharCode(97 + (i % 26))}`;
    if (nameProblem(name) !== undefined) name = this.#shortened(wanted);
    this.#taken.add(normalizeName(name));
    return name;
  }

  /**
   * Returns a replacement for a name that is too long: the beginning of the name, followed by a number for
   * uniqueness.
   */
  #shortened(wanted: string): string {
    const stem = [...wanted].slice(0, LENGTH_MAX).join("");
    for (let number = 1; ; number++) if (!this.isTaken(`${stem}_${number}`)) return `${stem}_${number}`;
  }

  isTaken(name: string): boolean {
    return [this, this.#outer ?? this].some((names) => names.#taken.has(normalizeName(name)));
  }
}

/**
 * Returns the group name that `name` implies if it ends in a number, such as `web` for `web-2`. Returns
 * undefined for other names.
 */
export function impliedGroupNameOf(name: string): string | undefined {
  return /^(.+)-\d+$/.exec(name)?.[1];
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/** Returns `items` in natural order of their names, with esx2 before esx10. */
export function sortByName<T>(items: readonly T[], nameOf: (item: T) => string): T[] {
  return items.toSorted((a, b) => COLLATOR.compare(nameOf(a), nameOf(b)));
}

/**
 * Compresses consecutively numbered names into ranges, as in `[esx01..esx04, esx07]`. A single name or range
 * is returned as a string.
 */
export function toNameRanges(names: readonly string[]): string | string[] {
  const runs: string[][] = [];
  for (const name of sortByName(names, String)) {
    const next = runs
      .at(-1)
      ?.at(-1)
      ?.replace(/(?<!\d)\d{1,9}$/, (digits) => String(Number(digits) + 1).padStart(digits.length, "0"));
    if (next === name) runs[runs.length - 1].push(name);
    else runs.push([name]);
  }
  const ranges = runs.flatMap((run) => (run.length < 3 ? run : `${run[0]}..${run.at(-1)}`));
  return ranges.length === 1 ? ranges[0] : ranges;
}

/** Returns the most frequent of `values`. Ties go to the first in alphabetical order. */
export function mostCommon(values: readonly (string | undefined)[]): string | undefined {
  const counted = groupByKey(values, (value) => value);
  return sortByName(counted, ([value]) => value ?? "").sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}

/** Returns each of `names` once, in the order of `sortByName`. */
export function distinctNames(names: readonly string[]): string[] {
  return sortByName([...new Set(names)], String);
}
