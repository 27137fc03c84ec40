/**
 * An error message never suggests something invalid: the line that it proposes is accepted at the place where
 * it belongs.
 */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { formatKeyPath, isMap, type KeyPath, type RawMap, valueAt } from "../../../src/scenario/paths.ts";
import { ConfigNode, type Diagnostic, ReadContext } from "../../../src/scenario/schema/config-node.ts";
import {
  exampleValueText,
  KEY_SYNONYMS,
  UNKNOWN_KEYS_BY_EXAMPLE_LINE,
} from "../../../src/scenario/schema/key-suggestions.ts";
import { DOMAIN_KINDS } from "../../../src/scenario/schema/kinds.ts";
import { managementPlaneDefaults } from "../../../src/scenario/schema/management.ts";
import { scenarioSchemaType } from "../../../src/scenario/schema/scenario.ts";
import { formatValueForDisplay, type SchemaType } from "../../../src/scenario/schema/type.ts";
import { cases, nightlyTest } from "../../support/cases.ts";

const BASE = parse(`
people: {engineers: {count: 1}}
domains: {rack: {count: 2, failures: {outage: {mtbf: 5y}}}}
clusters:
  prod:
    platform: proxmox
    storage: {ceph: {copies: 3}}
    recovery: {people: {takes: 2h}}
    overcommit: {cpu: 4}
    hosts: {host: {count: 2, reserved: {cpu: 1}, failures: {crash: {mtbf: 1y, repair: 1h}}}}
    instances: {web: {count: 2, spread: {over: host}}}
services: {web: {needs: web}}
changes: {patches: {to: prod, every: 30d}}
script: [{at: 1h, fail: rack-1}]
`) as RawMap;

function diagnosticsOf(tree: RawMap): Diagnostic[] {
  const reading = new ReadContext();
  new ConfigNode(reading, [], tree, managementPlaneDefaults(tree)).read(scenarioSchemaType);
  return reading.diagnostics;
}

/**
 * Merges `over` into `under` in place. Maps are merged recursively, and any other value replaces the existing
 * one.
 */
function mergeInto(under: RawMap, over: RawMap): void {
  for (const [key, value] of Object.entries(over)) {
    if (isMap(under[key]) && isMap(value)) mergeInto(under[key], value);
    else under[key] = value;
  }
}

const isBelow = (path: KeyPath, above: KeyPath) => above.every((key, i) => String(path[i]) === String(key));

/**
 * Returns the line that the error for an unknown `key` at the path `at` suggests, or undefined if it suggests
 * none. Fails the test if the suggested line is itself rejected.
 */
function checkSuggestion(at: KeyPath, key: string, value: unknown): string | undefined {
  const tree = structuredClone(BASE);
  const place = valueAt(tree, at) as RawMap;
  if (Object.hasOwn(place, key)) return undefined;
  place[key] = value;
  const diagnostic = diagnosticsOf(tree).find(
    ({ path, atKey }) => atKey && formatKeyPath(path) === formatKeyPath([...at, key]),
  );
  const [, line, atTopLevel] = /write `(.*?)`( at the top level)?/.exec(diagnostic?.message ?? "") ?? [];
  // Keys of 0.1.0 are skipped, because `quorate convert` handles them more completely.
  if (diagnostic === undefined || line === undefined || diagnostic.isOld) return undefined;
  delete place[key];
  const suggestion = parse(line) as RawMap;
  expect(suggestion, "what was written is proposed").not.toEqual({ [key]: value });
  const target = atTopLevel === undefined ? at : [];
  mergeInto(valueAt(tree, target) as RawMap, suggestion);
  // Conflicts between mutually exclusive keys are ignored, because the user would remove the other key.
  const refused = diagnosticsOf(tree).filter(
    ({ path, message }) =>
      Object.keys(suggestion).some((word) => isBelow(path, [...target, word])) &&
      !message.startsWith("only one of"),
  );
  const shown = `${[...at, key].join(".")}: ${formatValueForDisplay(value)} -> ${line}`;
  expect(
    refused.map(({ path, message }) => `${path.join(".")}: ${message}`),
    shown,
  ).toEqual([]);
  return line;
}

/** The keys of maps whose entries have user-chosen names, so that no key inside them is unknown. */
const BY_NAME = [
  "people",
  "domains",
  "clusters",
  "hosts",
  "instances",
  "failures",
  "services",
  "changes",
  "storage",
  "recovery",
];

/** Returns the path of every map in `value` whose keys are keywords rather than user-chosen names. */
function placesIn(value: unknown, path: KeyPath = []): KeyPath[] {
  if (Array.isArray(value)) return value.flatMap((child, i) => placesIn(child, [...path, i]));
  if (!isMap(value)) return [];
  const isByName = BY_NAME.includes(String(path.at(-1))) && !BY_NAME.includes(String(path.at(-2)));
  const inner = Object.entries(value).flatMap(([key, child]) => placesIn(child, [...path, key]));
  return isByName ? inner : [path, ...inner];
}

