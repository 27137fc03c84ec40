/** References: names of things, with how many of them stand before: `worker`, `80% of worker`, `1 of feed + battery`. */
import { parseUnit } from "../../text/units.ts";
import { isMap, type Path, type RawMap, valueAt } from "../paths.ts";
import { type Given, Wrong } from "./given.ts";
import { kindOfName } from "./kinds.ts";
import { list, shortText, shown, type Type, text } from "./type.ts";

/** A name, and where it was written. */
export interface Name {
  readonly name: string;
  readonly path: Path;
}

export interface Reference {
  /** The names that stand in for each other; one as a rule. */
  readonly names: readonly string[];
  /** A number of them, or a share (0..1); all unless given. */
  readonly amount?: { readonly value: number; readonly isShare: boolean };
  readonly path: Path;
}

export const name: Type<Name> = {
  ...text,
  words: "a name",
  read: (given) => {
    if (isMap(given.value)) throw new Wrong("expected a name or a list of names");
    const name = text.read(given);
    given.refer(name);
    return { name, path: given.path };
  },
};

const WORDS = "a name, optionally with the required amount: 80% of worker, 1 of feed + battery";

export const reference: Type<Reference> = {
  ...text,
  words: WORDS,
  schema: { type: "string", examples: ["worker", "80% of worker", "1 of feed"] },
  read: (given) => {
    const remedy = isMap(given.value) && given.wantsRemedy ? insteadOfMap(given, given.value) : undefined;
    if (remedy !== undefined) throw new Wrong(remedy);
    if (typeof given.value !== "string") throw new Wrong(`${shown(given.value)} is not ${WORDS}`);
    const reference = parseReference(text.read(given));
    // Nobody is told to write what is no name.
    if (given.isTrial && reference.names.some(phraseOf)) throw new Wrong("no name");
    for (const name of reference.names) given.refer(name);
    return { ...reference, path: given.path };
  },
};

const AMOUNT_OF = /^([\d.]+ ?%?|all|any|one) of$/;

/** Also `{80% of: [small, large]}`, which means `80% of small + large` and holds more names than a line does. */
const referenceOfAnyLength: Type<Reference> = {
  ...reference,
  schema: {
    anyOf: [
      reference.schema,
      {
        type: "object",
        patternProperties: { [AMOUNT_OF.source]: { type: "array", items: text.schema, minItems: 1 } },
        additionalProperties: false,
        minProperties: 1,
        maxProperties: 1,
      },
    ],
  },
  read: (given) => {
    const [key = "", ...others] = isMap(given.value) ? Object.keys(given.value) : [];
    if (!AMOUNT_OF.test(key) || others.length > 0) return reference.read(given);
    const { amount } = parseReference(`${key} x`);
    const listed = given.at(key).read(names);
    // A name that is wrong has been reported.
    return listed && { names: listed.map(({ name }) => name), amount, path: given.path };
  },
};

export const references: Type<readonly Reference[]> = list(referenceOfAnyLength);
export const names: Type<readonly Name[]> = list(name);

/** How to write `{database: 1, web: 3}` or `{anyOf: [feed, battery]}`; undefined if the result would be invalid. */
function insteadOfMap(given: Given, written: RawMap): string | undefined {
  const entries = Object.entries(written);
  const [[, several] = []] = entries;
  const declared = declaredIn(given.whole);
  const isDeclared = (name: string) => declared.has(name.replace(/^.*\/|[\s-]\d+$/g, ""));
  if (entries.length === 1 && Array.isArray(several)) {
    const any = `1 of ${several.join(" + ")}`;
    const isValid = several.every((item) => typeof item === "string") && given.accepts(reference, any);
    return isValid && several.every(isDeclared)
      ? `expected a name, not a map; if any one of these is sufficient, write ${any}`
      : undefined;
  }
  const terms = entries.map(([name, amount]) => `${shortText(amount)} of ${name}`);
  if (
    !entries.every(([name, amount]) => isAmount(String(amount)) && isDeclared(name)) ||
    !given.accepts(references, terms)
  )
    return undefined;
  const isBare = terms.length === 1 || typeof given.path.at(-1) === "number";
  return `expected a name, not a map; write ${isBare ? terms.join(", ") : `[${terms.join(", ")}]`}`;
}

