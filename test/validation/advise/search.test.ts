/** Compares the search for advice with the exact values of a textbook model. */
import { afterAll, describe, expect, test } from "vitest";
import { procedureInstructions } from "../../../src/analysis/advise/catalog/commands/settings.ts";
import type { ChangeCatalogEntry } from "../../../src/analysis/advise/catalog/entry.ts";
import { CHANGE_CATALOG } from "../../../src/analysis/advise/catalog/index.ts";
import { parseScenario, run } from "../../../src/index.ts";
import { savingText } from "../../../src/report/views/advise/phrases.ts";
import { ReplicationPool } from "../../../src/runner/pool/replication-pool.ts";
import { nightlyTest } from "../../support/cases.ts";
import { adviceFor, exactDowntime, savingsWithExactValues, TEXTBOOK } from "./textbook.ts";

const pool = new ReplicationPool({ workers: 1 });
afterAll(() => pool.close());

const only = (...ids: string[]) => ({ catalog: CHANGE_CATALOG.filter(({ id }) => ids.includes(id)) });
const entries = (changes: readonly { entry: string }[]) => changes.map(({ entry }) => entry);

function entryWith(id: string, patch: Record<string, unknown>): ChangeCatalogEntry {
  const proposal = { subject: "site", title: id, patch, setting: procedureInstructions(id) };
  return { id, title: id, kind: "project", sideEffects: "", propose: () => [proposal] };
}

function expectExact(savings: ReturnType<typeof savingsWithExactValues>): void {
  for (const { name, estimate, lower, upper, exact } of savings) {
    const width = Number(upper) - Number(lower);
    expect(Math.abs(estimate - exact), name).toBeLessThan(width);
    expect(width / 2, name).toBeLessThan(0.2 * exact);
  }
}

test("the plan is ordered by kind, and its savings match the exact values", async () => {
  const advice = await adviceFor(pool, TEXTBOOK);
  expect(advice.plan.map(({ entry, kind, risks }) => [entry, kind, risks[0]])).toEqual([
    ["headroom", "project", "web crash"],
    ["on-call", "staff", "shop bug"],
    ["second-switch", "purchase", "core outage"],
  ]);
  expect(advice.plan.every(({ confirmed }) => confirmed)).toBe(true);
  expectExact(savingsWithExactValues(advice));
  expect(advice.downtime_s_per_year?.estimate).toBeCloseTo(exactDowntime([]), -4.3);
  expect(advice.rejected).toMatchObject([{ entry: "spare-hosts", status: "no-gain" }]);
  expect(advice.plan[0].patch).toEqual({
    "clusters.site.instances.web.count": 4,
    "services.shop.needs": "2 of web",
  });
});

nightlyTest("a switch that fails a quarter as often makes a second one save a quarter as much", async () => {
  const advice = await adviceFor(
    pool,
    TEXTBOOK,
    { "domains.core.failures.outage.mtbf": "4000h" },
    only("second-switch"),
  );
  expect(entries(advice.plan)).toEqual(["second-switch"]);
  expectExact(savingsWithExactValues(advice, 4000));
});

test("a saving below 1 % of the downtime is measured, but not recommended", async () => {
  const advice = await adviceFor(
    pool,
    TEXTBOOK,
    { "domains.core.failures.outage.mtbf": "200000h" },
    only("second-switch"),
  );
  expect(advice.plan).toEqual([]);
  expect(advice.rejected).toMatchObject([{ entry: "second-switch" }]);
});

/** The switch is down for 7.2 s a year, of which a second one saves 6.5 s. */
const QUIET = {
  "services.shop.failures": null,
  "clusters.site.instances.web.failures": "none",
  "domains.core.failures.outage.mtbf": "1000y",
};

test("if all downtime is below 10 s a year, a change is skipped and its saving is bounded", async () => {
  const { plan, rejected } = await adviceFor(pool, TEXTBOOK, QUIET, only("second-switch"));
  expect(plan).toEqual([]);
  expect(rejected).toMatchObject([{ status: "too-small", bounded: true }]);
  expect(rejected[0].saving_s_per_year.upper).toBeGreaterThan(6.5);
  expect(rejected[0].saving_s_per_year.upper).toBeLessThan(10);
});

