/**
 * Resolves the names in a scenario to components. Hosts and instances are named `cluster/name`, or just
 * `name` if that is unique. A numbered name also matches with a space or without leading zeros (`rack 2`,
 * `esx-3`). A prefix such as `domains/` selects one kind of component, if several kinds share a name.
 */
import { entryIn } from "../../kernel/entry-in.ts";
import type { ComponentRef } from "../../model/services.ts";
import type { KeyPath } from "../paths.ts";
import type { ComponentReference, NameAtPath } from "../schema/reference.ts";
import { isPlainVmSelector, type ListedVm, vmSelector } from "../schema/vms.ts";
import type { Copies } from "./copies.ts";
import { type NameMatch, nearestMatches, withMatchesOfCopiesMerged } from "./copy-matches.ts";
import type { ModelSizeLimiter } from "./limits.ts";
import type { NameSuggestionCandidates } from "./name-suggestions.ts";

export type { NameMatch };

export type ComponentKind = ComponentRef["kind"];

/** The context in which a name is looked up. */
interface LookupOptions {
  /**
   * The name of the service whose definition contains the name being looked up. That service is excluded from
   * the matches, so that it cannot depend on itself.
   */
  readonly referrer?: string;
  /** The whole dependency expression in which the name occurs, such as `1 of feed + battery`. */
  readonly reference?: ComponentReference;
  /**
   * Returns whether `found` is valid at the scenario key being read, so that it may be suggested as the
   * correction of an unknown name. `hasAmount` is true if an amount such as `1 of` precedes the names.
   */
  readonly suits?: (found: NameMatch, hasAmount: boolean) => boolean;
  /** Set if the caller finds the nearest match for each component, even inside a copy. */
  readonly isUnscoped?: true;
}

const KINDS: Readonly<Record<ComponentKind, string>> = {
  host: "hosts",
  instance: "instances",
  domain: "a domain",
  quorum: "a quorum",
  service: "a service",
};

/**
 * The methods of `Compilation` that name lookups call to report errors and to record what each name resolved
 * to. They are documented on that class.
 */
interface LookupReporter {
  readonly limits: ModelSizeLimiter;
  readonly copies: Copies;
  report(path: KeyPath, message: string): void;
  reportUnknown(
    path: KeyPath,
    kind: string,
    name: string,
    known: () => NameSuggestionCandidates,
    written?: string,
  ): void;
  recordResolution(path: KeyPath, names: () => readonly string[]): void;
}

/** The name table of a scenario. It reports unknown and ambiguous names. */
export class ScenarioNameTable {
  readonly #reporter: LookupReporter;
  /**
   * Maps each name, in normalized spelling, to the components that it can refer to. An ambiguous name has
   * several entries.
   */
  readonly #matches = new Map<string, NameMatch[]>();
  /** The name of each individual component, keyed by its kind and index. */
  readonly #componentNames = new Map<string, string>();
  /** The kind of each registered name, keyed by its original spelling. */
  readonly #known = new Map<string, ComponentKind>();

  readonly #vms: { readonly vm: ListedVm; readonly instance: number }[] = [];
  /** Maps the lower-case name of each real VM to the indexes of the instances with that name. */
  readonly #vmsByName = new Map<string, number[]>();
  /** Caches the instances matched by each VM name, pattern, folder or tag that the scenario has used. */
  readonly #selections = new Map<string, NameMatch[]>();
  /** The location of the copy whose definition is being compiled. */
  #place: number | undefined;

  constructor(reporter: LookupReporter) {
    this.#reporter = reporter;
  }