/** The names of the things that a scenario declares, and the kinds of its domains. */
function declaredIn({ domains, clusters, services }: RawMap): Set<string> {
  const keys = (things: unknown) => Object.keys(isMap(things) ? things : {});
  const below = (things: unknown, key: string) =>
    keys(things).flatMap((name) => keys(valueAt(things, [name, key])));
  return new Set([
    ...[domains, clusters, services].flatMap(keys),
    ...keys(domains).flatMap((name) => kindOfName(name) ?? []),
    ...below(clusters, "hosts"),
    ...below(clusters, "instances"),
    ...below(services, "quorum"),
  ]);
}

/** Amounts that are words. */
const AMOUNTS: Readonly<Record<string, string>> = { all: "100%", any: "1", one: "1" };

function parseReference(written: string): Omit<Reference, "path"> {
  const [, amount, rest] = /^(?:([\d.]+(?:\s*%)?|all|any|one)\s+of\s+)?(.*)$/s.exec(written.trim()) ?? [];
  const names = rest.split("+").map((one) => one.trim());
  if (names.includes("")) throw new Wrong(`a name is missing; write ${WORDS}`);
  const [, one] = /^\d+\s+(\D.*)$/.exec(rest) ?? [];
  if (amount === undefined) return { names };
  const needed = amountOf(amount);
  if (needed === undefined)
    throw new Wrong(
      `${amount} is not a valid amount; use a whole number such as 2, or a percentage such as 80%`,
    );
  if (one !== undefined)
    throw new Wrong(`only one amount is allowed; write ${amount} of ${one.replace(/^of\s+/, "")}`);
  return { names, amount: needed };
}

function amountOf(text: string): Reference["amount"] {
  const written = Object.hasOwn(AMOUNTS, text) ? AMOUNTS[text] : text;
  const isShare = written.endsWith("%");
  const share = isShare ? parseUnit(written, "percentage") : { value: Number(written) };
  const value = "value" in share ? share.value : Number.NaN;
  const isRight = isShare ? value > 0 && value <= 1 : Number.isInteger(value) && value > 0;
  return isRight ? { value, isShare } : undefined;
}

/** Whether a text can precede `of`. */
export function isAmount(text: string): boolean {
  return amountOf(text) !== undefined;
}

/** Several words where a name is expected: `9 worker`, `web and database`, `feed or battery`, `cooling for 20m`. */
export interface Phrase {
  /** As it is written, or "majority". */
  readonly amount?: string;
  readonly names: readonly string[];
  readonly duration?: string;
}

const PHRASE =
  /^(?:(?:at least |a (?=majority))?([\d.]+ ?%?|all|any|one|majority) (?:of )?)?(.*?)(?: for (.+))?$/;

/** The parts of a phrase; undefined for a plain name. */
export function phraseOf(written: string): Phrase | undefined {
  const [, amount, rest = "", duration] = PHRASE.exec(written.trim().replace(/\s+/g, " ")) ?? [];
  const names = rest.split(/[,+]| and | or /).map((name) => name.trim());
  if (amount === undefined && duration === undefined && names.length === 1) return undefined;
  return { amount: amount?.trim() ?? (rest.includes(" or ") ? "1" : undefined), names, duration };
}

/** `esx03..esx09`: all names between; any other text is one name. Those of a scenario count towards its limit. */
export function namesBetween(written: string, given?: Given): string[] {
  const [, stem, from, otherStem, to] =
    /^(.*?)(?<!\d)(\d+)\s*\.\.\s*(?!\s)(.*?)(?<!\d)(\d+)$/.exec(written) ?? [];
  if (stem === undefined) return [written];
  const [first, last] = [Number(from), Number(to)];
  if ((otherStem !== "" && otherStem !== stem) || !(last >= first)) {
    throw new Wrong(
      `${JSON.stringify(written)} is not a valid range of names; for example, write esx03..esx09`,
    );
  }
  given?.writeOut(last - first + 1);
  return Array.from(
    { length: last - first + 1 },
    (_, i) => `${stem}${String(first + i).padStart(from.length, "0")}`,
  );
}
