/**
 * Choices: a name, or the name with its own settings inside: `masakari`, `{ha: {isolation: power-off}}`. What can be chosen,
 * and what follows for the engine, is the platform's.
 */
import { assumed, type Facts, type FactValue, fact, lay } from "../../catalog/fact.ts";
import {
  type Choices,
  type EnginePolicies,
  majority,
  type Options,
  type Platform,
  type Policies,
  type Store,
} from "../../catalog/platforms/platform.ts";
import { suggestion } from "../../text/nearest.ts";
import { parseUnit } from "../../text/units.ts";
import { isMap, mapValues, type Path, type RawMap } from "../paths.ts";
import { type Given, Wrong } from "./given.ts";
import { kindOfName } from "./kinds.ts";
import { POLICY_SETTINGS, POLICY_TYPES, withSource } from "./policies.ts";
import { duration, durationOrNever, quantity } from "./quantities.ts";
import { type Name, name } from "./reference.ts";
import { time } from "./time.ts";
import {
  count,
  either,
  flag,
  flowText,
  type JsonSchema,
  keysOf,
  map,
  optional,
  type Setting,
  setting,
  shown,
  type Type,
  text,
  type Values,
  value,
  word,
} from "./type.ts";

export interface Chosen {
  readonly name: string;
  /** Its settings, SI. */
  readonly values: RawMap;
  /** What follows for the engine's policies, where the platform's options have these values, and `storage` changes some. */
  readonly policies: (tuned: RawMap, storage?: Facts) => Facts;
}

/** What people write for some choices. */
const CALLED: Readonly<Record<string, string>> = {
  off: "none",
  no: "none",
  false: "none",
  manual: "people",
};

/** The name chosen, and where its settings are. Throws Wrong for what is no choice. */
function chosenIn(
  given: Given,
  types: Readonly<Record<string, Type<unknown>>>,
): { name: string; inside?: Given } {
  const known = Object.keys(types);
  const written = isMap(given.value) ? given.value : (CALLED[String(given.value)] ?? given.value);
  const names = isMap(written) ? Object.keys(written) : [written];
  const [name] = names;
  const said =
    isMap(written) &&
    !known.includes(String(name)) &&
    Object.values(written).find((one) => known.includes(String(one)));
  if (said) {
    const choice = String(said);
    const inside = Object.fromEntries(Object.entries(written).filter(([, value]) => value !== said));
    if (names.length === 1) throw new Wrong(`an option is selected by its name alone; write ${choice}`);
    if (given.at(choice).accepts(types[choice], inside))
      throw new Wrong(
        `settings go in a map under the option's name; write ${flowText({ [choice]: inside })}`,
      );
    const keys = Object.keys(types[choice].settings ?? {});
    throw new Wrong(
      `${keys.length === 0 ? "this option has no settings" : `the settings of this option (${keys.join(", ")}) go in a map under its name`}; to use the defaults, write ${choice}`,
    );
  }
  const timed = known.find((choice) => types[choice].settings?.takes !== undefined);
  if (timed && isMap(written) && typeof name === "string" && Object.hasOwn(POLICY_SETTINGS.recovery, name))
    throw new Wrong(
      `${shown(name)} is determined by the platform; to set a measured recovery time, write {${timed}: {takes: 8m}}`,
    );
  if (typeof name !== "string" || names.length !== 1)
    throw new Wrong(
      `expected exactly one option (${known.join(", ")}), with any settings under its name: {${known[0]}: {...}}`,
    );
  if (!known.includes(name)) throw new Wrong(`${shown(name)} is not valid here; ${suggestion(name, known)}`);
  given.tell(name);
  return { name, ...(isMap(written) && { inside: given.at(name) }) };
}

/** Of a way to recover that was measured as a whole. */
const TAKES = optional(
  time,
  "measured time from a host failure to the first instance restart; replaces the platform's timings",
);