test("a saving below 10 s a year is not recommended, even if it is most of the downtime", async () => {
  const feed = {
    "domains.feed": { failures: { outage: { mtbf: "1500y", mttr: "2h" } } },
    "clusters.site.hosts.host.needs": ["core", "feed"],
  };
  const advice = await adviceFor(pool, TEXTBOOK, { ...QUIET, ...feed }, only("second-switch"));
  expect(advice.plan).toEqual([]);
  expect(advice.rejected).toMatchObject([
    { status: "too-small", saving_s_per_year: { estimate: expect.closeTo(6.5, 0) } },
  ]);
});

test("a change that removes the same risk as a step is an alternative, not a further step", async () => {
  const bypass = entryWith("bypass", { "clusters.site.hosts.host.needs": null });
  const advice = await adviceFor(
    pool,
    TEXTBOOK,
    {},
    { catalog: [bypass, entryWith("reliable", { "domains.core.failures.outage.mtbf": "2000h" })] },
  );
  expect(entries(advice.plan)).toEqual(["bypass"]);
  expect(advice.alternatives).toMatchObject([
    { entry: "reliable", status: "overlapping", overlaps: [1], after_steps: 0, confirmed: true },
  ]);
  expect(
    advice.alternatives[0].saving_s_per_year.estimate / (exactDowntime([]) - exactDowntime([], 2000)),
  ).toBeCloseTo(1, 0.5);
});

describe("with prices", () => {
  const priced = (cost: string) => ({ "services.shop.downtime": "1 kEUR/h", "domains.core.cost": cost });

  nightlyTest("the change with the highest net value comes first", async () => {
    const { plan } = await adviceFor(pool, TEXTBOOK, priced("1 kEUR/y"));
    expect(entries(plan)).toEqual(["second-switch", "headroom", "on-call"]);
    expect(plan.map(({ cost_per_year }) => cost_per_year)).toEqual([1000, null, null]);
    expect(plan[0].value_per_year?.estimate).toBeCloseTo(plan[0].saving_s_per_year.estimate / 3.6, 3);
  });

  test("a change that costs more than it saves is not planned", async () => {
    const advice = await adviceFor(pool, TEXTBOOK, priced("100 kEUR/y"), only("second-switch"));
    expect(advice.plan).toEqual([]);
    expect(advice.alternatives).toMatchObject([{ status: "too-costly", cost_per_year: 100_000 }]);
  });
});

describe("a missed SLO", () => {
  nightlyTest("gets its cheapest set of changes and its smallest", async () => {
    const budget = 0.0028 * 8760 * 3600;
    const meets = (...set: string[]) => exactDowntime(set) < budget;
    expect([
      meets("headroom"),
      meets("on-call"),
      meets("headroom", "on-call"),
      meets("second-switch"),
    ]).toEqual([false, false, true, true]);
    const advice = await adviceFor(pool, TEXTBOOK, { "services.shop.objective": "99.72%" });
    expect(advice.objectives).toMatchObject([{ verdict: "missed", with_plan: "met" }]);
    expect(advice.to_meet_slos).toMatchObject({
      cheapest: { changes: ["headroom:web", "on-call:team"], verdict: "met", confirmed: true },
      fewest: { changes: ["second-switch:core"], verdict: "met", confirmed: true },
    });
  });

  nightlyTest("that no change can meet gets the cause that dominates", async () => {
    const { to_meet_slos: sets } = await adviceFor(pool, TEXTBOOK, { "services.shop.objective": "99.99%" });
    expect(sets).toMatchObject({ cheapest: null, fewest: null });
    // After all three changes, the bug has 4.5e-4 of an unavailability of 6.8e-4.
    expect(sets?.dominant[0]).toEqual({ service: "shop", cause: "shop bug", share: expect.closeTo(0.66, 1) });
  });

  test("is met by two changes that help only together", async () => {
    const site = `
domains: {feed: {failures: {outage: {mtbf: 1000h, repair: 1h}}}, battery: {lasts: 1ms}}
clusters: {site: {platform: plain, hosts: {host: {count: 1, needs: feed, start: 0s, failures: none}}}}
services: {shop: {needs: host, objective: 99.99%}}`;
    const catalog = [
      entryWith("connect", { "clusters.site.hosts.host.needs": "1 of feed + battery" }),
      entryWith("enlarge", { "domains.battery.lasts": "5h" }),
    ];
    const advice = await adviceFor(pool, site, {}, { catalog });
    expect(advice.plan.map(({ id }) => id)).toEqual(["connect:site", "enlarge:site"]);
    expect(advice.to_meet_slos?.fewest?.changes.toSorted()).toEqual(["connect:site", "enlarge:site"]);
  });
});

