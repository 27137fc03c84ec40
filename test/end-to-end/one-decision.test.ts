/** Checks that all commands that choose a design make the same decision, and word it first. */
import { readFileSync } from "node:fs";
import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { compare, parseScenario, sweep } from "../../src/index.ts";
import { cases } from "../support/cases.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/** Writes `files`, and runs a command line. */
async function outcomeOf(line, files) {
  for (const [name, text] of Object.entries(files)) writeScenario(inFolder(`${name}.yaml`), text);
  const { code, stdout, stderr } = await quorate([...line.split(" "), "-q"], inFolder());
  return { code, text: (stdout + stderr).replace(/\s+/g, " ") };
}

function randomDesign(random, { slo, price, hasCosts }) {
  const pick = (...values) => values[Math.floor(values.length * random())];
  const cost = hasCosts ? `cost: ${pick(1, 2)} kEUR/y, ` : "";
  return `
horizon: 60d
clusters:
  site:
    platform: plain
    hosts: {host: {count: ${pick(2, 3)}, ${cost}failures: {from: none, crash: {mtbf: 200h, mttr: ${pick(2, 2, 8)}h}}}}
changes: {patching: {to: site, every: ${pick(10, 30)}d, takes: 1s}}
services:
  app: {needs: 2 of host${slo}${price}}
  other: {needs: ${pick(1, 2)} of host${slo}}`;
}

test("compare and sweep choose alike, whatever the order of the designs", async () => {
  const random = seedrandom("one decision");
  const options = { method: "plain", replications: 40, workers: 1 };
  const answers = new Set();
  for (let trial = 0; trial < cases(12); trial++) {
    const kind = {
      slo: trial % 2 ? ", objective: 97%" : "",
      price: trial % 3 === 2 ? ", downtime: 10 EUR/h" : "",
      hasCosts: trial % 3 > 0,
    };
    const designs = ["a", "b", "c", "d"].map((name) =>
      parseScenario(randomDesign(random, kind), `${name}.yaml`),
    );
    const namesOf = (order, { best, tied }) =>
      [best ?? [], tied]
        .flat()
        .map((i) => order[i].name)
        .sort()
        .join();
    const chosen = [];
    for (const order of [designs, designs.toReversed()]) {
      chosen.push(namesOf(order, (await compare(order, options)).recommendation));
      chosen.push(namesOf(order, (await sweep(order, options)).recommendation.cases[0]));
    }
    expect(chosen).toEqual(Array(4).fill(chosen[0]));
    answers.add(chosen[0]);
  }
  expect(answers.size).toBeGreaterThan(3);
});

describe("an assumed array", () => {
  // It is in the first room, whose outages then cost as much as those of a single room.
  const rooms = (count, { storage = "", terms = "99.99%, downtime: 500 kEUR/h" } = {}) => `
only: infrastructure
domains: {room: {count: ${count}, cost: 10 kEUR/y, failures: {from: none, outage: {mtbf: 40y, repair: 4h}}}}
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    ${storage}
    hosts: {esx: {count: 6, in: room, failures: none}}
    instances: {cp: {count: 3, spread: {over: room, pinned: true}, failures: none}}
services: {api: {needs: 2 of cp, objective: ${terms}}}`;

  test.each(["sweep", "compare"])("picks no winner in %s, until the storage is stated", async (command) => {
    const line = `${command} one.yaml three.yaml --no-report`;
    const { code, text } = await outcomeOf(line, { one: rooms(1), three: rooms(3) });
    expect(text).toContain("Set `clusters.prod.storage` before you choose");
    expect({ code, builds: text.includes("Build ") }).toEqual({ code: 0, builds: false });
    const local = { storage: "storage: local" };
    expect((await outcomeOf(line, { one: rooms(1, local), three: rooms(3, local) })).text).toContain(
      "Build three",
    );
  });

  test("leaves an SLO missed, and its sentence names the key", async () => {
    const { code, text } = await outcomeOf("run three.yaml -o out", {
      three: rooms(3, { terms: "99.9999%" }),
    });
    expect(code).toBe(99);
    const sentence =
      /misses its [^.]*\.\d+ % SLO[^.]*\. An assumed component decides this; set `clusters.prod.storage`/;
    expect(text).toMatch(sentence);
    expect((await outcomeOf("resume out", {})).text).toMatch(sentence);
  });

  test("keeps advise from recommending what only it calls for", async () => {
    const { text } = await outcomeOf("advise three.yaml -o out --no-report", { three: rooms(3) });
    expect(text).toMatch(/tried ! Set `clusters.prod.storage` first/);
    expect(JSON.parse(readFileSync(inFolder("out", "run.json"), "utf8")).plan).toEqual([]);
  });
});

