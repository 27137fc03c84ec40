import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { writeReport } from "../../../../src/report/write.ts";
import { worstSamplePath } from "../../../../src/runner/replay/worst-case.ts";
import { worstOutage } from "../../../../src/runner/replay/worst-outage.ts";
import { readStoredRun } from "../../../../src/runner/stored/stored-run.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { returnPeriodText } from "../../../../src/text/format/return-period.ts";
import { ciTest } from "../../../support/cases.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import { runInto, TWO_OF_THREE } from "../../report/write-run.ts";

const inFolder = useTemporaryFolder();
const run = (text: string, finished = 20, seed = "1") => ({
  folder: inFolder("run"),
  model: modelOf(text),
  seed,
  finished,
  plan: undefined,
});
const modelOf = (text: string) => compile(parseScenario(text, "small.yaml"));

describe("worstHistory", () => {
  test("returns the replication with the most downtime, and only the events that led to its longest outage", async () => {
    const { accumulator } = await runInto(inFolder("run"), TWO_OF_THREE);
    const shares = [...accumulator.services[0].downtimeShares.values()];
    const worst = shares.indexOf(Math.max(...shares));
    const history = await worstSamplePath(run(TWO_OF_THREE), "two-of-three");
    expect(history?.replication).toBe(worst);
    expect(history?.of).toBe(20);
    expect(history?.downtime).toBeCloseTo(Math.max(...shares) * accumulator.services[0].observed, 6);
    const serviceOutages =
      history?.overview.outages.filter(({ service }) => service === "two-of-three") ?? [];
    expect(history?.longest.duration).toBe(Math.max(...serviceOutages.map(({ duration }) => duration)));
    const { incident, contributing = [] } = history?.longest ?? {};
    const numbers = new Set(history?.events.map((event) => event.incident));
    expect([...numbers].sort()).toEqual([incident, ...contributing].sort());
    const downEvent = history?.events.find(({ event }) => event === "service down");
    expect(downEvent?.time).toBe(history?.longest.start);
  });

  test("returns the first replication in a tie", async () => {
    const text =
      "only: script\nscript: [{at: 10d, fail: host-01, for: 1h}]\nclusters: {site: {platform: plain, hosts: {host: {count: 1}}}}\nservices: {one: {needs: site}}\n";
    await runInto(inFolder("run"), text, { replications: 3 });
    expect(await worstSamplePath(run(text, 3), "one")).toMatchObject({ replication: 0, of: 3 });
  });

  test("returns nothing if the service was never down, or if the stored table does not match the replay", async () => {
    await runInto(inFolder("run"), TWO_OF_THREE, { replications: 3 });
    const never = TWO_OF_THREE.replace("mtbf: 1000h, mttr: 20h", "mtbf: 100000y, mttr: 1h");
    expect(await worstSamplePath(run(TWO_OF_THREE, 3, "another"), "two-of-three")).toBeUndefined();
    await runInto(inFolder("run"), never, { replications: 3 });
    expect(await worstSamplePath(run(never, 3), "two-of-three")).toBeUndefined();
  });
});

describe("under importance sampling", () => {
  ciTest(
    "the worst replication is the branch with the worst plausible outage, replayed with all of its failures",
    async () => {
      await runInto(inFolder("run"), RARELY_DOWN, { isForced: true });
      const stored = readStoredRun(inFolder("run"));
      const worst = await worstOutage(stored, "pair");
      expect(worst?.branch).toBeDefined();
      const history = await worstSamplePath(stored, "pair");
      expect(history?.longest).toMatchObject({ start: worst?.start, duration: worst?.duration });
      expect(history?.branch?.number).toBe(worst?.branch);
      expect(history?.apart).toBe(worst?.apart);
      // The outage needed both hosts to fail, so the replay lists both failures.
      const crashed = history?.events.filter(({ event }) => event === "host lost").map(({ part }) => part);
      expect(crashed?.sort()).toEqual(["site/host-01", "site/host-02"]);
      const { file } = await writeReport(inFolder("run"));
      const page = readFileSync(file, "utf8").replaceAll("\u00a0", " ");
      expect(page).toContain(returnPeriodText("pair", worst?.duration ?? 0, worst?.apart ?? 0));
    },
  );
});

/** A service that is down only when both hosts are, which happens about once in 500 years. */
const RARELY_DOWN = `clusters:
  site: {platform: plain, hosts: {host: {count: 2, failures: {failure: {mtbf: 10y, mttr: 36h}}}}}
services: {pair: {needs: 1 of host}}
`;