const PLACES = placesIn(BASE);

const WORDS = [
  ...new Set([...Object.entries(KEY_SYNONYMS), ...Object.values(UNKNOWN_KEYS_BY_EXAMPLE_LINE)].flat(2)),
  ...Object.keys(DOMAIN_KINDS),
];
const VALUES = [5, "2y", "10%", "rack-1", { count: 3 }, { every: "2y", for: "1h" }, ["rack-1"]];

/** Every combination of a word that users may try as a key with a sample value. */
const WRITTEN = VALUES.flatMap((_, n) =>
  WORDS.map((word, i) => [word, VALUES[(i + n) % VALUES.length]] as const),
);

nightlyTest.each(PLACES.map((place, i) => [place.join(".") || "the top", place, i] as const))(
  "the lines suggested for unknown keys at %s are valid",
  (_, place, first) => {
    // Each place checks a different subset of the combinations.
    const stride = Math.ceil(WRITTEN.length / cases(60));
    const lines = WRITTEN.filter((_, i) => i % stride === first % stride).map(([word, value]) =>
      checkSuggestion(place, word, value),
    );
    expect(lines.filter((line) => line !== undefined).length).toBeGreaterThan(0);
  },
);

test("the example value of every key is valid at that key", () => {
  const tree = structuredClone(BASE);
  const root = new ConfigNode(new ReadContext(), [], tree, managementPlaneDefaults(tree));
  const check = (type: SchemaType<unknown>, at: ConfigNode) => {
    for (const [key, { type: inner }] of Object.entries(type.settings ?? {})) {
      const example = exampleValueText(inner);
      if (example === undefined) continue;
      expect(at.at(key).accepts(inner, parse(example)), `${[...at.path, key].join(".")}: ${example}`).toBe(
        true,
      );
      check(inner, at.at(key));
    }
    if (type.each !== undefined)
      check(type.each, at.at(Object.keys(isMap(at.written) ? at.written : {})[0] ?? "thing"));
  };
  check(scenarioSchemaType, root);
});

describe("the exact replacement line is suggested", () => {
  test.each([
    [[], "rooms", { "room-a": {}, "room-b": {} }, "domains: {room-a: {}, room-b: {}}"],
    [[], "hosts", 5, "clusters: {prod: {hosts: {esx: 5}}}"],
    [[], "replay", "last-year.csv", "script: last-year.csv"],
    [["clusters", "prod"], "racks", 5, "domains: {rack: 5}"],
    [["clusters", "prod"], "zones", ["a", "b"], "domains: {a: {kind: zone}, b: {kind: zone}}"],
    [["clusters", "prod", "storage", "ceph"], "size", 2, "copies: 2"],
    [
      ["domains", "rack"],
      "fails",
      { every: "15 years", for: "12 hours" },
      "failures: {outage: {mtbf: 15 years, repair: 12 hours}}",
    ],
    [["domains", "rack", "failures", "outage"], "every", "2y", "mtbf: 2y"],
    [["domains", "rack", "failures", "outage"], "rate", "8% per year", "afr: 8% per year"],
    [["clusters", "prod", "instances", "web"], "rack", [2, 2, 1], "spread: rack"],
    [["clusters", "prod", "hosts", "host"], "domain", "rack-1", "in: rack-1"],
  ] as [KeyPath, string, unknown, string][])("at %j for %s: %j", (at, key, value, line) => {
    expect(checkSuggestion(at, key, value)).toBe(line);
  });
});

test.each([
  ["every", "5m", "replication: {every: 5m}"],
  ["lag", "2s", "replication: {lag: 2s}"],
  ["manager", "patroni", "failover: {manager: patroni}"],
])("the unknown key %s of a service leads to a key of standbys only beside a primary", (key, value, line) => {
  const messagesOf = (web) =>
    diagnosticsOf({ ...BASE, services: { web: { ...web, [key]: value } } }).map(({ message }) => message);
  expect(messagesOf({ primary: "web" })).toEqual([`unknown key; write \`${line}\``]);
  expect(messagesOf({ needs: "web" })).toEqual([expect.not.stringContaining(line)]);
});

