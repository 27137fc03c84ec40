/** Tests that the figures and notes on the first screen agree with each other and with closed forms. */
import { readFileSync } from "node:fs";
import { tableFromIPC } from "apache-arrow";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const json = (path: string) => JSON.parse(readFileSync(inFolder(path), "utf8"));
const rows = (path: string) => tableFromIPC(readFileSync(inFolder(path))).toArray();
const oneLine = (text: string) => text.replace(/\s+/g, " ");
const warnings = (folder: string, wanted: string) =>
  json(`${folder}/run.json`).diagnostics.filter(({ code }) => code === wanted);

async function command(words: string, text: string) {
  writeScenario(inFolder("s.yaml"), text);
  const { code, stdout, stderr } = await quorate([...words.split(" "), "-q", "--no-report"], inFolder(), {
    COLUMNS: "80",
  });
  expect([0, 99], stderr).toContain(code);
  return stdout;
}

const SECONDS = { s: 1, min: 60, h: 3600, d: 86_400, y: 31_536_000 };

/** Returns the service and the times, in seconds, in the row of root causes that starts with `cause`. */
function causeRow(screen: string, cause: string) {
  const line = screen.split("\n").find((each) => each.startsWith(`${cause}  `))!;
  const times = [...line.matchAll(/([\d.,]+) (s|min|h|d|y)\b/g)];
  const [every, duration, downtime, brief] = times.map(
    ([, n, unit]) => Number(n.replace(",", "")) * SECONDS[unit],
  );
  return { service: line.split(/ {2,}/)[1], product: (SECONDS.y / every) * duration, downtime, brief };
}

/** `slow` has no SLO, and is down for 1 h longer than `api` after each outage of the rack. */
const RACK = `
domains: {rack: {failures: {from: none, outage: {mtbf: 1y, repair: 10m}}}}
clusters:
  c:
    platform: plain
    hosts:
      quick: {count: 1, in: rack, start: 0s, failures: none}
      late: {count: 1, in: rack, start: 1h, failures: {from: none, board: {mtbf: 1y, repair: 5h}}}
services:
  slow: {needs: late}
  api: {needs: quick, objective: 99.9%}
`;

test("a row of root causes describes a service with an SLO where possible, and multiplies out", async () => {
  const screen = await command("run s.yaml --method plain -n 2000 -o r", RACK);
  const [rack, board] = [causeRow(screen, "rack outage"), causeRow(screen, "host board")];
  expect([rack.service, board.service]).toEqual(["api", "slow"]);
  expect(rack.downtime / 600).toBeCloseTo(1, 0.7);
  for (const { product, downtime } of [rack, board])
    expect(Math.abs(product / downtime - 1)).toBeLessThan(0.1);
  expect(screen.indexOf("rack outage  ")).toBeLessThan(screen.indexOf("host board  "));
  // risks.arrow still describes the most affected service, and causes.arrow describes each.
  expect(rows("r/risks.arrow").find(({ cause }) => cause === "rack outage").service).toBe("slow");
  const downtimeOf = (name: string) =>
    rows("r/metrics.arrow").find((row) => row.subject === name && row.metric === "downtime_per_year")
      .estimate;
  for (const name of ["api", "slow"]) {
    const own = rows("r/causes.arrow").filter(({ service }) => service === name);
    expect(own.reduce((sum, row) => sum + row.per_year * row.duration_s, 0)).toBeCloseTo(downtimeOf(name), 6);
  }
});

test("no row describes a service that the screen leaves out", async () => {
  const others = [1, 2, 3].map((i) => `  api${i}: {needs: quick, objective: 99.9%}\n`).join("");
  const screen = await command("run s.yaml --method plain -n 200 -o r", RACK + others);
  expect(screen).toContain("1 more service is listed by --full.");
  expect(screen).not.toContain("host board");
  expect(causeRow(screen, "rack outage").service).toMatch(/^api/);
});

