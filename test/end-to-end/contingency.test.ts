/** Tests `quorate contingency` from the command line. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readTable } from "../../src/storage/read-table.ts";
import { CONTINGENCIES_TABLE, DISASTER_RECOVERIES_TABLE } from "../../src/tables/tables.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, twoOfThree, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const RACKS = JSON.stringify({
  title: "Two racks",
  domains: {
    "it's a rack": { kind: "rack", failures: "none" },
    "rack B": { kind: "rack", failures: "none" },
  },
  clusters: {
    prod: {
      platform: "plain",
      hosts: {
        a: { count: 2, in: ["it's a rack"], failures: "none" },
        b: { count: 2, in: ["rack B"], failures: "none" },
      },
    },
  },
  services: { "key value": { quorum: { etcd: "prod" } }, any: { needs: "1 of prod" } },
});

test("prints the number of sets by outcome and the minimal cut sets of each service", async () => {
  writeFileSync(inFolder("small.yaml"), RACKS);
  const { code, stdout, stderr } = await quorate(
    ["contingency", "small.yaml", "-q", "-w", "1", "-o", "out"],
    inFolder(),
  );
  expect(stderr).toBe("");
  expect(code).toBe(0);
  // The leader is drawn, so each of the four hosts causes an election in a quarter of the placements.
  const election = /N-1 +25 % +(.*)/.exec(stdout)?.[1];
  expect(stdout.replace(/(?<=21 sets in ).*(?= on 1 thread)/, "some time")).toBe(`Two racks
Tested failures of 4 hosts and 2 failure domains, alone (N-1) and in pairs
  (N-2). The failures start 1 h into the simulation and last 24 h. Nothing else
  fails.

                                     sets by worst outcome
                                                       temporary
service    contingency  sets tested  sustained outage  outage          no outage
key value  N-1          6            2                 4               0
key value  N-2          15           15                0               0
any        N-1          6            0                 0               6
any        N-2          15           1                 0               14

key value
  minimal cut set                             contingency  trials  recovery time
  Sustained outage: still down after 24 h
    any 1 of 2 domains (it's a rack, rack B)  N-1          all
    any 2 of 4 hosts (prod/a-01, a-02, b-01,  N-2          all
    b-02)
  Temporary outage: recovers without repair
    any 1 of 4 hosts (prod/a-01, a-02, b-01,  N-1          25 %    ${election}
    b-02)

any
  minimal cut set           contingency  trials
  Sustained outage: still down after 24 h
    it's a rack and rack B  N-2          all

A minimal cut set is a smallest set of components whose failure causes the
  outage. An N-1 set with a sustained outage is a single point of failure.
Each trial draws a placement and the recovery times. Trials per set: 200 for
  N-1 and 200 for N-2 (seed 1). "trials" is the share in which one set has that
  outcome. Times are medians.
Simulated 21 sets in some time on 1 thread.
All sets that cause an outage: out/contingencies.arrow
`);
  expect(election).toMatch(/^[1-5]\.\d s( to [1-5]\.\d s)?$/);
});

test("writes the same table whatever the number of workers", async () => {
  writeFileSync(inFolder("small.yaml"), RACKS);
  const tables: Buffer[] = [];
  for (const workers of ["1", "2", "3"]) {
    const folder = inFolder(`out-${workers}`);
    const args = ["contingency", "small.yaml", "-q", "--size", "3", "--workers", workers, "-o", folder];
    expect((await quorate(args, inFolder())).code).toBe(0);
    tables.push(readFileSync(`${folder}/contingencies.arrow`));
  }
  expect(tables[1].equals(tables[0])).toBe(true);
  expect(tables[2].equals(tables[0])).toBe(true);
  const { rows, columns, names, metadata } = await readTable(
    inFolder("out-1", "contingencies.arrow"),
    CONTINGENCIES_TABLE,
  );
  expect(metadata).toMatchObject({ scenario: "small", at_s: "3600", apart_s: "0", for_s: "86400" });
  const shown = Array.from({ length: rows }, (_, row) =>
    [
      columns.size[row],
      names.parts[columns.parts[row]],
      names.service[columns.service[row]],
      names.effect[columns.effect[row]],
      columns.down_s[row],
    ].join(" | "),
  );
  expect(shown).toContain("1 | it's a rack | key value | lost | 86400");
  expect(shown).toContain("3 | prod/a-01 + prod/b-01 + it's a rack | key value | lost | 86400");
  expect(shown.filter((row) => row.includes("| any |"))).toHaveLength(1 + 4 + 2);
  const run = JSON.parse(readFileSync(inFolder("out-1", "run.json"), "utf8"));
  expect(run).toMatchObject({
    command: "contingency",
    parts: 6,
    sets: { asked: 41, finished: 41 },
    tables: { "contingencies.arrow": rows },
  });
});

test("prints one JSON object", async () => {
  writeFileSync(inFolder("small.yaml"), RACKS);
  const args = ["contingency", "small.yaml", "--json", "-q", "--of", "domains", "--size", "1"];
  const { stdout } = await quorate(args, inFolder());
  expect(JSON.parse(stdout)).toMatchObject({
    version: 1,
    command: "contingency",
    apart_s: 0,
    parts: [
      { kind: "domain", name: "it's a rack" },
      { kind: "domain", name: "rack B" },
    ],
    services: [
      {
        service: "key value",
        needs_no_failure: false,
        counts: [{ size: 1, sets: 2, interrupted: 0, lost: 2 }],
        lost_with: [
          {
            words: "any 1 of 2 domains (it's a rack, rack B)",
            size: 1,
            sets: [
              { parts: ["it's a rack"], down_s: 86_400 },
              { parts: ["rack B"], down_s: 86_400 },
            ],
          },
        ],
      },
      { service: "any", lost_with: [], interrupted_with: [] },
    ],
  });
});

test("rejects invalid options and unsuitable scenarios with an explanation", async () => {
  writeScenario(inFolder("small.yaml"));
  const errorOf = async (...args: string[]) => {
    const { code, stderr } = await quorate(["contingency", "small.yaml", "-q", ...args], inFolder());
    expect(code).toBe(2);
    return stderr;
  };
  expect(await errorOf("--of", "racks")).toContain("Specify one or more of: hosts, domains, instances.");
  expect(await errorOf("--size", "1", "--sequential", "1h")).toContain(
    "--sequential requires sets of two or more components",
  );
  expect(await errorOf("--size", "4")).toContain("It must be a whole number of components from 1 to 3.");
  expect(await errorOf("--for", "3")).toContain("3 has no unit");
  expect(await errorOf("--of", "domains")).toContain("small.yaml has no domains that can fail");
  writeFileSync(inFolder("small.yaml"), twoOfThree().replace(/services:.*/s, ""));
  expect(await errorOf()).toContain("small.yaml has no services to analyze");
  writeFileSync(inFolder("small.yaml"), twoOfThree().replace("count: 3", "count: 3000"));
  expect(await errorOf()).toContain("3,000 components form 4,501,500 sets, but the limit is 2,000,000");
});

