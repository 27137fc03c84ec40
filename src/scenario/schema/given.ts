/**
 * What stands at a place of a scenario: what a person wrote, over the facts that hold unless a person says otherwise. Types
 * read it; what they find wrong, and where each value is from, is kept on the way.
 */
import { type Fact, type Facts, isFact } from "../../catalog/fact.ts";
import { isMap, type Path, pathText, type RawMap } from "../paths.ts";

/** What is wrong with a value, for a person. Whoever throws it needs not know where the value stands. */
export class Wrong extends Error {
  /** The key is wrong rather than its value. */
  readonly atKey: boolean;

  constructor(message: string, atKey = false) {
    super(message);
    this.atKey = atKey;
  }
}

/** Whether `parse` returns without throwing Wrong: a suggestion is tried before it is made. */
export function succeeds(parse: () => unknown): boolean {
  try {
    parse();
    return true;
  } catch (error) {
    if (error instanceof Wrong) return false;
    throw error;
  }
}

/** A problem at a path; `atKey` points at the last key itself rather than at its value. */
export interface Finding {
  readonly path: Path;
  readonly message: string;
  readonly atKey?: boolean;
  /** It was right in 0.1.0. */
  readonly isOld?: boolean;
}

export type Origin = "set by you" | "field data" | "platform default" | "default" | "assumption";

/** A value in force, as `quorate explain` prints it. */
export interface ExplainedValue {
  /** The part of the scenario it belongs to, as a path: "clusters.prod". */
  readonly section: string;
  /** Full path. */
  readonly path: string;
  /** As written in a scenario. */
  readonly value: string;
  readonly origin: Origin;
  readonly source?: string;
  /** What the value is. */
  readonly meaning?: string;
  /** Of names: what they were found to be. */
  readonly standsFor?: string;
}

/** What is found while a scenario is read. */
export class Reading {
  readonly findings: Finding[] = [];
  /** Names of things, where they are referred to. */
  readonly names: { readonly name: string; readonly path: Path }[] = [];
  /** Whether something can be written is tried; nobody reads what is found. */
  readonly isTrial: boolean;
  readonly values: ExplainedValue[] = [];
  /** What is in force, as a scenario that says everything would write it. */
  readonly raw: RawMap = {};
  /** Names that rows such as esx03..esx09 stand for. */
  writtenOut = 0;
  /** The whole scenario as it is written. */
  whole: RawMap = {};

  constructor(isTrial = false) {
    this.isTrial = isTrial;
  }

  /** Puts a value in force where it stands, making maps on the way. */
  keep(path: Path, value: unknown): void {
    let parent = this.raw;
    for (const key of path.slice(0, -1)) {
      if (!isMap(parent[key])) parent[key] = {};
      parent = parent[key] as RawMap;
    }
    // What is put below it later is not put into what a person wrote, which is read again when something is tried.
    parent[path[path.length - 1]] = typeof value === "object" ? structuredClone(value) : value;
  }
}

/** For so many problems a remedy is looked for, which can take a look at all names; ten are told. */
export const REMEDIES_MAX = 100;

const WRITTEN_OUT_MAX = 250_000;

export interface Reader<T> {
  read(given: Given): T;
}

export class Given {
  readonly path: Path;
  /** Undefined where a person wrote nothing. */
  readonly written: unknown;
  readonly facts: Fact | Facts | undefined;
  readonly #reading: Reading;
  /** Of the facts. */
  readonly #origin: Origin;
  readonly #meaning: string | undefined;

  constructor(
    reading: Reading,
    path: Path,
    written: unknown,
    facts?: Fact | Facts,
    origin: Origin = "default",
    meaning?: string,
  ) {
    this.#reading = reading;
    this.path = path;
    this.written = written;
    this.facts = facts;
    this.#origin = origin;
    this.#meaning = meaning;
    if (path.length === 0 && isMap(written)) reading.whole = written;
  }

  /** The whole scenario as it is written, so that a suggestion can use its names. */
  get whole(): RawMap {
    return this.#reading.whole;
  }

  /** What is in force here if it is a single value. */
  get value(): unknown {
    return this.written ?? (isFact(this.facts) ? this.facts.value : undefined);
  }

  get isAbsent(): boolean {
    return this.written === undefined && this.facts === undefined;
  }

  /** Nothing was found wrong so far, here or elsewhere: what was read can be relied on. */
  get isRight(): boolean {
    return this.#reading.findings.length === 0;
  }