test("a row shows the downtime of the brief outages that its frequency omits", async () => {
  const text = `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {from: none, crash: {mtbf: 10d, repair: {90%: 30s, 10%: 10m}}}}}}}
services: {api: {needs: h}}`;
  const screen = await command("run s.yaml --method plain -n 200 -o r", text);
  const { product, downtime, brief } = causeRow(screen, "host crash");
  // A year has 36.5 crashes: 2,190 s in the long ones, and 986 s in the brief ones.
  for (const ratio of [product / 2190, downtime / 2190, brief / 986])
    expect(Math.abs(ratio - 1)).toBeLessThan(0.12);
  expect(screen).toContain('A row with "+" adds outages under 1 min');
});

/** Without a restore, etcd is down for 4.22 h a year, and misses its SLO. */
const ROOMS = `
domains: {room: {count: 2, failures: {from: none, outage: {mtbf: 2y, mttr: 8h}}}}
clusters:
  prod:
    platform: plain
    hosts: {etcd: {count: 3, in: room, start: 0s, failures: {from: none, hw: {mtbf: 1y, mttr: 24h}}}}
services: {api: {quorum: {etcd: etcd}, objective: 99.97%}}
variants: {five: {clusters.prod.hosts.etcd.count: 5}}
`;
const RESTORE =
  "assumes that responders restore etcd after waiting 1 h to 4 h. Without that, api could miss its SLO. `services.api.rebuild: never` turns this off.";
const PLAIN = "--method plain -n 2000";

test("an assumed restore is named beside the answer, and its key turns it off", async () => {
  expect(oneLine(await command(`run s.yaml ${PLAIN} -o on`, ROOMS))).toContain(RESTORE);
  await command(`run s.yaml ${PLAIN} --set services.api.rebuild=never -o off`, ROOMS);
  expect(warnings("off", "assumed-recovery")).toEqual([]);
  expect(["on", "off"].map((folder) => json(`${folder}/run.json`).objectives[0].verdict)).toEqual([
    "met",
    "missed",
  ]);
});

test.each(["99%", "99.999%"])("the verdict on an SLO of %s does not rest on that restore", async (slo) => {
  await command("run s.yaml --method plain -n 200 -o far", ROOMS.replace("99.97%", slo));
  expect(warnings("far", "assumed-recovery").map(({ figures }) => figures.verdict_of)).toEqual([undefined]);
});

test("compare and sweep name it too, and compare marks a close verdict", async () => {
  const compared = oneLine(await command(`compare s.yaml ${PLAIN} -o c`, ROOMS));
  expect(compared).toContain(RESTORE);
  expect(compared).toContain("met (may miss)");
  expect(compared).toContain("The same holds in five, with other figures.");
  expect(oneLine(await command(`compare s.yaml ${PLAIN} --full -o c`, ROOMS))).toMatch(
    /SLO margins against assumed values.* five: api /,
  );
  const swept = await command(
    `sweep s.yaml ${PLAIN} --set domains.room.failures.outage.mttr=1m,8h --set clusters.prod.hosts.etcd.failures.hw.mttr=1m --full -o s`,
    ROOMS,
  );
  expect(oneLine(swept)).toContain(`With room.outage.mttr=8h: The downtime of api ${RESTORE}`);
});

test("a restore that the scenario sets, or that hardly matters, is not named", async () => {
  await command(`run s.yaml ${PLAIN} --set services.api.rebuild=30m -o own`, ROOMS);
  const crashes = "failures: {bug: {mtbf: 10d, repair: 3h, by: nobody}}, objective";
  await command(`run s.yaml --method plain -n 200 -o slight`, ROOMS.replace("objective", crashes));
  for (const folder of ["own", "slight"]) expect(warnings(folder, "assumed-recovery"), folder).toEqual([]);
});

test.each(["openstack", "kubevirt"])(
  "a restart by responders is named on %s, unless the scenario asks for it",
  async (platform) => {
    const text = `
clusters: {prod: {platform: ${platform}, storage: shared, hosts: {hv: {count: 6}}, instances: {db: {count: 1}}}}
services: {db-service: {needs: db, objective: 99%}}`;
    const screen = oneLine(await command("run s.yaml --method plain -n 200 -o default", text));
    expect(screen).toContain(
      "restart the instances of a failed host in prod. `clusters.prod.recovery: none` turns this off.",
    );
    for (const recovery of ["people", "none"]) {
      await command(
        `run s.yaml --method plain -n 200 --set clusters.prod.recovery=${recovery} -o ${recovery}`,
        text,
      );
      expect(
        warnings(recovery, "assumed-recovery").filter(({ figures }) => figures.kind === "restart"),
      ).toEqual([]);
    }
  },
);