test("tests only smaller sets if there are fewer components than --size", async () => {
  writeFileSync(
    inFolder("small.yaml"),
    twoOfThree().replace("count: 3", "count: 1").replace("2 of host", "1 of host"),
  );
  const { stdout, code } = await quorate(["contingency", "small.yaml", "-q", "--size", "3"], inFolder());
  expect(code).toBe(0);
  expect(stdout).toMatch(/^two-of-three +N-1 +1 +1 +0 +0$/m);
  expect(stdout).not.toContain("N-2");
});

test("warns that uncertain parameters are not sampled", async () => {
  writeFileSync(inFolder("small.yaml"), twoOfThree().replace("1000h", "{unknown: 500h..2000h}"));
  const { stdout } = await quorate(["contingency", "small.yaml", "-q", "-w", "1"], inFolder());
  expect(stdout).toContain("! Uncertain parameters are fixed at their medians");
});

const TWO_SITES = `domains: {site: 2, link: {between: site}}
clusters:
  c: {platform: plain, hosts: {db: {count: 2, in: site, start: 5m}}}
services:
  orders:
    primary: db
    replication: {lag: 2s}
    failover: {takes: 50s}
    backup: {every: 1d, restore: 2h}
    objective: {rto: 1m, rpo: 1s}
  reports: {needs: db-02, objective: {rto: 1h}}
`;

test("prints the disaster-recovery table first, within 80 columns", async () => {
  writeFileSync(inFolder("sites.yaml"), TWO_SITES);
  const { stdout, code } = await quorate(["contingency", "sites.yaml", "-q", "--size", "1"], inFolder());
  expect(code).toBe(0);
  expect(stdout.indexOf("Disaster recovery")).toBeLessThan(stdout.indexOf("Tested failures"));
  expect(stdout).toMatch(/site-1 is down\n +orders +100 % +50 s +2 s +no\n/);
  expect(stdout).toMatch(/site-2 is down\n +reports +100 % +never +to repair\n/);
  expect(stdout).toMatch(/site-2 returns after 24 h\n +reports +100 % +5 min +no\n/);
  expect(stdout).toContain("! orders can exceed its RPO of 1 s if site-1 is down");
  expect(stdout).toContain("! reports can exceed its RTO of 1 h if site-2 is down or link is down.");
  expect(stdout).not.toContain("orders can exceed its RTO");
  expect(stdout.split("\n").filter((line) => line.length > 80)).toEqual([]);
});

