/** References: names of things, with how many of them stand before: `worker`, `80% of worker`, `1 of feed + battery`. */
import { parseUnit } from "../../text/units.ts";
import { isMap, type Path, type RawMap } from "../paths.ts";
import { type Given, Wrong } from "./given.ts";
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
    if (isMap(given.value)) throw new Wrong("a name is needed, or several in a list");
    const name = text.read(given);
    given.refer(name);
    return { name, path: given.path };
  },
};

const WORDS = "a name, or 80% of worker, 1 of feed + battery";

export const reference: Type<Reference> = {
  ...text,
  words: WORDS,
  schema: { type: "string", examples: ["worker", "80% of worker", "1 of feed"] },
  read: (given) => {
    if (isMap(given.value) && Object.values(given.value).every(isAmount))
      throw new Wrong(`write ${asList(given.value)}`);
    const [several, ...others] = isMap(given.value) ? Object.values(given.value) : [];
    if (Array.isArray(several) && others.length === 0)
      throw new Wrong(`if one of them will do, write 1 of ${several.join(" + ")}`);
    if (typeof given.value !== "string") throw new Wrong(`${shown(given.value)} is not ${WORDS}`);
    const reference = parseReference(text.read(given));
    // Nobody is told to write what is no name.
    if (given.isTrial && reference.names.some(remedyFor)) throw new Wrong("no name");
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

const isAmount = (written: unknown) => /^\d+%?$/.test(String(written));

/** `{database: 1, web: 3}` as it is written. */
function asList(amounts: RawMap): string {
  return `[${Object.entries(amounts)
    .map(([name, amount]) => `${shortText(amount)} of ${name}`)
    .join(", ")}]`;
}

/** Amounts that are words. */
const AMOUNTS: Readonly<Record<string, string>> = { all: "100%", any: "1", one: "1" };

function parseReference(written: string): Omit<Reference, "path"> {
  const [, amount, rest] = /^(?:([\d.]+(?:\s*%)?|all|any|one)\s+of\s+)?(.*)$/s.exec(written.trim()) ?? [];
  const names = rest.split("+").map((one) => one.trim());
  if (names.includes("")) throw new Wrong(`a name is missing; write ${WORDS}`);
  const [, one] = /^\d+\s+(\D.*)$/.exec(rest) ?? [];
  if (amount !== undefined && one !== undefined) throw new Wrong(`write ${amount} of ${one}`);
  return amount === undefined ? { names } : { names, amount: amountOf(AMOUNTS[amount] ?? amount) };
}

function amountOf(written: string): NonNullable<Reference["amount"]> {
  const isShare = written.endsWith("%");
  const share = isShare ? parseUnit(written, "percentage") : { value: Number(written) };
  const value = "value" in share ? share.value : Number.NaN;
  const isRight = isShare ? value > 0 && value <= 1 : Number.isInteger(value) && value > 0;
  if (isRight) return { value, isShare };
  throw new Wrong(`${written} is not how many are needed: a whole number such as 2, or a share such as 80%`);
}

/** How to write what is no name: `9 worker`, `all vm`, `web and database`, `feed or battery`, `cooling for 20m`. */
export function remedyFor(written: string): string | undefined {
  const [, amount, name = "NAME"] =
    /^(?:at least\s+)?([\d.]+\s*%?|all|any|one)(?:\s+(?:of\s+)?(\D.*))?$/.exec(written) ?? [];
  if (amount !== undefined) return `write ${amount} of ${name}`;
  const [, voters] = /^(?:a\s+)?majority\s+of\s+(.+)$/.exec(written) ?? [];
  if (voters !== undefined)
    return `a majority of voters is a quorum of the service: quorum: {${voters}: ${voters}}`;
  const [, without, time] = /^(.+)\s+for\s+(.+)$/.exec(written) ?? [];
  if (without !== undefined) return `how long it can be missing is said there: ${without}: {lasts: ${time}}`;
  if (written.includes(" or ")) return "where one of several will do, write 1 of feed + battery";
  return /,| and /.test(written) ? "several stand in a list: [database, 2 of worker]" : undefined;
}

/** `esx03..esx09`: all names between; any other text is one name. Those of a scenario count towards its limit. */
export function namesBetween(written: string, given?: Given): string[] {
  const [, stem, from, otherStem, to] =
    /^(.*?)(?<!\d)(\d+)\s*\.\.\s*(?!\s)(.*?)(?<!\d)(\d+)$/.exec(written) ?? [];
  if (stem === undefined) return [written];
  const [first, last] = [Number(from), Number(to)];
  if ((otherStem !== "" && otherStem !== stem) || !(last >= first)) {
    throw new Wrong(`${JSON.stringify(written)} is no row of names; write esx03..esx09`);
  }
  given?.writeOut(last - first + 1);
  return Array.from(
    { length: last - first + 1 },
    (_, i) => `${stem}${String(first + i).padStart(from.length, "0")}`,
  );
}
