/**
 * A scenario that exceeds a limit fails quickly with a single error, while the largest realistic sites still
 * run.
 */
import { writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { compile, parseScenario, ScenarioError } from "../../../src/scenario/index.ts";
import { quorate } from "../../end-to-end/quorate.ts";
import { ciTest, nightlyTest } from "../../support/cases.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const repeated = (count: number, itemOf: (i: number) => string, separator = ", ") =>
  Array.from({ length: count }, (_, i) => itemOf(i)).join(separator);

function site({
  top = "",
  domains = "rack: 4",
  hosts = "count: 8",
  instances = "vm: 8",
  services = "s: {needs: 1 of h}",
}) {
  return `${top}
domains: {${domains}}
clusters: {c: {platform: vsphere, hosts: {h: {cpu: 64, memory: 512GiB, ${hosts}}}, instances: {${instances}}}}
services: {${services}}`;
}

const modelOf = (text: string) => compile(parseScenario(text, "s.yaml"));

function errorOf(text: string): ScenarioError {
  try {
    modelOf(text);
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
  throw new Error("it was accepted");
}

const bomb = (line: (before: string) => string) =>
  `a0: &a0 {x: 1}\n${repeated(30, (i) => `a${i + 1}: &a${i + 1} ${line(`*a${i}`)}`, "\n")}`;
const rooms = (count: number, word: string) =>
  `r0: {kind: room}, ${repeated(count, (i) => `r${i + 1}: {kind: room, ${word}: r${i}}`)}`;

const IMPOSSIBLE: Record<string, [text: string, message: RegExp]> = {
  "aliases of aliases": [
    bomb((before) => `[${repeated(9, () => before)}]`),
    /500,000 values after YAML aliases are expanded/,
  ],
  "merges of merges": [
    bomb((before) => `{<<: [${repeated(9, () => before)}]}`),
    /500,000 values after YAML aliases are expanded/,
  ],
  "an alias of what it is in": ["a: &a [*a]", /this alias has no anchor/],
  "depth by aliases": [bomb((before) => `[[${before}]]`), /nested too deeply/],
  "deep brackets": [`a: ${"[".repeat(20_000)}`, /nested too deeply/],
  "deep lists that end": [`a:\n ${"- ".repeat(20_000)}x\nb: 1`, /nested too deeply/],
  "a long value": [site({ top: `warmUp: ${"1h".repeat(600)}` }), /the maximum is 1,000 characters/],
  "a long amount": [site({ top: `warmUp: ${"1h".repeat(400)}` }), /too long for a duration/],
  "what is no map or list": [site({ top: "title: !!binary aGk=" }), /tag \(!!\) is not supported/],
  "a key that maps have": [site({ top: "only: {toString: 1}" }), /cannot be a key/],
  "many variants": [
    site({ top: `variants: {${repeated(101, (i) => `v${i}: {}`)}}` }),
    /at most 100 variants/,
  ],
  "a horizon of aeons": [site({ top: "horizon: 1e9y" }), /the maximum is 10000y/],
  "a count": [site({ hosts: "count: 1e9" }), /too large/],
  "a count in a place": [site({ hosts: "in: {rack-1: 1e9}" }), /50,000 hosts/],
  "two hosts of one name": [
    site({ hosts: "in: {rack-1: a, rack-2: a}, failures: none" }),
    /two hosts would be named "a"/,
  ],
  "none of what is needed": [
    site({ domains: "rack: {count: 2, needs: tor}, tor: {in: {}}" }),
    /"in" creates no domains/,
  ],
  "a row of names": [site({ hosts: "in: {rack-1: a1..a999999999999}" }), /250,000 names/],
  "a product of counts": [site({ domains: "row: 10000, rack: {count: 10000, per: row}" }), /200,000 domains/],
  "instances per service": [
    site({ instances: "vm: {count: 1000, per: s}", services: "s: {count: 1000, needs: vm}" }),
    /500,000 instances/,
  ],
  "kinds per themselves": [
    site({ domains: repeated(14, (i) => `r${i}: {kind: rack, per: rack}`) }),
    /200,000 domains/,
  ],
  "a chain of places": [site({ domains: rooms(120, "in") }), /chain is more than 100 levels deep/],
  "a chain of services": [
    site({ services: `s0: {needs: vm}, ${repeated(120, (i) => `s${i + 1}: {needs: s${i}}`)}` }),
    /chain is more than 100 levels deep/,
  ],
  "failures without end": [
    site({ hosts: "count: 1000, failures: {f: {mtbf: 1m, mttr: 1s}}" }),
    /failures per replication/,
  ],
  "failures in no time": [
    site({ hosts: "count: 2, failures: {f: {mtbf: 0s, mttr: 0s}}" }),
    /greater than zero/,
  ],
  "rounds in no time": [site({ top: "changes: {p: {to: c, every: 1ms}}" }), /a million rollouts/],
};

/** Over-limit scenarios that take seconds to reject, and so run only with the slow tests. */
const LARGE: typeof IMPOSSIBLE = {
  "a million words": [`#\n`.repeat(500_001), /exceeds the size limit here/],
  "all needing all": [
    site({ domains: "feed: 5000, tor: {count: 5000, needs: 1 of feed}" }),
    /dependencies between components/,
  ],
};

function expectRejected(_: string, [text, message]: [string, RegExp]): void {
  const { problems } = errorOf(text);
  expect(problems.map((problem) => problem.message)).toEqual([expect.stringMatching(message)]);
}

test.each(Object.entries(IMPOSSIBLE))("a scenario with %s is rejected with a single error", expectRejected);
nightlyTest.each(Object.entries(LARGE))("a scenario with %s is rejected with a single error", expectRejected);

nightlyTest("16,384 hosts, each with its power supplies, and 200,000 instances are simulated", () => {
  const text = site({
    top: "horizon: 1d",
    domains: "rack: 1024, tor: {count: 2, per: rack}, psu: {count: 2, per: h}",
    hosts: "count: 16384, in: rack, needs: [1 of tor, 1 of psu]",
    instances: "vm: {count: 200000, cpu: 4, memory: 16GB}",
  });
  expect(new Simulation(modelOf(text)).run("1", 0)).toBeGreaterThan(0);
});

test("thousands of long errors are reported in less than 4 kB, with a count of those omitted", () => {
  const { message, problems } = errorOf(
    site({ top: repeated(2000, (i) => `${"€".repeat(200)}${i}: 1`, "\n") }),
  );
  expect(Buffer.byteLength(message)).toBeLessThan(3400);
  const printed = message.match(/^s\.yaml/gm)?.length ?? 0;
  expect([problems.length, message.split("\n").at(-1)]).toEqual([2000, `... and ${2000 - printed} more`]);
});

test("overrides are subject to the same limits as the file", () => {
  const deep = JSON.parse(`${"[".repeat(20_000)}${"]".repeat(20_000)}`);
  for (const changes of [
    { only: deep },
    { only: { toString: 1 } },
    { "only.toString": 1 },
    { only: "1".repeat(2000) },
  ])
    expect(() => parseScenario(site({}), "s.yaml", changes)).toThrow(/^s.yaml:\S+ override: /);
});

test("a team can have the same name as a cluster", () => {
  expect(new Simulation(modelOf(site({ top: "people: {c: {response: 1h}}" }))).run("1", 0)).toBeGreaterThan(
    0,
  );
});

test("an anchor can be used hundreds of times", () => {
  const domains = `first: &rack {kind: rack}, ${repeated(300, (i) => `r${i}x: *rack`)}`;
  expect(modelOf(site({ domains })).domains.length).toBeGreaterThan(300);
});

test("thousands of hosts can have a common cause", () => {
  const hosts = "count: 2000, failures: {f: {mtbf: 1000h, mttr: 0s, hits: {10%: all}}}";
  const [{ jointFailure }] = modelOf(site({ hosts })).commonCauses;
  expect(jointFailure?.weights.at(-1)).toBeCloseTo(0.1 / 3.6e6, 15);
});

ciTest("a replication with too many events is aborted early, also in a command", async () => {
  const top = `changes: {${repeated(20, (i) => `p${i}: {to: s, every: 40s, takes: 1s}`)}}`;
  writeFileSync(inFolder("s.yaml"), site({ top, services: "s: {count: 5, needs: 1 of h}" }));
  const { code, stderr } = await quorate(["run", "s.yaml", "-q", "-n", "2", "--method", "plain"], inFolder());
  expect([code, stderr]).toEqual([
    2,
    expect.stringMatching(
      /^s: a replication has too many events: 2 million events in the first .* % of its simulated time/,
    ),
  ]);
});
