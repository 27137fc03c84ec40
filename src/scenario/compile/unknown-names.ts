/**
 * Suggestions for a name that does not resolve. Each key has its own grammar (only `needs` takes an amount, only some keys
 * take a list) and accepts its own kinds of things, so a suggestion is built from what is valid at that key.
 */
import { listed, nearest } from "../../text/nearest.ts";
import { parseUnit } from "../../text/units.ts";
import type { Path } from "../paths.ts";
import { kindOfName } from "../schema/kinds.ts";
import { isAmount, type Phrase, phraseOf } from "../schema/reference.ts";

/** What can be named at one key. */
export interface Candidates {
  /** All names of the right kinds, without the numbered members of groups. */
  readonly all: readonly string[];
  /** Those of them that are valid at the key by themselves. */
  readonly names: readonly string[];
  /** The single things that a name stands for; empty if it does not resolve. */
  membersOf(name: string): readonly string[];
  /** Whether these names are valid together; `isSome` if an amount precedes them. */
  accepts(names: readonly string[], isSome: boolean): boolean;
  /** Whether the things of this name can be members of a quorum. */
  canVote(name: string): boolean;
}

const NONE: Candidates = {
  all: [],
  names: [],
  membersOf: () => [],
  accepts: () => false,
  canVote: () => false,
};

/** Plain words, each valid by itself, before other candidates. */
export function withWords(words: readonly string[], others: Candidates = NONE): Candidates {
  return {
    all: [...words, ...others.all],
    names: [...words, ...others.names],
    membersOf: (name) => (words.includes(name) ? [name] : others.membersOf(name)),
    accepts: (names, isSome) => names.every((name) => words.includes(name)) || others.accepts(names, isSome),
    canVote: others.canVote,
  };
}

const LIST_KEYS = ["needs", "in", "to", "fail", "maintain", "quorum", "instances"];
/** At these keys a group means all of its members, so `1 of rack` becomes `rack-1` and not `rack`. */
const MEMBER_KEYS = ["in", "fail", "maintain", "witness", "storage"];
const MEMBERS_MAX = 5;

/** What to write for `name`; `written` is the whole value if the name is only a part of it. */
export function remedyForName(name: string, written: string, path: Path, candidates: Candidates): string {
  const phrase = phraseOf(name) && phraseOf(written);
  if (phrase === undefined) return nearName(name, candidates);
  return rephrased(phrase, path, candidates) ?? listed(candidates.names);
}

/** The names of a phrase with typing errors corrected; undefined if one of them matches nothing. */
export function namesOfPhrase({ names }: Phrase, candidates: Candidates): string[] | undefined {
  const known = names.flatMap((name) =>
    candidates.membersOf(name).length > 0 ? name : (corrected(name, candidates) ?? []),
  );
  return known.length === names.length ? [...new Set(known)] : undefined;
}

function nearName(name: string, candidates: Candidates): string {
  const near = corrected(name, candidates);
  if (near !== undefined) return `did you mean ${JSON.stringify(near)}?`;
  // For `rack-9` the members of `rack` are the choices; the group itself would mean all of them.
  const group = nearest(name.replace(NUMBERED, ""), candidates.all);
  const members = group === undefined ? [] : candidates.membersOf(group);
  const valid = members.filter((member) => candidates.accepts([member], false));
  return listed(valid.length > 0 ? valid : candidates.names);
}

const NUMBERED = /[\s-]\d+$/;

/** The valid name that was probably meant. A cluster before it and a number after it are kept. */
function corrected(name: string, candidates: Candidates): string | undefined {
  const { names } = candidates;
  // `az` is another word for zones.
  const kind = /^[a-z]+$/i.test(name) ? kindOfName(name) : undefined;
  if (kind !== undefined && names.includes(kind)) return kind;
  const [number = ""] = NUMBERED.exec(name) ?? [];
  const stem = name.slice(0, name.length - number.length);
  const cluster = stem.slice(0, stem.indexOf("/") + 1);
  // A member can be valid where its group is not.
  const stems = number === "" ? names : candidates.all;
  const short = nearest(stem.slice(cluster.length), stems);
  const guesses = [
    ...[short && `${cluster}${short}`, nearest(stem, stems), short].map((near) => near && `${near}${number}`),
    // Names of services and groups can end in a number of their own.
    nearest(name, number === "" ? [] : names.filter((known) => /\d$/.test(known))),
  ];
  return guesses.find((guess) => guess !== undefined && guess !== name && candidates.accepts([guess], false));
}

function rephrased(phrase: Phrase, path: Path, candidates: Candidates): string | undefined {
  const names = namesOfPhrase(phrase, candidates);
  if (names === undefined) return undefined;
  const isItem = typeof path.at(-1) === "number";
  const keys = isItem ? path.slice(0, -1) : path;
  const key = keys[0] === "services" && keys[2] === "quorum" ? "quorum" : String(keys.at(-1));
  const { amount, duration } = phrase;
  const members = names.flatMap((name) => candidates.membersOf(name));
  if (key === "needs" && amount !== undefined) {
    if (amount === "majority" && path[0] === "services" && names.every(candidates.canVote))
      return `to require a majority, specify a quorum on the service: quorum: {voters: ${names.join(" + ")}}`;
    const need = amount === "majority" ? String(Math.floor(members.length / 2) + 1) : amount;
    if (!candidates.accepts(names, true)) return undefined;
    const isValid = isAmount(need) && !(Number(need) > members.length);
    if (isValid) return `write ${need} of ${names.join(" + ")}`;
    return `the amount must be 1 to ${members.length} or a percentage; to require all, write all of ${names.join(" + ")}`;
  }
  const isList = LIST_KEYS.includes(key);
  const count = amount === "any" || amount === "one" ? 1 : Number(amount);
  const isPart = MEMBER_KEYS.includes(key) && names.length === 1 && amount !== undefined && amount !== "all";
  const chosen = isPart && members.length > 1 ? members.slice(0, isList && count > 1 ? count : 1) : names;
  if (chosen.length > MEMBERS_MAX || !chosen.every((name) => candidates.accepts([name], false)))
    return undefined;
  const [first] = chosen;
  if (duration !== undefined && "value" in parseUnit(duration, "duration") && chosen.length === 1) {
    if (key === "fail") return `the duration is a separate key; write \`fail: ${first}, for: ${duration}\``;
    if (key === "needs" && path[0] !== "services")
      return `set \`lasts: ${duration}\` on the domain, and here write ${first}`;
  }
  const rule = `${isList ? "only names are" : "only one name is"} allowed here`;
  if (chosen.length === 1) return `${rule}: write ${first}`;
  if (!isList || (count === 1 && key !== "quorum")) return `${rule}: write ${chosen.join(" or ")}`;
  return isItem
    ? `each name must be a separate list item: write ${chosen.join(", ")}`
    : `several names go in a list: write [${chosen.join(", ")}]`;
}