  /** Somebody may read what is proposed. */
  get wantsRemedy(): boolean {
    return !this.isTrial && this.#reading.findings.length < REMEDIES_MAX;
  }

  get isTrial(): boolean {
    return this.#reading.isTrial;
  }

  /** Whether a person could write this here. */
  accepts(type: Reader<unknown>, written: unknown): boolean {
    const trial = new Reading(true);
    new Given(trial, this.path, written, this.facts, this.#origin).read(type);
    return trial.findings.length === 0;
  }

  /** What is under a key; `otherwise` holds if neither a person nor the facts around it say anything. */
  at(key: string | number, meaning = this.#meaning, otherwise?: Fact): Given {
    const facts = this.#factsAt(key);
    return new Given(
      this.#reading,
      [...this.path, key],
      under(this.written, key),
      facts ?? otherwise,
      facts === undefined ? "default" : this.#origin,
      meaning,
    );
  }

  /** Of a fact that is a map, as of a person's, each part is a value; what a person wrote stands alone. */
  #factsAt(key: string | number): Fact | Facts | undefined {
    if (this.facts === undefined) return undefined;
    if (!isFact(this.facts)) return Object.hasOwn(this.facts, key) ? this.facts[key] : undefined;
    const value = this.written === undefined ? under(this.facts.value, key) : undefined;
    return value === undefined ? undefined : { ...this.facts, value: value as Fact["value"] };
  }

  /** The same place with other facts under what a person wrote. */
  with(facts: Facts, origin = this.#origin): Given {
    return new Given(this.#reading, this.path, this.written, facts, origin, this.#meaning);
  }

  /** The same place as if a person had written something else. */
  as(written: unknown): Given {
    return new Given(this.#reading, this.path, written, this.facts, this.#origin, this.#meaning);
  }

  /** Reads what is here. What is wrong is kept, and the value is then of no use: nobody gets a scenario with findings. */
  read<T>(type: Reader<T>): T {
    try {
      if (this.written === null)
        throw new Wrong(blankMissing(this.path) ?? "the value is empty; write a value or remove the key");
      return type.read(this);
    } catch (error) {
      if (!(error instanceof Wrong)) throw error;
      this.report(error.message, [], error.atKey);
      return undefined as T;
    }
  }

  report(message: string, below: Path = [], atKey = false, isOld = false): void {
    this.#reading.findings.push({ path: [...this.path, ...below], message, atKey, isOld });
  }

  /** Keeps that a person refers to something by its name. */
  refer(name: string): void {
    if (this.written !== undefined) this.#reading.names.push({ name, path: this.path });
  }

  /** Counts names that are about to be written out. Throws Wrong when the scenario has too many. */
  writeOut(count: number): void {
    this.#reading.writtenOut += count;
    if (this.#reading.writtenOut > WRITTEN_OUT_MAX)
      throw new Wrong(
        `name ranges expand to more than ${WRITTEN_OUT_MAX.toLocaleString("en-US")} names; shorten this range`,
      );
  }

  /** Keeps where the value in force is from. */
  tell(value: string): void {
    const isOwn = this.written !== undefined || !isFact(this.facts);
    const { source, isAssumed } = isOwn ? {} : (this.facts as Partial<Fact>);
    // What does nothing needs no telling.
    if (source === "") return;
    this.#reading.keep(this.path, this.value);
    this.#reading.values.push({
      section: pathText(this.path.slice(0, Math.min(sectionDepth(this.path), this.path.length - 1))),
      path: pathText(this.path),
      value,
      origin: isOwn ? "set by you" : isAssumed ? "assumption" : this.#origin,
      ...(source !== undefined && { source }),
      ...(this.#meaning !== undefined && { meaning: this.#meaning }),
    });
  }
}

/** `count:1` is a name for YAML, with nothing behind it. */
export function blankMissing(path: Path): string | undefined {
  const [, before, after] = /^(\w+):(.+)$/.exec(String(path.at(-1))) ?? [];
  return after === undefined
    ? undefined
    : `a space is missing after the colon; write \`${before}: ${after}\``;
}

function under(value: unknown, key: string | number): unknown {
  if (Array.isArray(value)) return value[Number(key)];
  return isMap(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

/** What has many values of its own, below a cluster or service. */
const SECTIONS = ["platform", "hosts", "instances", "pools", "policies", "quorum"];

/** Keys of a path that name its section: `horizon` none, `domains.rack`, one group of hosts or instances. */
function sectionDepth(path: Path): number {
  return SECTIONS.includes(String(path[2])) ? 4 : 2;
}