  add(kind: ComponentKind, name: string, indices: readonly number[], cluster?: number): void {
    const [owner] = name.split("/", 1);
    const copied =
      kind === "host" || kind === "instance" ? this.#reporter.copies.entryOfCluster(owner) : undefined;
    const entry = copied && copied + name.slice(owner.length);
    const match = { kind, indices, ...(cluster !== undefined && { cluster }), ...(entry && { entry }) };
    if (entry) this.#put(entry, match);
    this.#known.set(entry || name, kind);
    if (indices.length === 1 && !this.#componentNames.has(`${kind} ${indices[0]}`))
      this.#componentNames.set(`${kind} ${indices[0]}`, name);
    this.#put(name, match);
    const short = name.slice(name.indexOf("/") + 1);
    if (short !== name) this.#put(short, match);
  }

  /** Runs `task`, in which each name means the match that is nearest to `place`, if that is defined. */
  within<T>(place: number | undefined, task: () => T): T {
    const outer = this.#place;
    this.#place = place;
    try {
      return task();
    } finally {
      this.#place = outer;
    }
  }

  addVm(vm: ListedVm, instance: number): void {
    this.#vms.push({ vm, instance });
    const name = vm.name.toLowerCase();
    this.#vmsByName.set(name, [...(this.#vmsByName.get(name) ?? []), instance]);
  }

  listedVms(): readonly { readonly vm: ListedVm; readonly instance: number }[] {
    return this.#vms;
  }

  /** Returns the listed VMs that the scenario has selected so far by name, folder or tag. */
  selectedVms(): readonly { readonly vm: ListedVm; readonly instance: number }[] {
    const selected = new Set([...this.#selections.values()].flat().flatMap(({ indices }) => indices));
    return this.#vms.filter(({ instance }) => selected.has(instance));
  }

  #put(name: string, found: NameMatch): void {
    const key = normalizeName(name);
    const existing = entryIn(this.#matches, key, () => []);
    if (!existing.some((other) => isSame(other, found))) existing.push(found);
  }

  /**
   * Returns the components of the given `kinds` that `name` refers to. If the name is unknown or ambiguous,
   * reports an error and returns undefined. `kindsText` describes the kinds in that error.
   *
   * A service and an instance group can both be called `web`. The name then means the service. It means the
   * instances only in `1 of web` and similar counts, or within the service's own definition.
   */
  find(
    name: NameAtPath,
    kinds: readonly ComponentKind[],
    kindsText: string,
    lookup: LookupOptions = {},
  ): NameMatch | undefined {
    const found = this.#find(name, kinds, kindsText, lookup);
    if (found !== undefined) this.#reporter.recordResolution(name.path, () => this.namesOf(found));
    return found;
  }

  /**
   * Returns the name of each matched component. Quorums are labeled, because they can share a name with
   * instances.
   */
  namesOf({ kind, indices }: NameMatch): string[] {
    const names = indices.map((index) => this.#componentNames.get(`${kind} ${index}`) ?? "");
    return kind === "quorum" ? names.map((name) => `the quorum ${name}`) : names;
  }

  #find(
    { name, path }: NameAtPath,
    kinds: readonly ComponentKind[],
    kindsText: string,
    lookup: LookupOptions = {},
  ): NameMatch | undefined {
    const { referrer, reference } = lookup;
    const hasAmount = reference?.amount !== undefined;
    const place = lookup.isUnscoped ? undefined : (this.#place ?? this.#reporter.copies.placeAt(path));
    const parts = this.within(place, () => this.#meanings(name, kinds, referrer, hasAmount));
    if (parts.length === 1) return parts[0];
    if (parts.length === 0) {
      const candidates = () => this.candidates(kinds, lookup);
      this.#reporter.reportUnknown(path, kindsText, name, candidates, reference && textOf(reference));
      return undefined;
    }
    const full = [...this.#known.keys()].filter(
      (known) => known.endsWith(`/${name}`) && this.has(known, kinds),
    );
    const prefixed = [...new Set(parts.map(({ kind }) => `${kind}s/${name}`))];
    const remedy = prefixed.length > 1 ? `write ${prefixed.join(" or ")}` : "rename one of them";
    const which = full.length > 1 ? `write ${full.join(hasAmount ? " + " : " or ")}` : remedy;
    const both = [...new Set(parts.map(({ kind }) => KINDS[kind]))].join(" and ");
    this.#reporter.report(path, `${JSON.stringify(name)} is ambiguous, because it matches ${both}; ${which}`);
    return undefined;
  }

  /**
   * Returns the candidate meanings of `name`: a service, a quorum, or groups of components. More than one
   * means that the name is ambiguous.
   */
  #meanings(
    name: string,
    kinds: readonly ComponentKind[],
    referrer: string | undefined,
    hasAmount: boolean,
  ): NameMatch[] {
    const matches = this.#lookUp(name, kinds);
    const servicesAndQuorums = ["service", "quorum"].flatMap(
      (kind) =>
        matches.find((match) => match.kind === kind && !(kind === "service" && name === referrer)) ?? [],
    );
    const parts = matches.filter(({ kind }) => kind !== "service" && kind !== "quorum");
    // A service may have the same name as a real VM that it needs. In that service's own definition, the name
    // refers to the VM.
    if (name === referrer && servicesAndQuorums.length + parts.length === 0) return this.#select(name);
    return servicesAndQuorums.length > 0 && (!hasAmount || parts.length === 0)
      ? [servicesAndQuorums[0]]
      : parts;
  }

  /**
   * Returns the names to suggest in place of an unknown name: those that unambiguously refer to components of
   * the given `kinds` and are valid at the scenario key being read.
   */
  candidates(
    kinds: readonly ComponentKind[],
    { referrer, reference, suits = () => true }: LookupOptions = {},
  ): NameSuggestionCandidates {
    const hasAmount = reference?.amount !== undefined;
    const resolved = (name: string, withAmount: boolean): NameMatch[] => {
      const meanings = this.#meanings(name, kinds, referrer, withAmount);
      return meanings.length === 1 ? meanings : [];
    };
    const accepts = (names: readonly string[], withAmount: boolean): boolean => {
      const found = names.flatMap((name) => resolved(name, withAmount || hasAmount));
      if (found.length < names.length) return false;
      const kindsFound = [...new Set(found.map(({ kind }) => kind))];
      return kindsFound.every((kind) => {
        const indices = found.flatMap((match) => (match.kind === kind ? match.indices : []));
        return suits({ kind, indices }, withAmount || hasAmount);
      });
    };
    const all = [...new Set(this.#namesOf(kinds))];
    return {
      all,
      names: all.filter((name) => accepts([name], false)),
      membersOf: (name) =>
        resolved(name, true).flatMap(({ kind, indices }) =>
          indices.map((index) => this.#componentNames.get(`${kind} ${index}`) ?? name),
        ),
      accepts,
      canVote: (name) => this.#meanings(name, ["instance", "host", "domain"], referrer, true).length === 1,
    };
  }

  /**
   * Yields the names of the given `kinds`, such as `esx` for `prod/esx`. The cluster prefix is kept only if
   * the name would be ambiguous without it. The group `rack` is yielded, but its members, such as `rack-1`,
   * are skipped.
   */
  *#namesOf(kinds: readonly ComponentKind[]): Iterable<string> {
    for (const [name, kind] of this.#known) {
      const group = name.replace(/-\d+$/, "");
      if (!kinds.includes(kind) || (group !== name && this.#known.has(group))) continue;
      const short = name.slice(name.indexOf("/") + 1);
      yield this.#lookUp(short, kinds).length === 1 ? short : name;
    }
  }

  #lookUp(name: string, kinds: readonly ComponentKind[]): readonly NameMatch[] {
    const matches = this.#allMatches(name, kinds);
    const place = this.#place;
    return withMatchesOfCopiesMerged(
      place === undefined ? matches : nearestMatches(this.#reporter.copies, matches, place),
    );
  }

  #allMatches(name: string, kinds: readonly ComponentKind[]): NameMatch[] {
    const prefixed = name.includes("s/") && kinds.find((kind) => name.startsWith(`${kind}s/`));
    if (prefixed && !this.#matches.has(normalizeName(name)))
      return this.#allMatches(name.slice(name.indexOf("/") + 1), [prefixed]);
    const matches =
      this.#matches.get(normalizeName(name)) ?? (kinds.includes("instance") ? this.#select(name) : []);
    return matches.filter(({ kind }) => kinds.includes(kind));
  }

  #select(name: string): NameMatch[] {
    const known = this.#selections.get(name);
    if (known !== undefined || this.#vms.length === 0) return known ?? [];
    const selects = vmSelector(name);
    const indices = isPlainVmSelector(name)
      ? (this.#vmsByName.get(name.toLowerCase()) ?? [])
      : this.#vms.filter(({ vm }) => selects(vm)).map(({ instance }) => instance);
    const found: NameMatch[] = indices.length === 0 ? [] : [{ kind: "instance", indices }];
    this.#selections.set(name, found);
    return found;
  }

  /**
   * Returns the indices of all components of the given `kinds` that `name` matches, without reporting errors.
   */
  indicesOf(name: string, kinds: readonly ComponentKind[]): readonly number[] {
    return this.#lookUp(name, kinds).flatMap(({ indices }) => indices);
  }

  /** Returns whether `name` matches any component of the given `kinds`. */
  has(name: string, kinds: readonly ComponentKind[]): boolean {
    return this.#allMatches(name, kinds).length > 0;
  }

  /**
   * Returns the components that `reference` names and how many of them are required. Reports an unknown or
   * ambiguous name and returns undefined.
   */
  parts(
    reference: ComponentReference,
    kinds: readonly ComponentKind[],
    kindsText: string,
    referrer?: string,
    areAllNeeded = true,
  ): { need: number; parts: ComponentRef[] } | undefined {
    const { names, path } = reference;
    const lookup = { referrer, reference };
    const found = names.flatMap((name) => this.#find({ name, path }, kinds, kindsText, lookup) ?? []);
    if (found.length < names.length) return undefined;
    for (const { indices } of found) this.#reporter.limits.take("ties", indices.length, path);
    const listed = found.flatMap(({ kind, indices }) => indices.map((index) => ({ kind, index })));
    // A VM that several patterns or tags select counts once.
    const parts = names.some((name) => this.#selections.get(name)?.length)
      ? [...new Map(listed.map((part) => [`${part.kind} ${part.index}`, part])).values()]
      : listed;
    const need = this.needOf(reference, parts.length);
    const isAll = areAllNeeded && need === parts.length && referrer !== undefined && need > 1;
    this.#reporter.recordResolution(path, () => {
      const [first, ...others] = found.flatMap((match) => this.namesOf(match));
      return [`${need < parts.length ? `any ${need} of ` : isAll ? "all of " : ""}${first}`, ...others];
    });
    return { need, parts };
  }

  /**
   * Returns how many of the `total` matching components must be up, such as 2 for the scenario text `2 of
   * feed`. Reports an error if more are required than exist.
   */
  needOf({ amount, path }: ComponentReference, total: number): number {
    if (amount === undefined) return total;
    // Subtract 1e-9 so that a floating-point error in `amount.value * total` does not round the result up to
    // the next integer.
    const need = amount.isShare ? Math.ceil(amount.value * total - 1e-9) : amount.value;
    if (need > total)
      this.#reporter.report(
        path,
        `this requires ${need} components, but the number available is only ${total}`,
      );
    return need;
  }
}

function textOf({ names, amount }: ComponentReference): string {
  if (amount === undefined) return names.join(" + ");
  const need = amount.isShare ? `${Number((100 * amount.value).toPrecision(12))}%` : amount.value;
  return `${need} of ${names.join(" + ")}`;
}

/** Normalizes a name for comparison, so that `rack 2` and `rack-02` both become `rack-2`. */
export function normalizeName(name: string): string {
  return name.trim().replace(/[\s-]+0*(\d+)$/, "-$1");
}

function isSame(match: NameMatch, other: NameMatch): boolean {
  return (
    match.kind === other.kind &&
    match.indices.length === other.indices.length &&
    match.indices.every((index, i) => index === other.indices[i])
  );
}
