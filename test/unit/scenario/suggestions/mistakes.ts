/** Generates plausible mistakes at every key of a scenario. */

import { isMap, type KeyPath, type RawMap, valueAt } from "../../../../src/scenario/paths.ts";
import {
  KEY_SYNONYMS,
  UNKNOWN_KEYS_BY_EXAMPLE_LINE,
} from "../../../../src/scenario/schema/key-suggestions.ts";
import { edited } from "./follow.ts";

export interface Mistake {
  readonly path: KeyPath;
  readonly make: () => RawMap;
}

function pathsOf(value: unknown, path: KeyPath = []): KeyPath[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [[...path, key], ...pathsOf(inner, [...path, key])]);
}

const mistyped = (word: string): string => word.replace(/([a-z])(?=[^a-z]*$)/i, "$1$1");

/** Names of every kind of component, so that the closest match for a typo is often of the wrong kind. */
const NAMES = [
  "rack",
  "feed-2",
  "ups",
  "switch",
  "array-a",
  "esx",
  "prod/esx-01",
  "db",
  "api",
  "patches",
  "host",
];

function insteadOfName(name: string): unknown[] {
  return [
    ...[...NAMES, name].map(mistyped),
    ...["zzzzzz", "rack-9", "array", "web", "racks", "1 of array", "1 of rack", "2 of esx", "feed or ups"],
    ...["1 of", "2", "0", "9", "all", "50%", "150%", "at least 1", "majority of"].map(
      (amount) => `${amount} ${name}`,
    ),
    ...[" and ", " or ", ", ", " + "].flatMap((word) => [`${name}${word}rack`, `${name}${word}zzzzzz`]),
    ...[`${name} for 20m`, `${name} for ever`, `1 of 2 ${name}`, [`1 of ${name}`], [`${name} and rack`]],
    ...[{ [name]: 1 }, { [name]: 0 }, [{ [name]: 1 }], { anyOf: [name] }, { anyOf: [] }, { type: name }],
    ...[{ type: name, zzzzzz: 1 }, { deadAfter: "5m" }, { times: 3 }, { times: 0 }, "3x", {}],
  ];
}

function insteadOfAmount(amount: string): unknown[] {
  const [number] = /^[\d.]+/.exec(amount) ?? [];
  return [
    ...[Number(number), number, 0, -1, 0.125, "2.5", 150, "0:00", "0:30", "monday"],
    ...[
      amount.replace(/[a-z]+$/, (unit) => unit.toUpperCase()),
      amount.toLowerCase(),
      `-${amount.toUpperCase()}`,
      amount.replace(/B$/, ""),
    ],
    ...[`${amount}..${amount.replace(number, String(1.001 * Number(number)))}`, `${amount}..0`, "1GiB..2GiB"],
    ...["1h30", "6M", "10Gb/s", "1.500 EUR/h", "0.125 EUR/h", "5 EUR/m", "5 EUR/q"],
    ...[{ type: "exponential", mean: amount }, { type: "gamma" }, { weibull: 3 }, { median: amount }],
  ];
}

const OLD_KEYS: RawMap = {
  size: "16GiB",
  units: 2,
  cores: 8,
  boot: { uniform: ["1m", "2m"] },
  crew: "engineers",
  crews: { night: { size: 2 } },
  requires: [{ domain: "cooling" }],
  diskLoss: "30%",
  probability: 0.1,
  admission: { policy: "percentage" },
  reservation: { cpu: "4GHz" },
};

const OTHER_WORDS = [...Object.values(KEY_SYNONYMS), ...Object.values(UNKNOWN_KEYS_BY_EXAMPLE_LINE)].flat();

/** Matches the keys of maps whose entries have user-chosen names, so that any key inside them is valid. */
const BY_NAME = /^(people|domains|clusters|hosts|instances|failures|services|changes|pools|quorum)$/;

export function mistakesIn(scenario: RawMap): Mistake[] {
  return pathsOf(scenario).flatMap((path): Mistake[] => {
    const value = valueAt(scenario, path);
    const parent = valueAt(scenario, path.slice(0, -1));
    const key = String(path.at(-1));
    const withValue = (invalid: unknown): Mistake => ({
      path,
      make: () => edited(scenario, path, (map) => Object.assign(map, { [key]: invalid })),
    });
    const withKey = (word: string, invalid: unknown, isInstead: boolean): Mistake => ({
      path: [...path.slice(0, -1), word],
      make: () =>
        edited(scenario, path, (map) => {
          if (isInstead) delete map[key];
          map[word] = invalid;
        }),
    });
    const isAmount = /^[\d.]+(?![\d.]*%? of )/.test(String(value));
    const values =
      typeof value === "object"
        ? key === "quorum"
          ? ["db", ["db", "esx"]]
          : [5, "zzzzzz", "4h", ["a", "b"], { times: 3 }]
        : isAmount
          ? insteadOfAmount(String(value))
          : insteadOfName(String(value).replace(/^.* of (\S+).*/, "$1"));
    if (!isMap(parent) || BY_NAME.test(String(path.at(-2)))) return values.map(withValue);
    const isFirst = Object.keys(parent)[0] === key;
    const unknownKeys = { ...OLD_KEYS, zzzzzz: 1, "zzzzzz:1": null, racks: 2, zone: "a", room: "room" };
    return [
      ...values.map(withValue),
      withKey(mistyped(key), value, true),
      withKey(mistyped(key), "zzzzzz", false),
      ...(typeof value === "object" ? [] : [withKey(`${key}:${value}`, null, true)]),
      ...OTHER_WORDS.filter((word) => KEY_SYNONYMS[key]?.includes(word)).map((word) =>
        withKey(word, value, true),
      ),
      ...(isFirst ? Object.entries(unknownKeys).map(([word, invalid]) => withKey(word, invalid, false)) : []),
    ];
  });
}