/** One of these, with its settings. */
export function choiceOf(choices: Choices): Type<Chosen> {
  const types = mapValues(choices, ({ settings, recovery }) =>
    map({ ...settingsOf(settings), ...(recovery?.by && { takes: TAKES }) }),
  );
  return {
    words: Object.keys(choices).join(", "),
    schema: schemaOf(types),
    read: (given) => {
      const { name, inside } = chosenIn(given, types);
      const { does: _, settings: options = {}, ...policies } = choices[name];
      const values = (inside ?? given.as({}).at(name)).read(types[name]) as RawMap | undefined;
      const written = isMap(inside?.written) ? inside.written : {};
      const takes = written.takes === undefined ? {} : measured(written.takes as FactValue, policies);
      return {
        name,
        values: values ?? {},
        policies: (tuned, storage = {}) =>
          [storage, policiesOf(options, values ?? {}, written, tuned), takes].reduce(lay, policies as Facts),
      };
    },
  };
}

/** The whole time counts from the death of a host; where people act, that is how long they take. */
function measured(takes: FactValue, { recovery: { by } = {} }: Policies): Facts {
  const noticed = by?.value === "operator" ? "0s" : takes;
  const recovery = { deadAfter: noticed, primaryLostAfter: noticed, fencing: "0s", preparation: "0s" };
  const acting = noticed === takes ? {} : { operator: takes };
  return withSource(
    { recovery: { ...recovery, ...acting } },
    { source: "your measured recovery time (`takes`)" },
  );
}

/** A name, or the name with what is set inside. */
function schemaOf(types: Readonly<Record<string, Type<unknown>>>): JsonSchema {
  const inside = mapValues(types, ({ schema }) => schema);
  return { anyOf: [{ enum: Object.keys(types) }, keysOf(1, inside)] };
}

/** Settings for options, by the defaults the product ships. */
export function settingsOf(options: Options = {}): Record<string, Setting<unknown>> {
  return mapValues(options, ({ meaning, otherwise, words }) =>
    setting(words === undefined ? typeOf(otherwise.value) : word(...words), meaning, otherwise),
  );
}

/** What a default is, all values are. */
function typeOf(example: FactValue): Type<unknown> {
  if (typeof example === "boolean") return flag;
  if (typeof example === "number") return count(0);
  return "value" in parseUnit(String(example), "duration") ? duration : quantity("percentage");
}

/** What follows from options, each with the source of its default or with the name of the option that was set. */
function policiesOf(options: Options, values: RawMap, written: RawMap, tuned: RawMap): Facts {
  return Object.entries(options).reduce((all: Facts, [name, { otherwise, sets }]) => {
    // What was wrong is reported already.
    if (values[name] === undefined) return all;
    const from = written[name] === undefined ? otherwise : { source: `${name}, set by you` };
    return lay(all, withSource(sets(values[name] as never, tuned as Record<string, number>), from));
  }, {});
}

/** `vsphere`, or with what is tuned `{openstack: {service_down_time: 120s}}`. */
export function platformType(platform: Platform): Type<Chosen> {
  return {
    ...choiceOf({ [platform.name]: { does: platform.title, settings: platform.options } }),
    words: "a platform name, optionally with settings: {openstack: {service_down_time: 120s}}",
  };
}

const witness = either(count(0, 100), name, (written) => typeof written === "number");

const storeSettings = {
  copies: optional(count(1, 100), "number of data replicas (replication factor)"),
  apart: setting(
    text,
    "failure domain that separates replicas and witnesses: `host`, `rack`, `room`, ...",
    fact("host", "each replica is on a different host"),
  ),
  awaits: optional(durationOrNever, "repair delay: time before a lost replica is rebuilt elsewhere"),
  rebuild: optional(time, "time to restore a volume from backup after all replicas are lost"),
};

const votingSettings = {
  ...storeSettings,
  witness: optional(
    witness,
    "domain or host of the witness (tiebreaker), which votes but holds no data; or the number of witnesses, placed on any hosts",
  ),
};

