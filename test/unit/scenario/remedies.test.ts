/** A message never recommends what is refused next: what it says to write is accepted where it is to stand. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { isMap, type KeyPath, pathText, type RawMap, valueAt } from "../../../src/scenario/paths.ts";
import { type Diagnostic, ConfigNode, ReadContext } from "../../../src/scenario/schema/config-node.ts";
import { KINDS } from "../../../src/scenario/schema/kinds.ts";
import { managementDefaults } from "../../../src/scenario/schema/management.ts";
import { exampleOf, EXAMPLE_LINES, KEY_SYNONYMS } from "../../../src/scenario/schema/key-suggestions.ts";
import { scenario } from "../../../src/scenario/schema/scenario.ts";
import { shortText, type Type } from "../../../src/scenario/schema/type.ts";
import { cases } from "../../support/cases.ts";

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

function findingsOf(tree: RawMap): Diagnostic[] {
  const reading = new ReadContext();
  new ConfigNode(reading, [], tree, managementDefaults(tree)).read(scenario);
  return reading.diagnostics;
}

/** Maps over maps; anything else takes the place of what is there. */
function lay(under: RawMap, over: RawMap): void {
  for (const [key, value] of Object.entries(over)) {
    if (isMap(under[key]) && isMap(value)) lay(under[key], value);
    else under[key] = value;
  }
}

const isBelow = (path: KeyPath, above: KeyPath) => above.every((key, i) => String(path[i]) === String(key));

/** What the message about a wrong key says to write, or undefined; fails if that is refused where it is to stand. */
function checkRemedy(at: KeyPath, key: string, value: unknown): string | undefined {
  const tree = structuredClone(BASE);
  const place = valueAt(tree, at) as RawMap;
  if (Object.hasOwn(place, key)) return undefined;
  place[key] = value;
  const wrong = findingsOf(tree).find(
    ({ path, atKey }) => atKey && pathText(path) === pathText([...at, key]),
  );
  const [, line, beside] = /write `(.*?)`( at the top level)?/.exec(wrong?.message ?? "") ?? [];
  // Of words of 0.1.0 `quorate convert` knows more.
  if (wrong === undefined || line === undefined || wrong.isOld) return undefined;
  delete place[key];
  const remedy = parse(line) as RawMap;
  expect(remedy, "what was written is proposed").not.toEqual({ [key]: value });
  const target = beside === undefined ? at : [];
  lay(valueAt(tree, target) as RawMap, remedy);
  // Of what excludes each other the other one must go.
  const refused = findingsOf(tree).filter(
    ({ path, message }) =>
      Object.keys(remedy).some((word) => isBelow(path, [...target, word])) &&
      !message.startsWith("only one of"),
  );
  const shown = `${[...at, key].join(".")}: ${shortText(value)} -> ${line}`;
  expect(
    refused.map(({ path, message }) => `${path.join(".")}: ${message}`),
    shown,
  ).toEqual([]);
  return line;
}

/** What holds things by their names, which have no other word. */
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

/** Every map of the base in which keys have a meaning. */
function placesIn(value: unknown, path: KeyPath = []): KeyPath[] {
  if (Array.isArray(value)) return value.flatMap((one, i) => placesIn(one, [...path, i]));
  if (!isMap(value)) return [];
  const isByName = BY_NAME.includes(String(path.at(-1))) && !BY_NAME.includes(String(path.at(-2)));
  const inner = Object.entries(value).flatMap(([key, one]) => placesIn(one, [...path, key]));
  return isByName ? inner : [path, ...inner];
}

const PLACES = placesIn(BASE);

const WORDS = [
  ...new Set([...Object.entries(KEY_SYNONYMS), ...Object.values(EXAMPLE_LINES)].flat(2)),
  ...Object.keys(KINDS),
];
const VALUES = [5, "2y", "10%", "rack-1", { count: 3 }, { every: "2y", for: "1h" }, ["rack-1"]];

/** Every word with every value. */
const WRITTEN = VALUES.flatMap((_, n) =>
  WORDS.map((word, i) => [word, VALUES[(i + n) % VALUES.length]] as const),
);

test.each(PLACES.map((place, i) => [place.join(".") || "the top", place, i] as const))(
  "whatever is written at %s by another word",
  (_, place, first) => {
    // Some at each place, others at the next.
    const each = Math.ceil(WRITTEN.length / cases(60));
    const lines = WRITTEN.filter((_, i) => i % each === first % each).map(([word, value]) =>
      checkRemedy(place, word, value),
    );
    expect(lines.filter((line) => line !== undefined).length).toBeGreaterThan(0);
  },
);

test("the example of each key of the language can be written there", () => {
  const tree = structuredClone(BASE);
  const given = new ConfigNode(new ReadContext(), [], tree, managementDefaults(tree));
  const check = (type: Type<unknown>, at: ConfigNode) => {
    for (const [key, { type: inner }] of Object.entries(type.settings ?? {})) {
      const example = exampleOf(inner);
      if (example === undefined) continue;
      expect(at.at(key).accepts(inner, parse(example)), `${[...at.path, key].join(".")}: ${example}`).toBe(
        true,
      );
      check(inner, at.at(key));
    }
    if (type.each !== undefined)
      check(type.each, at.at(Object.keys(isMap(at.written) ? at.written : {})[0] ?? "thing"));
  };
  check(scenario, given);
});

