/**
 * Lists the words that need not be redacted from an error about an included file, even if the file contains
 * them.
 */
import { isMap } from "../paths.ts";
import { DOMAIN_KINDS } from "../schema/kinds.ts";
import { scenarioJsonSchema } from "../schema/scenario.ts";

/**
 * Matches each word in a message or a YAML scalar. A word may contain digits, dots, hyphens and percent
 * signs.
 */
export const WORD_PATTERN = /[\p{L}\p{N}_](?:[\p{L}\p{N}_.%-]*[\p{L}\p{N}_%])?/gu;

/**
 * Words that error messages use, but that may not occur in the scenario's JSON Schema or its descriptions.
 */
const MESSAGE_WORDS = `above accepts allowed already amount applies because belongs below cannot characters check
  circular combined contains correct defined depend depends different distribution effects either enough entry
  exactly example exceed exceeds expected false fewer greater here increase instead invalid item keys known lacks
  large larger least less letters limits lists longer many matches mean missing more most move must need
  negative nothing null occur options quotes refers remove rename replace require requires separate settings
  several shorter smaller specify supported than there these true unknown valid whole would write`;

let vocabulary: ReadonlySet<string> | undefined;

/**
 * Returns whether `word` is part of the scenario language or of quorate's error messages, and so need not be
 * redacted.
 */
export function isScenarioVocabulary(word: string): boolean {
  vocabulary ??= new Set(
    `${JSON.stringify(scenarioJsonSchema())} ${Object.keys(DOMAIN_KINDS)} ${MESSAGE_WORDS}`
      .match(WORD_PATTERN)
      ?.filter((each) => !/^\d/.test(each)),
  );
  return vocabulary.has(word);
}

/**
 * Returns a predicate that tests whether the unvalidated scenario `data` defines a name. Numbered members of
 * a group, such as `esx-02`, count as defined.
 */
export function definedNamePredicate(data: unknown): (name: string) => boolean {
  const under = (parents: readonly unknown[], ...keys: string[]): [string, unknown][] =>
    parents
      .filter(isMap)
      .flatMap((parent) => keys.map((key) => parent[key]))
      .filter(isMap)
      .flatMap(Object.entries);
  const valuesOf = (entries: [string, unknown][]): unknown[] => entries.map(([, value]) => value);
  const clusters = valuesOf(under([data], "clusters"));
  const placed = [...under([data], "domains"), ...under(clusters, "hosts")];
  const entries = [
    ...placed,
    ...under([data], "clusters", "services", "people", "changes"),
    ...under(clusters, "instances", "pools"),
  ];
  const members = valuesOf(under(valuesOf(placed), "in"))
    .flat()
    .filter((name) => typeof name === "string");
  const keys = [...entries, ...under(valuesOf(entries), "failures", "quorum")].map(([key]) => key);
  const names = new Set([...keys, ...members]);
  const ranges = [
    ...members.flatMap((member) => {
      const [from, to] = member.split("..").map((end) => numbered(end.trim()));
      return to === undefined ? [] : { stem: from.stem, from: from.number, to: to.number };
    }),
    ...entries.map(([key, spec]) => ({
      stem: `${key}-`,
      from: 1,
      to: countOf(isMap(spec) ? (spec.count ?? 1) : spec),
    })),
  ];
  const isDefined = (name: string): boolean => {
    const { stem, number } = numbered(name);
    return (
      names.has(name) ||
      ranges.some((range) => range.stem === stem && number >= range.from && number <= range.to)
    );
  };
  return (name) => name.split("/").every(isDefined);
}

function numbered(name: string): { stem: string; number: number } {
  const stem = name.replace(/\d{1,9}$/, "");
  return { stem, number: Number.parseInt(name.slice(stem.length), 10) };
}

function countOf(written: unknown): number {
  return typeof written === "number" ? written : 0;
}