/** Where disks are. */
export interface Storage {
  /** An array, "shared", "local", "empty", or a store of the platform. */
  readonly name: string;
  readonly path: Path;
  /** A person wrote the name and nothing more: an array of that name is meant before a store. */
  readonly isName: boolean;
  /** Of a store on the hosts. */
  readonly store?: EnginePolicies["store"] & {
    readonly apart: string;
    /** Where its witness is, and whether a person said how many copies there are. */
    readonly witness?: Name;
    readonly isTold: boolean;
    readonly policies: Facts;
  };
}

type StoreValues = Values<typeof storeSettings> & { readonly witness?: number | Name };

const PLACES = ["shared", "local", "empty"];

/**
 * A store as textbooks have it, on any platform: more than half of the pieces must be reachable, and nothing takes time. With two
 * copies a third piece votes, or the loss of either would stop both: LINSTOR's diskless tiebreaker for DRBD.
 */
const REPLICATED: Store = {
  does: "each volume is replicated on several hosts",
  copies: assumed(2, "tolerates the loss of one replica"),
  witnesses: (copies) => (copies === 2 ? 1 : 0),
  need: majority,
  store: {
    maintenance: assumed("while-available", "a host enters maintenance only if all volumes stay available"),
  },
};

/** `array-1`, `local`, `vsan`, `{ceph: {copies: 3, apart: rack}}`. */
export function storageOn(own: Readonly<Record<string, Store>>): Type<Storage> {
  const stores: Readonly<Record<string, Store>> = { ...own, replicated: REPLICATED };
  const known = Object.keys(stores);
  const types = mapValues(
    stores,
    ({ witnesses }): Type<StoreValues> => map(witnesses === undefined ? storeSettings : votingSettings),
  );
  return {
    words: `the name of an array, or one of shared, local, empty, ${known.join(", ")}`,
    schema: { anyOf: [{ type: "string", examples: [...PLACES, ...known] }, schemaOf(types)] },
    read: (given) => {
      const written = given.value;
      const common = { path: given.path, isName: typeof given.written === "string" };
      if (typeof written === "string" && !known.includes(written))
        return { name: value("", {}, String).read(given), ...common };
      const arrays = isMap(written) ? Object.keys(written).filter((key) => kindOfName(key) === "array") : [];
      if (arrays.length > 0)
        throw new Wrong(
          `arrays are domains: add \`domains: {${arrays.map((array) => `${array}: {}`).join(", ")}}\`, and use only the name here: ${arrays[0]}`,
        );
      const { name, inside: chosen } = chosenIn(given, types);
      const values = (chosen ?? given.as({}).at(name)).read(types[name]);
      // What is wrong is reported; what would follow from it is not.
      if (values === undefined || !given.isRight) return { name, ...common };
      const witness = typeof values.witness === "object" ? values.witness : undefined;
      const { store: facts, ...policies } = storePolicies(stores[name], values, chosen?.written);
      const inForce = given.as(undefined).with({ policies: facts }).at("policies").read(POLICY_TYPES.store);
      const { apart, copies } = values;
      return {
        name,
        ...common,
        store: { ...inForce, apart, witness, isTold: copies !== undefined, policies },
      };
    },
  };
}

function storePolicies(
  { does: _, copies: otherwise, witnesses: witnessesOf, need, ...policies }: Store,
  { copies, witness }: StoreValues,
  written: unknown,
): Facts {
  const replicas = copies ?? Number(otherwise.value);
  const votes = typeof witness === "object" ? 1 : (witness ?? witnessesOf?.(replicas) ?? 0);
  const said = (key: string, ...keys: readonly string[]): Facts => {
    const value = isMap(written) ? written[key] : undefined;
    const store = Object.fromEntries(keys.map((one) => [one, value]));
    return value === undefined ? {} : withSource({ store }, { source: `${key}, set by you` });
  };
  const pieces = { replicas, witnesses: votes, need: need(replicas, votes) };
  return [
    withSource({ store: pieces }, copies === undefined ? otherwise : { source: "copies, set by you" }),
    said("awaits", "rebuildAfter", "rebuildAfterDiskLoss"),
    said("rebuild", "restore"),
  ].reduce(lay, policies as Facts);
}
