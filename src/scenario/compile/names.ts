/**
 * What names stand for. Hosts and instances go by `cluster/name`, and by `name` alone where no other cluster has it; a name
 * with a number is found with a blank and with zeros left out, too (`rack 2`, `esx-3`).
 */
import type { Part } from "../../model/services.ts";
import type { Name, Reference } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import type { Candidates } from "./unknown-names.ts";

export type PartKind = Part["kind"];

export interface Found {
  readonly kind: PartKind;
  readonly indices: readonly number[];
  /** Index of the cluster whose name it is: all its hosts. */
  readonly cluster?: number;
}

/** Who asks for a name, and how. */
interface Asking {
  /** A service, which does not mean itself. */
  readonly asker?: string;
  /** The reference that the name is a part of. */
  readonly reference?: Reference;
  /** Limits suggestions to what is valid at the key; `isSome` if an amount precedes the names. */
  readonly suits?: (found: Found, isSome: boolean) => boolean;
}

const KINDS: Readonly<Record<PartKind, string>> = {
  host: "hosts",
  instance: "instances",
  domain: "a domain",
  quorum: "a quorum",
  service: "a service",
};

export class Names {
  readonly #compilation: Compilation;
  /** By name, as it is compared. */
  readonly #found = new Map<string, Found[]>();
  /** Of single things, by kind and index. */
  readonly #single = new Map<string, string>();
  /** As people know them, by kind. */
  readonly #known = new Map<string, PartKind>();

  constructor(compilation: Compilation) {
    this.#compilation = compilation;
  }

  add(kind: PartKind, name: string, indices: readonly number[], cluster?: number): void {
    const one = { kind, indices, ...(cluster !== undefined && { cluster }) };
    this.#known.set(name, kind);
    if (indices.length === 1 && !this.#single.has(`${kind} ${indices[0]}`))
      this.#single.set(`${kind} ${indices[0]}`, name);
    this.#put(name, one);
    const short = name.slice(name.indexOf("/") + 1);
    if (short !== name) this.#put(short, one);
  }

  #put(name: string, found: Found): void {
    const key = asCompared(name);
    const all = this.#found.get(key) ?? [];
    if (!all.some((other) => isSame(other, found))) this.#found.set(key, [...all, found]);
  }

  /**
   * What a name stands for among things of these kinds; undefined, and reported, when that is nothing or not clear. A service
   * is meant before what it is made of, unless that is who asks, or some of several are wanted.
   */
  find(name: Name, kinds: readonly PartKind[], words: string, asking: Asking = {}): Found | undefined {
    const found = this.#find(name, kinds, words, asking);
    if (found !== undefined) this.#compilation.keepMeaning(name.path, () => this.namesOf(found));
    return found;
  }

  /** Voters are told as such, since they can be called like instances. */
  namesOf({ kind, indices }: Found): string[] {
    const names = indices.map((index) => this.#single.get(`${kind} ${index}`) ?? "");
    return kind === "quorum" ? names.map((name) => `the quorum ${name}`) : names;
  }

  #find(
    { name, path }: Name,
    kinds: readonly PartKind[],
    words: string,
    asking: Asking = {},
  ): Found | undefined {
    const { asker, reference } = asking;
    const isSome = reference?.amount !== undefined;
    const parts = this.#meanings(name, kinds, asker, isSome);
    if (parts.length === 1) return parts[0];
    if (parts.length === 0) {
      const candidates = () => this.candidates(kinds, asking);
      this.#compilation.reportUnknown(path, words, name, candidates, reference && textOf(reference));
      return undefined;
    }
    const full = [...this.#known.keys()].filter((one) => one.endsWith(`/${name}`) && this.has(one, kinds));
    const which = full.length > 1 ? `write ${full.join(isSome ? " + " : " or ")}` : "rename one of them";
    const both = [...new Set(parts.map(({ kind }) => KINDS[kind]))].join(" and ");
    this.#compilation.report(
      path,
      `${JSON.stringify(name)} is ambiguous, because it matches ${both}; ${which}`,
    );
    return undefined;
  }