describe("what people wrote is answered with the line that is right", () => {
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
  ] as [KeyPath, string, unknown, string][])("%j %s: %j", (at, key, value, line) => {
    expect(checkRemedy(at, key, value)).toBe(line);
  });
});

describe("what no single line says is said in words, each of which is right", () => {
  const wrong = (text: string) => {
    try {
      compile(parseScenario(text, "s.yaml"));
      return "";
    } catch (error) {
      return (error as Error).message;
    }
  };
  const offices = "domains: {office: {count: 3}, small-site: {}}\n";
  const edge = "platform: proxmox, hosts: {pve: 2}";

  test("a cluster for each office", () => {
    const [, first, second] =
      /entry for each: (.*), then (.*})$/m.exec(
        wrong(`${offices}clusters: {edge: {per: office, ${edge}}}`),
      ) ?? [];
    const model = compile(parseScenario(`${offices}clusters:\n  ${first}\n  ${second}\n`, "s.yaml"));
    const places = model.hosts.map(({ requirements }) => model.domains[requirements[0].domains[0]].name);
    expect(places).toEqual(["office-1", "office-1", "office-2", "office-2"]);
  });

  test("a third voter", () => {
    const [, domains, quorum] =
      /`(domains: .*?)`.*`(quorum: .*?)`/.exec(wrong(`clusters: {edge: {witness: cloud, ${edge}}}`)) ?? [];
    expect(wrong(`${domains}\nclusters: {edge: {${edge}}}\nservices: {management-plane: {${quorum}}}`)).toBe(
      "",
    );
    expect(
      wrong(
        `${offices}clusters: {edge: {${edge}}}\nservices: {s: {quorum: {corosync: pve, witness: small-site}}}`,
      ),
    ).toMatch(/list all members together/);
  });

  test("what a platform offers, beside where it is chosen", () => {
    const site = (platform: string, more: string) =>
      `${offices}clusters: {edge: {platform: ${platform}, hosts: {esx: 4}, ${more}}}`;
    const right = (platform: string, line: string, more: string) => {
      expect(wrong(site(platform, more))).toContain(`write \`${line}\``);
      expect(wrong(site(platform, line))).toBe("");
    };
    right("openstack", "recovery: masakari", "masakari: true");
    right("vsphere", "rebalancing: {drs: {threshold: 2}}", "drs: {threshold: 2}");
    right("vsphere", "storage: {vsan: {witness: small-site}}", "storage: vsan, witness: small-site");
  });

  test("two places that lose touch", () => {
    const cluster = `clusters: {edge: {${edge}, hosts: {pve: {count: 2, in: site}}}}`.replace(
      " hosts: {pve: 2},",
      "",
    );
    const message = wrong(`domains: {site: 2, link: {between: [site-1, site-2]}}\n${cluster}`);
    const [, script] = /`(script: .*?)`/.exec(message) ?? [];
    expect(wrong(`domains: {site: 2}\n${cluster}\n${script}`)).toBe("");
  });

  test("only a battery", () => {
    const power = (needs: string) =>
      wrong(
        `domains: {mains: {}, ups: {needs: mains}}\nclusters: {edge: {platform: proxmox, hosts: {pve: {needs: ${needs}}}}}`,
      );
    const [, both] = /that it backs up: (.*)$/m.exec(power("ups")) ?? [];
    expect(both).toBe("1 of mains + ups");
    expect(power(both)).toBe("");
  });

  test("two controllers of an array", () => {
    const message = wrong(`domains: {array: {controllers: 2}}\nclusters: {edge: {storage: array, ${edge}}}`);
    const [, domains, needs] = /`domains: {(.*?)}`.*`(needs: .*?)`/.exec(message) ?? [];
    expect(
      wrong(`domains: {${domains}, array: {${needs}}}\nclusters: {edge: {storage: array, ${edge}}}`),
    ).toBe("");
  });

  test("another word for a kind of place", () => {
    const zones = (word: string) =>
      `domains: {az1: {}, az2: {}}\nclusters: {c: {platform: plain, hosts: {n: {per: ${word}}}}}`;
    expect(wrong(zones("az"))).toMatch(/no domain "az"; did you mean "zone"/);
    expect(wrong(zones("zone"))).toBe("");
  });

  test("nobody is told to write a name that is none", () => {
    const power = (value: string) =>
      wrong(`domains: {rack: {power: ${value}}, feed: {}}\nclusters: {edge: {${edge}}}`);
    expect(power("feed")).toMatch(/write `needs: feed`/);
    expect(power("2 feeds")).toMatch(/the key for this is `needs`/);
  });

  test("instances per place", () => {
    const message = wrong(`clusters: {edge: {${edge}, instances: {vm: {per: host}}}}`);
    const [, line] = /write (count: 2, apart: host)/.exec(message) ?? [];
    expect(wrong(`clusters: {edge: {${edge}, instances: {vm: {${line}}}}}`)).toBe("");
  });
});