test("writes the same disaster-recovery table to JSON and Arrow, whatever the workers", async () => {
  writeFileSync(inFolder("sites.yaml"), TWO_SITES);
  const run = async (...more: string[]) =>
    JSON.parse((await quorate(["contingency", "sites.yaml", "-q", "--json", ...more], inFolder())).stdout);
  const { recoveries } = await run("-w", "1", "-o", "one");
  await run("-w", "2", "-o", "two");
  const file = (folder: string) => inFolder(folder, DISASTER_RECOVERIES_TABLE.file);
  expect(readFileSync(file("one")).equals(readFileSync(file("two")))).toBe(true);
  const { rows, columns } = await readTable(file("one"), DISASTER_RECOVERIES_TABLE);
  expect(rows).toBe(recoveries.length);
  expect(columns.recovery_max_s[0]).toBeCloseTo(50, 3);
  expect(recoveries[0]).toMatchObject({
    loss: "site-1",
    case: "down",
    service: "orders",
    rpo_breach_share: 1,
  });
  expect(recoveries).toContainEqual(
    expect.objectContaining({
      loss: "site-2",
      service: "reports",
      unrecovered_share: 1,
      recovery_max_s: null,
    }),
  );
  // Without failure domains there is no table, and the folder does not keep the earlier one.
  expect(await run("--of", "hosts", "-o", "one")).not.toHaveProperty("recoveries");
  expect(existsSync(file("one"))).toBe(false);
});

test("the recovery time is the median, without starts that fail by chance", async () => {
  writeFileSync(
    inFolder("ha.yaml"),
    `
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {esx: 2}
    instances: {vm: {start: {80%: 1h, rest: 10h}}}
services: {app: {needs: vm}}`,
  );
  const { stdout } = await quorate("contingency ha.yaml --size 1 -q -w 1".split(" "), inFolder());
  // HA adds about a minute to the start.
  expect(stdout).toMatch(/N-1 +50 % +1 h( [12] min)? +10 h( [12] min)?\n/);
  expect(stdout).toContain("leave out failed starts");
});

test("the shares of a certain outage add up to 1, although only some trials recover in time", async () => {
  writeFileSync(
    inFolder("manual.yaml"),
    `clusters:
  cloud: {platform: openstack, management: none, hosts: {h: {count: 3}}, instances: {db: {in: {h-01: 1}}}}
services: {database: {needs: db}}`,
  );
  const args = ["contingency", "manual.yaml", "--size", "1", "--for", "2h", "--json"];
  const [{ lost_with, interrupted_with }] = JSON.parse((await quorate(args, inFolder())).stdout).services;
  const [[lost], [interrupted]] = [lost_with[0].sets, interrupted_with[0].sets];
  expect([lost.parts, interrupted.parts]).toEqual([["cloud/h-01"], ["cloud/h-01"]]);
  expect(lost.probability + interrupted.probability).toBeCloseTo(1, 9);
  expect(interrupted.down_s).toBeLessThan(lost.down_s);
  const { stdout } = await quorate(args.slice(0, -1), inFolder());
  const [, sustained, temporary] = stdout.match(/h-01 +N-1 +(\d+) % +(\d+) % temporary/);
  expect(Math.abs(Number(sustained) + Number(temporary) - 100)).toBeLessThanOrEqual(1);
});

test.each([
  ["a cascade", "failures: {surge: {chance: 30%, when: feed-1, repair: 30d}}", "1min"],
  ["a slow start", "failures: none", "{30%: 2d, rest: 1min}"],
])("%s has its share although the placement is fixed", async (_, spare, start) => {
  writeFileSync(
    inFolder("fixed.yaml"),
    `
domains: {feed: 2}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {a: {needs: feed-1}, b: {needs: feed-2, ${spare}}}
    instances: {vm: {in: {a-01: 1}, start: ${start}}}
services: {app: {needs: vm}}`,
  );
  const args = "contingency fixed.yaml --of domains --size 1 --json -q -w 1".split(" ");
  const [app] = JSON.parse((await quorate(args, inFolder())).stdout).services;
  const [sustained, temporary] = [app.lost_with, app.interrupted_with].map(
    ([{ sets }]) => sets[0].probability,
  );
  expect(Math.abs(sustained - 0.3)).toBeLessThan(3 * Math.sqrt((0.3 * 0.7) / 200));
  expect(sustained + temporary).toBeCloseTo(1, 9);
});