describe("advise", () => {
  const site = (database) => `
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 4, cpu: 16, memory: 64GiB}}
    instances: {cp: {count: 3, cpu: 2, memory: 8GiB}, db: {cpu: 2, memory: 8GiB}}
services:
  api: {quorum: {etcd: cp}, objective: 99.99999%}
  database: {needs: db${database}}`;

  test.each(["", ", objective: 99.999999%"])(
    "recommends the small change that meets a missed SLO%s",
    async (database) => {
      const { text } = await outcomeOf("advise tiny.yaml -o out --no-report", { tiny: site(database) });
      expect(text).toMatch(/SLO of api \(99.99999 %\) is missed[^.]*, and met with the plan/);
      expect(text).toContain("Keep the VMs of cp on separate hosts");
      expect(text).not.toMatch(/No change is recommended|has nothing for/);
      // A repeated search simulates no design again.
      expect((await outcomeOf("advise tiny.yaml -o out --no-report", {})).text).toBe(text);
      expect(JSON.parse(readFileSync(inFolder("out", "run.json"), "utf8")).timing.events).toBe(0);
    },
  );
});

describe("drills", () => {
  const drill = (hours) => `
horizon: 14d
only: script
script: [{at: 1d, fail: host-01, for: ${hours}h}]
clusters: {site: {platform: plain, hosts: {host: {count: 2, cost: 100 EUR/d, start: 0s}}}}
services: {app: {needs: all of host, downtime: 1 kEUR/h}}`;
  const files = { short: drill(1), long: drill(3) };

  test.each(["compare", "sweep", "run"])("have the same downtime and total cost in %s", async (command) => {
    const { text } = await outcomeOf(`${command} short.yaml long.yaml --no-report`, files);
    // Two hosts cost 2.8 kEUR in 14 days.
    expect(text).toMatch(/short .*\b1 h .*\b3\.80?\b/);
    expect(text).toMatch(/long .*\b3 h .*\b5\.80?\b/);
    expect(text).not.toMatch(/year|…|pays? off/);
  });

  test("are not scaled to a year in the conclusions", async () => {
    const { conclusions } = await compare(
      Object.entries(files).map(([name, text]) => parseScenario(text, `${name}.yaml`)),
    );
    expect(conclusions[0].sentences[0]).toContain("its downtime per drill is 2 h less than long");
  });

  test.each([
    [drill(1).replace(/^(only|script): .*$/gm, ""), "cannot be compared with the yearly downtime of other"],
    [drill(1).replace("14d", "7d\ncostPeriod: 14d"), "give them the same horizon"],
  ])("are not compared with a scenario of another period", async (other, message) => {
    const { code, text } = await outcomeOf("compare short.yaml other.yaml", { ...files, other });
    expect({ code, text }).toEqual({ code: 2, text: expect.stringContaining(message) });
    const scenarios = [parseScenario(files.short, "short.yaml"), parseScenario(other, "other.yaml")];
    await expect(compare(scenarios)).rejects.toThrow(message);
  });
});

test.each(["compare", "sweep"])("%s lists equivalent designs in the user's order", async (command) => {
  const site = "clusters: {c: {platform: plain, hosts: {h: {count: 2}}}}\nservices: {app: {needs: all of h}}";
  const { text } = await outcomeOf(`${command} b.yaml a.yaml --method plain -n 30 --no-report`, {
    a: site,
    b: site,
  });
  expect(text).toContain("Build b or a, which are equivalent");
});

test("a sampled sweep recommends no design", async () => {
  const site = "clusters: {c: {platform: plain, hosts: {h: {count: 2}}}}\nservices: {app: {needs: 1 of h}}";
  const line =
    "sweep site.yaml --latin 3 --set clusters.c.hosts.h.count=2..9 --method plain -n 10 --no-report";
  const { text } = await outcomeOf(line, { site });
  expect(text).toContain("A sampled sweep recommends no design.");
  expect(text).not.toContain("Build ");
});