/** All downtime rests on the default failure rate and repair time of a rack. */
const ASSUMED = (slo: string) => `
domains: {rack: {failures: {no-start: none}}}
clusters: {c: {platform: plain, hosts: {h: {count: 1, in: rack, failures: none}}}}
services: {api: {needs: h, objective: ${slo}}}`;

test('"may miss" is kept for a close case, and --full has the margin of a distant one', async () => {
  await command("run s.yaml -o r", ASSUMED("99%"));
  const downtime = rows("r/metrics.arrow").find(({ metric }) => metric === "downtime_per_year").estimate;
  const using = (share: number) => ASSUMED(`${(100 * (1 - downtime / share / SECONDS.y)).toFixed(6)}%`);
  const close = oneLine(await command("run s.yaml -o r", using(0.5)));
  expect(close).toContain("met (may miss)");
  expect(close).toContain("measure the rate of outages of rack first.");
  expect(oneLine(await command("run s.yaml -o r", using(0.1)))).not.toMatch(/may miss|-fold/);
  expect(oneLine(await command("run s.yaml --full -o r", using(0.1)))).toMatch(
    /misses its SLO if assumed failure rates rise (10|9\.\d)-fold/,
  );
});

test("20 replications with similar downtime get no warning that a few dominate", async () => {
  const text = `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {from: none, crash: {mtbf: 5d, mttr: 10m}}}}}}
services: {api: {needs: h}}`;
  await command("run s.yaml --method plain -n 20 -o r", text);
  expect(warnings("r", "long-outages-dominate")).toEqual([]);
});

const DESCHEDULED = `
domains: {rack: {count: 3, failures: none}}
clusters:
  prod:
    platform: kubevirt
    rebalancing: descheduler
    storage: shared
    hosts: {hv: {count: 12, cpu: 32, memory: 512GiB, in: rack, failures: none}}
    instances:
      etcd: {count: 3, cpu: 4, memory: 16GiB, apart: host, spread: rack, failures: none}
      worker: {count: 30, cpu: 8, memory: 64GiB, spread: rack, demand: 20%..60%, failures: none}
changes: {patching: {to: prod, every: 30d}}
services: {api: {quorum: {etcd: etcd}}}
`;

test("the evictions of a descheduler are counted, and get a warning that names their remedy", async () => {
  const metric = (folder: string, name: string) =>
    rows(`${folder}/metrics.arrow`).find((row) => row.metric === name).estimate;
  const screen = oneLine(await command("run s.yaml --method plain -n 4 -o restart", DESCHEDULED));
  expect(screen).toMatch(
    /Rebalancing causes .*% of the downtime of api\. .* `eviction: migrate` migrates them live/,
  );
  // Nothing fails, so every lost instance was evicted, by the descheduler or by a drain.
  expect(metric("restart", "rebalancing_evictions_per_year")).toBeGreaterThan(0);
  expect(metric("restart", "rebalancing_evictions_per_year")).toBeLessThanOrEqual(
    metric("restart", "instance_failures_per_year"),
  );
  // The evictions of a drain do not count.
  await command("run s.yaml --method plain -n 4 --set clusters.prod.rebalancing=none -o drains", DESCHEDULED);
  expect(metric("drains", "instance_failures_per_year")).toBeGreaterThan(0);
  expect(metric("drains", "rebalancing_evictions_per_year")).toBe(0);
  await command("run s.yaml --method plain -n 4 --set clusters.prod.eviction=migrate -o live", DESCHEDULED);
  expect(metric("live", "rebalancing_evictions_per_year")).toBe(0);
  expect(metric("live", "rebalancing_moves_per_year")).toBeGreaterThan(0);
  expect(warnings("live", "rebalancer-downtime")).toEqual([]);
});
