/** Domains: places, feeds, switches, arrays; whatever takes down or cuts off what hangs on it. */
import { fact } from "../../field-data/fact.ts";
import { isMap, mapValues } from "../paths.ts";
import { age, type Failure, failuresOf } from "./failures.ts";
import { type Given, Wrong } from "./given.ts";
import { KINDS, kindOfName, rechargeOf } from "./kinds.ts";
import { money } from "./money.ts";
import { checkPer, places } from "./places.ts";
import { name, references } from "./reference.ts";
import { time } from "./time.ts";
import { count, flag, map, number, optional, setting, type Type, type ValueOf, word } from "./type.ts";

const kinds = Object.keys(KINDS);

/** Data sheets give a time, for one load; the charger's share of the load holds for all. */
const timesAsLong: Type<number> = {
  ...number(0),
  read: (given) => {
    if (typeof given.value !== "string") return number(0).read(given);
    throw new Wrong(`say how many times as long as "lasts": 10, not ${given.value}`);
  },
};

const domainOf = (kind: string) =>
  map({
    kind: setting(word(...kinds), "what it is, unless its name says so"),
    count: optional(count(1, 10_000), "so many alike: rack-1, rack-2, ..."),
    per: optional(name, "so many for each rack, room, ..., or group of hosts"),
    in: optional(places, "where it is"),
    needs: optional(references, "what it cannot do without; what a place needs, what is in it needs"),
    lasts: optional(time, "what needs it goes on so long without it: a battery, heat that builds up"),
    recharge: optional(
      timesAsLong,
      "what was used of that is back after so many times as long: 10 for a battery, 1 for heat",
    ),
    shutsDown: optional(flag, "before that is over, hosts shut down in good order what they run"),
    start: setting(
      time,
      "from having its power back to working; of a generator, from the loss of what it stands in for",
      fact("0s", "works as soon as it has what it needs"),
    ),
    age,
    failures: setting(failuresOf(kind), "what it fails by"),
    cost: optional(money(), "of each"),
  });

const types = mapValues(KINDS, (_, kind) => domainOf(kind));

export interface Domain extends Omit<ValueOf<ReturnType<typeof domainOf>>, "failures"> {
  readonly failures: Readonly<Record<string, Failure>>;
}

export const domain: Type<Domain> = {
  ...types.rack,
  words: "a domain: {} as its kind is, or a map of count, in, needs, failures, ...",
  read: (given) => {
    const kind = kindOf(given);
    const isName = (item: unknown) => typeof item === "string" && /^\w[\w .-]*$/.test(item);
    if (Array.isArray(given.written) && given.written.length > 0 && given.written.every(isName))
      throw new Wrong(
        `write each by its name: ${given.written.map((name) => `${name}: {kind: ${kind}}`).join(", ")}`,
      );
    const { failures, lasts, start } = KINDS[kind];
    const own = isMap(given.written) ? given.written : {};
    const isCarried = (own.lasts ?? lasts) !== undefined;
    if (!isCarried && own.recharge !== undefined)
      given.report('without "lasts" there is nothing to recharge', ["recharge"], true);
    if (!isCarried && own.shutsDown === true)
      given.report('without "lasts" there is no time to shut anything down', ["shutsDown"], true);
    const facts = {
      kind: fact(kind, "its name"),
      failures,
      ...(lasts && { lasts }),
      ...(isCarried && { recharge: rechargeOf(KINDS[kind]) }),
      ...(start && { start }),
    };
    checkPer(given);
    return types[kind].read(given.with(facts));
  },
};

function kindOf(given: Given): string {
  const { path, written } = given;
  const name = String(path.at(-1));
  const said = isMap(written) ? written.kind : undefined;
  if (typeof said === "string" && kinds.includes(said)) return said;
  // What is said and wrong is reported as such.
  const kind = kindOfName(name) ?? (said === undefined ? undefined : "rack");
  if (kind !== undefined) return kind;
  given.report(`what is a ${name}? Say its kind, such as {kind: switch}: ${kinds.join(", ")}`, [], true);
  // What else is wrong is told at once.
  return "rack";
}
