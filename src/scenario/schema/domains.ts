/** Domains: places, feeds, switches, arrays; whatever takes down or cuts off what hangs on it. */
import { fact } from "../../catalog/fact.ts";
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
    throw new Wrong(
      `"recharge" is a multiple of "lasts", not a duration; specify a number such as 10 instead of ${given.value}`,
    );
  },
};

const domainOf = (kind: string) =>
  map({
    kind: setting(word(...kinds), "kind of domain; by default inferred from the name"),
    count: optional(count(1, 10_000), "number of identical domains, named rack-1, rack-2, ..."),
    per: optional(name, "creates `count` domains for each rack, room or host: `per: rack`"),
    in: optional(places, "location: the enclosing domains"),
    needs: optional(
      references,
      "dependencies; those of a site, zone, room, row or rack apply to everything in it",
    ),
    lasts: optional(
      time,
      "ride-through (autonomy) time: how long dependents survive an outage, on battery or thermal inertia",
    ),
    recharge: optional(
      timesAsLong,
      "recharge time as a multiple of the ride-through time used: 10 for a battery, 1 for cooling",
    ),
    shutsDown: optional(flag, "hosts shut down their instances gracefully before `lasts` expires"),
    start: setting(
      time,
      "startup time after power returns; for a generator, after the primary supply fails",
      fact("0s", "no startup delay"),
    ),
    age,
    failures: setting(failuresOf(kind), "failure modes"),
    cost: optional(money(), "cost per domain"),
  });

const types = mapValues(KINDS, (_, kind) => domainOf(kind));

export interface Domain extends Omit<ValueOf<ReturnType<typeof domainOf>>, "failures"> {
  readonly failures: Readonly<Record<string, Failure>>;
}

export const domain: Type<Domain> = {
  ...types.rack,
  words: "a domain: {} for the defaults of its kind, or a map with count, in, needs, failures, ...",
  read: (given) => {
    const kind = kindOf(given);
    const isName = (item: unknown) => typeof item === "string" && /^\w[\w .-]*$/.test(item);
    if (Array.isArray(given.written) && given.written.length > 0 && given.written.every(isName))
      throw new Wrong(
        `a domain cannot be a list; write a separate entry for each: ${given.written.map((name) => `${name}: {kind: ${kind}}`).join(", ")}`,
      );
    const { failures, lasts, start } = KINDS[kind];
    const own = isMap(given.written) ? given.written : {};
    const isCarried = (own.lasts ?? lasts) !== undefined;
    if (!isCarried && own.recharge !== undefined)
      given.report(
        '"recharge" requires "lasts"; add a ride-through time or remove this key',
        ["recharge"],
        true,
      );
    if (!isCarried && own.shutsDown === true)
      given.report(
        '"shutsDown" requires "lasts"; add a ride-through time or remove this key',
        ["shutsDown"],
        true,
      );
    const facts = {
      kind: fact(kind, "inferred from the name"),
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
  given.report(
    `the kind of ${JSON.stringify(name)} cannot be inferred from its name; specify it, as in {kind: switch}. The kinds are ${kinds.join(", ")}`,
    [],
    true,
  );
  // What else is wrong is told at once.
  return "rack";
}