test("a change that would break an SLO is not planned", async () => {
  const second = {
    "services.other": { needs: "host", objective: "99.5%" },
    "services.shop.downtime": "1 kEUR/h",
  };
  const trade = entryWith("trade", {
    "clusters.site.instances.web.failures": "none",
    "services.other.failures.wear": { mtbf: "100h", repair: "5h", by: "nobody" },
  });
  const advice = await adviceFor(pool, TEXTBOOK, second, { catalog: [{ ...trade, actsOnSoftware: true }] });
  expect(advice.plan).toEqual([]);
  expect(advice.alternatives).toMatchObject([{ status: "breaks-slo" }]);
});

test("the hazard of a needless reset costs one restart: 10 to 60 s of handling, and the boot", async () => {
  const site = `
clusters:
  prod:
    platform: openstack
    management: none
    storage: shared
    hosts: {host: {count: 2, failures: none}}
    instances: {db: {start: 60s, failures: {stuck: none, panic: {mtbf: 1y}}}}
services: {orders: {needs: db}}`;
  const [step] = (await adviceFor(pool, site, {}, only("guest-reset"))).plan;
  const added = Number(step.hazard?.added_s);
  expect(Math.abs(added - 95)).toBeLessThan(5);
  expect(step.hazard?.break_even_per_year).toBeCloseTo(step.saving_s_per_year.estimate / added, 6);
});

nightlyTest("synchronous replication is listed for the writes that it saves", async () => {
  const site = `
clusters: {site: {platform: plain, hosts: {db: {count: 2, failures: {crash: {mtbf: 1y, repair: 10m}}}}}}
services: {orders: {primary: db, replication: {lag: 20s}}}`;
  const advice = await adviceFor(pool, site, {}, only("synchronous-replication"));
  // The primary fails once a year, and each failover loses the lag.
  expect(advice.alternatives).toMatchObject([
    { status: "protects-data", data_loss_saving_s_per_year: { estimate: expect.closeTo(20, -0.7) } },
  ]);
});

nightlyTest("the interval of a saving includes the uncertainty of a parameter", async () => {
  const { plan } = await adviceFor(
    pool,
    TEXTBOOK,
    { "domains.core.failures.outage.mtbf": { unknown: "500h..2000h" } },
    only("second-switch"),
  );
  const saving = (mtbf: number) => exactDowntime([], mtbf) - exactDowntime(["second-switch"], mtbf);
  // The lower bound is a tail quantile of about 50 noisy samples, so its digits depend on the seed.
  expect(plan[0].saving_s_per_year.lower).toBeGreaterThan(0);
  expect(plan[0].saving_s_per_year.lower).toBeLessThan(saving(2000));
  expect(Number(plan[0].saving_s_per_year.upper) / saving(500)).toBeCloseTo(1.1, 0.2);
});

describe("hosts that can go", () => {
  const site = `
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    storage: shared
    hosts: {esx: {count: 10, cpu: 16, memory: 256GiB, cost: 5 kEUR/y}}
    instances: {web: {count: 8, cpu: 8, memory: 16GiB, demand: 70%}}
services: {shop: {needs: 6 of web, objective: 99.9%}}`;

  nightlyTest("leave room for the peak load after a failure during maintenance", async () => {
    // 64 vCPUs at 70 % need 44.8 cores, which fill 3.5 hosts to 80 %. Two more hosts may be out.
    const { fewer_hosts } = await adviceFor(pool, site, {}, { catalog: [] });
    expect(fewer_hosts).toMatchObject({
      clusters: [{ hosts: 10, needed: 6 }],
      cost_per_year: -20_000,
      confirmed: true,
    });
  });

  test("are not proposed while an SLO is missed", async () => {
    const advice = await adviceFor(
      pool,
      site,
      { "services.shop.failures.bug": { mtbf: "100h", repair: "1h" } },
      { catalog: [] },
    );
    expect(advice.fewer_hosts).toBeNull();
  });
});