describe("advice that takes more than one line leads to a valid scenario", () => {
  const errorOf = (text: string) => {
    try {
      compile(parseScenario(text, "s.yaml"));
      return "";
    } catch (error) {
      return (error as Error).message;
    }
  };
  const offices = "domains: {office: {count: 3}, small-site: {}}\n";
  const edge = "platform: proxmox, hosts: {pve: 2}";

  test("for several like clusters", () => {
    const [, domains, per] =
      /as in (domains: .*?}), and write (per: \w+)/.exec(errorOf(`clusters: {edge: {count: 3, ${edge}}}`)) ??
      [];
    const model = compile(parseScenario(`${domains}\nclusters: {edge: {${per}, ${edge}}}`, "s.yaml"));
    const places = model.hosts.map(({ requirements }) => model.domains[requirements[0].domains[0]].name);
    expect(places).toEqual(["site-1", "site-1", "site-2", "site-2", "site-3", "site-3"]);
  });

  test("for a third quorum member", () => {
    const [, domains, quorum] =
      /`(domains: .*?)`.*`(quorum: .*?)`/.exec(errorOf(`clusters: {edge: {witness: cloud, ${edge}}}`)) ?? [];
    expect(
      errorOf(`${domains}\nclusters: {edge: {${edge}}}\nservices: {management-plane: {${quorum}}}`),
    ).toBe("");
    expect(
      errorOf(
        `${offices}clusters: {edge: {${edge}}}\nservices: {s: {quorum: {corosync: pve, witness: small-site}}}`,
      ),
    ).toMatch(/list all members together/);
  });

  test("for a platform's option that is written outside its choice", () => {
    const site = (platform: string, more: string) =>
      `${offices}clusters: {edge: {platform: ${platform}, hosts: {esx: 4}, ${more}}}`;
    const expectSuggestion = (platform: string, line: string, more: string) => {
      expect(errorOf(site(platform, more))).toContain(`write \`${line}\``);
      expect(errorOf(site(platform, line))).toBe("");
    };
    expectSuggestion("openstack", "recovery: masakari", "masakari: true");
    expectSuggestion("vsphere", "rebalancing: {drs: {threshold: 2}}", "drs: {threshold: 2}");
    expectSuggestion(
      "vsphere",
      "storage: {vsan: {witness: small-site}}",
      "storage: vsan, witness: small-site",
    );
  });

  test("for a network partition between two sites", () => {
    const cluster = `clusters: {edge: {${edge}, hosts: {pve: {count: 2, in: site}}}}`.replace(
      " hosts: {pve: 2},",
      "",
    );
    const message = errorOf(`domains: {site: 2, link: {connects: [site-1, site-2]}}\n${cluster}`);
    const [, link] = /`domains: \{(.*?)\}`/.exec(message) ?? [];
    expect(errorOf(`domains: {site: 2, ${link}}\n${cluster}`)).toBe("");
  });

  test("for a host that depends only on a battery", () => {
    const power = (needs: string) =>
      errorOf(
        `domains: {mains: {}, ups: {needs: mains}}\nclusters: {edge: {platform: proxmox, hosts: {pve: {needs: ${needs}}}}}`,
      );
    const [, both] = /that it backs up: (.*)$/m.exec(power("ups")) ?? [];
    expect(both).toBe("1 of mains + ups");
    expect(power(both)).toBe("");
  });

  test("for an array with two controllers", () => {
    const message = errorOf(
      `domains: {array: {controllers: 2}}\nclusters: {edge: {storage: array, ${edge}}}`,
    );
    const [, domains, needs] = /`domains: {(.*?)}`.*`(needs: .*?)`/.exec(message) ?? [];
    expect(
      errorOf(`domains: {${domains}, array: {${needs}}}\nclusters: {edge: {storage: array, ${edge}}}`),
    ).toBe("");
  });

  test("for a synonym of a domain kind", () => {
    const zones = (word: string) =>
      `domains: {az1: {}, az2: {}}\nclusters: {c: {platform: plain, hosts: {n: {per: ${word}}}}}`;
    expect(errorOf(zones("az"))).toMatch(/no domain "az"; did you mean "zone"/);
    expect(errorOf(zones("zone"))).toBe("");
  });

  test("and never suggests an undefined name", () => {
    const power = (value: string) =>
      errorOf(`domains: {rack: {power: ${value}}, feed: {}}\nclusters: {edge: {${edge}}}`);
    expect(power("feed")).toMatch(/write `needs: feed`/);
    expect(power("2 feeds")).toMatch(/the key for this is `needs`/);
  });

  test("for instances that are declared per host", () => {
    const message = errorOf(`clusters: {edge: {${edge}, instances: {vm: {per: host}}}}`);
    const [, line] = /write (count: 2, apart: host)/.exec(message) ?? [];
    expect(errorOf(`clusters: {edge: {${edge}, instances: {vm: {${line}}}}}`)).toBe("");
  });
});

test("the errors for an undeclared array and for external etcd give lines that are valid", () => {
  const errorsOf = (text: string): string => {
    try {
      compile(parseScenario(text, "s.yaml"));
      return "";
    } catch (error) {
      return String(error);
    }
  };
  const site = (storage: string, more: string): string =>
    `clusters: {c: {platform: vsphere, storage: ${storage}, hosts: {h: 3}, instances: {vm: 3}}}\n${more}`;
  const [, domains] = /add `(domains: .*?)`/.exec(errorsOf(site("san", ""))) ?? [];
  expect(errorsOf(site("san", domains))).toBe("");
  const api = (line: string): string => site("local", `services: {api: {quorum: {etcd: vm}, ${line}}}`);
  const [, stacked] = /write `(.*?)` for external etcd/.exec(errorsOf(api("etcd: external"))) ?? [];
  expect([stacked, errorsOf(api(stacked))]).toEqual(["stacked: false", ""]);
});