  /** What a name can stand for; it resolves if there is exactly one meaning. */
  #meanings(name: string, kinds: readonly PartKind[], asker: string | undefined, isSome: boolean): Found[] {
    const all = this.#called(name, kinds);
    const promised = ["service", "quorum"].flatMap(
      (kind) => all.find((one) => one.kind === kind && !(kind === "service" && name === asker)) ?? [],
    );
    const parts = all.filter(({ kind }) => kind !== "service" && kind !== "quorum");
    return promised.length > 0 && (!isSome || parts.length === 0) ? [promised[0]] : parts;
  }

  /** What can be suggested among things of these kinds: only names that resolve, and that suit the key. */
  candidates(kinds: readonly PartKind[], { asker, reference, suits = () => true }: Asking = {}): Candidates {
    const hasAmount = reference?.amount !== undefined;
    const resolved = (name: string, isSome: boolean): Found[] => {
      const meanings = this.#meanings(name, kinds, asker, isSome);
      return meanings.length === 1 ? meanings : [];
    };
    const accepts = (names: readonly string[], isSome: boolean): boolean => {
      const found = names.flatMap((name) => resolved(name, isSome || hasAmount));
      if (found.length < names.length) return false;
      const kindsFound = [...new Set(found.map(({ kind }) => kind))];
      return kindsFound.every((kind) => {
        const indices = found.flatMap((one) => (one.kind === kind ? one.indices : []));
        return suits({ kind, indices }, isSome || hasAmount);
      });
    };
    const all = [...new Set(this.#namesOf(kinds))];
    return {
      all,
      names: all.filter((name) => accepts([name], false)),
      membersOf: (name) =>
        resolved(name, true).flatMap(({ kind, indices }) =>
          indices.map((index) => this.#single.get(`${kind} ${index}`) ?? name),
        ),
      accepts,
      canVote: (name) => this.#meanings(name, ["instance", "host", "domain"], asker, true).length === 1,
    };
  }

  /** As short as they are clear, and without the single ones of those that are counted. */
  *#namesOf(kinds: readonly PartKind[]): Iterable<string> {
    for (const [name, kind] of this.#known) {
      const group = name.replace(/-\d+$/, "");
      if (!kinds.includes(kind) || (group !== name && this.#known.has(group))) continue;
      const short = name.slice(name.indexOf("/") + 1);
      yield this.#called(short, kinds).length === 1 ? short : name;
    }
  }

  #called(name: string, kinds: readonly PartKind[]): Found[] {
    return (this.#found.get(asCompared(name)) ?? []).filter(({ kind }) => kinds.includes(kind));
  }

  /** All things of this name; none if there are none. */
  indicesOf(name: string, kinds: readonly PartKind[]): readonly number[] {
    return this.#called(name, kinds).flatMap(({ indices }) => indices);
  }

  /** Whether there is anything of this name among things of these kinds. */
  has(name: string, kinds: readonly PartKind[]): boolean {
    return this.#called(name, kinds).length > 0;
  }

  /** The parts a reference stands for and how many of them are needed; undefined, and reported, when it is wrong. */
  parts(
    reference: Reference,
    kinds: readonly PartKind[],
    words: string,
    asker?: string,
  ): { need: number; parts: Part[] } | undefined {
    const { names, path } = reference;
    const asking = { asker, reference };
    const found = names.flatMap((name) => this.#find({ name, path }, kinds, words, asking) ?? []);
    if (found.length < names.length) return undefined;
    for (const { indices } of found) this.#compilation.limits.take("ties", indices.length, path);
    const parts = found.flatMap(({ kind, indices }) => indices.map((index) => ({ kind, index })));
    const need = this.needOf(reference, parts.length);
    const isAll = need === parts.length && asker !== undefined && need > 1;
    this.#compilation.keepMeaning(path, () => {
      const [first, ...others] = found.flatMap((one) => this.namesOf(one));
      return [`${need < parts.length ? `any ${need} of ` : isAll ? "all of " : ""}${first}`, ...others];
    });
    return { need, parts };
  }

  /** How many of so many a reference asks for. */
  needOf({ amount, path }: Reference, all: number): number {
    if (amount === undefined) return all;
    // 80 % of 60 is 48, also when 0.8 * 60 is a little more in floating point.
    const need = amount.isShare ? Math.ceil(amount.value * all - 1e-9) : amount.value;
    if (need > all)
      this.#compilation.report(
        path,
        `this requires ${need} components, but the number available is only ${all}`,
      );
    return need;
  }
}

function textOf({ names, amount }: Reference): string {
  if (amount === undefined) return names.join(" + ");
  const need = amount.isShare ? `${Number((100 * amount.value).toPrecision(12))}%` : amount.value;
  return `${need} of ${names.join(" + ")}`;
}

/** `rack 2` and `rack-02` are `rack-2`. */
export function asCompared(name: string): string {
  return name.trim().replace(/[\s-]+0*(\d+)$/, "-$1");
}

function isSame(one: Found, other: Found): boolean {
  return (
    one.kind === other.kind &&
    one.indices.length === other.indices.length &&
    one.indices.every((index, i) => index === other.indices[i])
  );
}
