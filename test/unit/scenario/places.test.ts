/**
 * Tests how locations and dependencies are resolved: names, k-of-n amounts and the nearest matching domain.
 */
import { describe, expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

function hostsOf(domains: string, hosts: string): string[] {
  const text = `
domains: {${domains}}
clusters: {prod: {platform: plain, hosts: {${hosts}}}}
`;
  const compiled = compile(parseScenario(text, "s.yaml"));
  return compiled.hosts.map(({ requirements }) =>
    requirements
      .map(({ effect, need, domains: required }) => {
        const names = required.map((domain) => compiled.domains[domain].name).join("+");
        return `${effect} ${required.length === 1 ? "" : `${need} of `}${names}`;
      })
      .join(", "),
  );
}

describe("hosts are distributed over domains", () => {
  test("in order and evenly by default", () => {
    expect(hostsOf("rack: {count: 2}", "esx: {count: 5, in: rack}")).toEqual([
      ...["down rack-1", "down rack-1", "down rack-1", "down rack-2", "down rack-2"],
    ]);
  });

  test("by explicit counts, which must add up to the group's count", () => {
    const racks = hostsOf("rack: {count: 2}", "esx: {count: 4, in: {rack-1: 1, rack-2: 3}}");
    expect(racks).toEqual(["down rack-1", "down rack-2", "down rack-2", "down rack-2"]);
    expect(() => hostsOf("rack: {count: 2}", "esx: {count: 4, in: {rack-1: 1, rack-2: 2}}")).toThrow(/4/);
  });
});

describe('with "per",', () => {
  test("each rack depends on its own two switches", () => {
    const domains = "rack: {count: 2, needs: 1 of switch}, switch: {count: 2, per: rack}";
    expect(hostsOf(domains, "esx: {count: 2, in: rack}")).toEqual([
      "down rack-1, cut-off 1 of switch-1+switch-2",
      "down rack-2, cut-off 1 of switch-3+switch-4",
    ]);
  });

  test("hosts can be created per rack, in racks that are created per room", () => {
    const domains = "room: {count: 2}, rack: {count: 2, per: room}, switch: {per: rack}";
    const hosts = hostsOf(domains, "esx: {count: 2, per: rack, needs: switch}");
    const rack = (number: number) => `down rack-${number}, cut-off switch-${number}`;
    expect(hosts).toEqual([1, 1, 2, 2, 3, 3, 4, 4].map(rack));
    expect(hostsOf("berlin: {kind: site}, ulm: {kind: site}", "esx: {per: site}")).toEqual([
      "down berlin",
      "down ulm",
    ]);
    expect(() => hostsOf("rack: {}", "esx: {per: rack, in: rack}")).toThrow(/remove "in"/);
  });

  test("each host gets its own power supplies, each on the feed nearest to the host", () => {
    const text = `
domains: {rack: {count: 2}, feed: {per: rack}, main: {kind: feed}, psu-a: {per: esx, needs: feed}, psu-b: {per: esx, needs: main}}
clusters: {prod: {platform: plain, hosts: {old: {count: 1}, esx: {count: 2, in: rack, needs: 1 of psu-a + psu-b}}}}
`;
    const { domains, hosts } = compile(parseScenario(text, "s.yaml"));
    const needs = ({ requirements }: Pick<(typeof hosts)[0], "requirements">) =>
      requirements.map((requirement) => requirement.domains.map((domain) => domains[domain].name).join("+"));
    expect(hosts.map(needs)).toEqual([[], ["rack-1", "psu-a-1+psu-b-1"], ["rack-2", "psu-a-2+psu-b-2"]]);
    const supplies = domains.filter(({ level }) => level === "power-supply");
    expect(supplies.map(needs)).toEqual([["feed-1"], ["feed-2"], ["main"], ["main"]]);
  });

  test("every host of every group can get two power supplies under one name", () => {
    expect(hostsOf("psu: {count: 2, per: host}", "a: {needs: 1 of psu}, b: {needs: 1 of psu}")).toEqual([
      "down 1 of psu-1+psu-2",
      "down 1 of psu-3+psu-4",
    ]);
  });

  test('an unknown target or an additional "in" is rejected, and too low a count with "in" suggests "per"', () => {
    const domains = "rack: {count: 4}, switch: {count: 2, in: rack}";
    expect(() => hostsOf(domains, "esx: {in: rack}")).toThrow(
      /a count of 2 cannot cover the 4 domains of "rack".*per: rack/,
    );
    expect(() => hostsOf("rack: {}, switch: {per: rcak}", "esx: {}")).toThrow(/there is no domain "rcak"/);
    const nested = `
domains: {psu: {per: node}}
clusters:
  outer: {platform: plain, hosts: {esx: {}}, instances: {vm: {cpu: 1, memory: 1GB}}}
  inner: {platform: plain, hosts: {node: {instances: outer/vm}}}
`;
    expect(() => compile(parseScenario(nested, "s.yaml"))).toThrow(/there is no domain "node"/);
    expect(() => hostsOf("rack: {}, switch: {per: rack, in: rack}", "esx: {}")).toThrow(/remove "in"/);
  });
});

describe("the dependencies of a host", () => {
  test("include those of its rack, which resolve to the nearest domain if it has a location", () => {
    const domains =
      "feed: {count: 2}, switch: {count: 2, in: rack}, rack: {count: 2, needs: [switch, 1 of feed]}";
    expect(hostsOf(domains, "esx: {count: 2, in: rack}")).toEqual([
      "down rack-1, cut-off switch-1, down 1 of feed-1+feed-2",
      "down rack-2, cut-off switch-2, down 1 of feed-1+feed-2",
    ]);
  });

  test("override those of its rack, so that a host can add a battery", () => {
    const text = `
domains: {feed: {count: 2}, battery: {lasts: 5m}, rack: {needs: 1 of feed}}
clusters: {prod: {platform: plain, hosts: {esx: {in: rack, needs: 1 of feed + battery}}}}
`;
    const [{ requirements }] = compile(parseScenario(text, "s.yaml")).hosts;
    expect(requirements).toMatchObject([{ domains: [3] }, { domains: [0, 1], after: { a: 300 } }]);
  });

  test("may be alternatives only if they have the same ride-through time and recharge factor", () => {
    const two = (more: string) => () =>
      hostsOf(`feed-a: {lasts: 10m}, feed-b: {${more}}`, "esx: {needs: 1 of feed-a + feed-b}");
    expect(two("lasts: 10m")).not.toThrow();
    expect(two("lasts: 5m")).toThrow(/must have the same "lasts", "recharge"/);
    expect(two("lasts: 10m, recharge: 3")).toThrow(/must have the same "lasts", "recharge"/);
  });

  test("can be named with a space instead of a hyphen", () => {
    const [host] = hostsOf(
      "rack: {count: 2}, switch: {count: 2}",
      "esx: {count: 1, in: rack 2, needs: switch 1}",
    );
    expect(host).toBe("down rack-2, cut-off switch-1");
  });
});

test.each([
  ["3 over three zones: any two apart", "count: 3", "separate", undefined],
  ["5 over three zones: at most two in one", "count: 5", "spread", 1],
  ["3 that may be in two of them", "count: 3, in: [zone-1, zone-2]", "spread", 1],
])("spread compiles to the expected soft rule for %s", (_, group, kind, maxSkew) => {
  const text = `
domains: {zone: {count: 3}}
clusters: {prod: {platform: plain, hosts: {esx: {count: 2, per: zone}}, instances: {vm: {${group}, spread: zone}}}}
`;
  const [rule] = compile(parseScenario(text, "s.yaml")).rules;
  expect([rule.kind, rule.must, rule.maxSkew]).toEqual([kind, false, maxSkew]);
});

test("a spread rule considers only the hosts that may run its instances", () => {
  const { rules } = compile(
    parseScenario(
      `
domains: {room: {count: 3}}
clusters:
  prod:
    platform: plain
    hosts: {other: {count: 3, in: room}, a: {in: room-1}, b: {in: room-2, joins: 3d}}
    instances: {vm: {count: 4, in: [a, b], spread: {over: room, skew: 1}}}
`,
      "s.yaml",
    ),
  );
  const spread = rules.find(({ kind }) => kind === "spread");
  expect(Array.from(spread?.placeOfHost ?? [])).toEqual([-1, -1, -1, 0, 1]);
});