test("an interrupted search keeps the changes that it has measured, and marks them as not confirmed", async () => {
  const controller = new AbortController();
  const onProgress = (_: unknown, stage: string) => stage === "Planning" && controller.abort();
  const advice = await adviceFor(
    pool,
    TEXTBOOK,
    {},
    { ...only("headroom", "second-switch"), signal: controller.signal, onProgress },
  );
  expect(advice.plan).toMatchObject([{ entry: "headroom", confirmed: false }]);
  expect(advice.alternatives).toMatchObject([
    { entry: "second-switch", status: "unplanned", confirmed: false },
  ]);
  expect(advice.total).toBeNull();
});

describe("a change that saves 3 % of the downtime", () => {
  // A nightly job stops the service for 100 s, which is 0.1156 % of the time.
  const site = `
clusters: {site: {platform: plain, hosts: {host: {count: 1, failures: none}}}}
services: {shop: {needs: host, failures: {job: {lifetime: 1d, repair: 100s, by: nobody}}}}`;
  const faster = {
    ...entryWith("faster", { "services.shop.failures.job.repair": "97s" }),
    actsOnSoftware: true,
  };

  test.each([
    ["project", {}, "too-small"],
    ["setting", {}, "planned"],
    ["purchase", { "services.shop.objective": "99.887%" }, "planned"],
    ["purchase", { "services.shop.objective": "99.99%" }, "too-small"],
    ["staff", { "services.shop.downtime": "1 kEUR/h" }, "planned"],
  ])("as a %s with %j is %s", async (kind, changes, status) => {
    const { plan, rejected, gaps } = await adviceFor(pool, site, changes, { catalog: [{ ...faster, kind }] });
    expect([...plan, ...rejected]).toMatchObject([{ status }]);
    expect(gaps).toMatchObject([{ subjects: ["shop job"], share: 1, change: null }]);
  });
});

test("a purchase that saves 3 % is planned if it removes a single point of failure", async () => {
  const rare = { "domains.core.failures.outage.mtbf": "27000h" };
  const { plan, gaps } = await adviceFor(pool, TEXTBOOK, rare, only("second-switch"));
  expect(entries(plan)).toEqual(["second-switch"]);
  expect(gaps.flatMap(({ subjects }) => subjects)).not.toContain("core");
});

test("without a change, every large cause and single point of failure gets a sentence", async () => {
  const { gaps } = await adviceFor(pool, TEXTBOOK, {}, only());
  expect(gaps.flatMap(({ subjects }) => subjects)).toEqual(
    expect.arrayContaining(["core outage", "web crash", "shop bug", "core"]),
  );
  expect(gaps[0]).toMatchObject({
    share: expect.closeTo(0.48, 1),
    consider: expect.stringContaining("network path"),
  });
});

nightlyTest("SLOs near the true availability get the verdicts of a run", async () => {
  for (const objective of ["99.565%", "99.575%", "99.595%", "99.605%"]) {
    const site = TEXTBOOK.replace("shop: {", `shop: {objective: ${objective}, `);
    const { services } = await run(parseScenario(site), { workers: 1 });
    const { objectives } = await adviceFor(pool, site, {}, only());
    expect(objectives[0].verdict).toBe(services[0].thresholds[0].verdict);
  }
});

test.each([
  [-0.02, -0.05, 0.01, "nothing"],
  [0.00005, -0.00006, 0.00041, "nothing"],
  [0.2, 0.1, 0.3, "< 1 s"],
  [20, -10, 50, "up to 50 s"],
  [-40, -50, -30, "adds 40 s"],
])("a saving of %d s (%d to %d) is printed as %s", (estimate, lower, upper, words) => {
  expect(savingText({ estimate, lower, upper }).replace(/\s/g, " ")).toBe(words);
});
