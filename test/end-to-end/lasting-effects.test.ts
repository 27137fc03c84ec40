/** Tests that every command keeps what the pilot found out about lasting effects. */
import { readdirSync, readFileSync } from "node:fs";
import { tableFromIPC } from "apache-arrow";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { modelText } from "../validation/rare-events/beyond-the-branch/run.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

const json = (path: string) => JSON.parse(readFileSync(inFolder(path), "utf8"));
const rows = (path: string) => tableFromIPC(readFileSync(inFolder(path))).toArray();
const codes = (folder: string) => json(`${folder}/run.json`).diagnostics.map(({ code }) => code);

async function command(words: string, text?: string) {
  if (text !== undefined) writeScenario(inFolder("s.yaml"), text);
  const result = await quorate([...words.split(" "), "-q"], inFolder());
  expect([0, 99], result.stderr).toContain(result.code);
  return result;
}

const FLAGS = "--seed 2 --no-report --replications";
const GOOD_MTBF = "clusters.site.hosts.good.failures.f.mtbf";

/** Returns the downtime of role-on-flaky, from the share of the year that the role spends on each host. */
function exactDowntime(years: number): number {
  const moved = 1 - years * (1 - Math.exp(-1 / years));
  return ((1 - moved) * 300) / years + moved * 36.5 * 60;
}

test("a plan with a lasting class gives the same bytes on one and two threads, and after a resume", async () => {
  await command(`run s.yaml -o one --workers 1 ${FLAGS} 8`, modelText("crowded-host"));
  await command(`run s.yaml -o two --workers 2 ${FLAGS} 8`);
  await command(`run s.yaml -o resumed ${FLAGS} 3`);
  await command("resume resumed --no-report --replications 8");
  expect(json("one/branches.json").lasting).toHaveLength(1);
  const files = readdirSync(inFolder("one")).filter((file) =>
    /\.arrow$|^(branches|request)\.json$/.test(file),
  );
  for (const folder of ["two", "resumed"])
    for (const file of files)
      expect(
        readFileSync(inFolder(`${folder}/${file}`)).equals(readFileSync(inFolder(`one/${file}`))),
        file,
      ).toBe(true);
});

test("compare follows a class that only a later variant needs, in all variants", async () => {
  writeScenario(inFolder("relieved.yaml"), modelText("crowded-host").replace("never", "2h"));
  await command(`compare relieved.yaml s.yaml -o out ${FLAGS} 20`, modelText("crowded-host"));
  for (const { folder } of json("out/run.json").variants)
    expect(json(`out/${folder}/branches.json`).lasting).toHaveLength(1);
  const { estimate } = rows("out/differences.arrow").find(({ metric }) => metric === "degraded_per_year");
  expect(estimate / 157_156).toBeCloseTo(1, 1);
});

test("compare does not prefer a variant whose lasting effect it has missed", async () => {
  const flaky = modelText("role-on-flaky-25y");
  // This design is down for 24 s a year. The other seems to have 12 s, but has 55 s.
  writeScenario(inFolder("steady.yaml"), flaky.replace("10d", "25y").replace("5m", "10m"));
  await command(`compare steady.yaml s.yaml -o out ${FLAGS} 30`, flaky);
  const [{ estimate, verdict }] = rows("out/differences.arrow");
  expect(estimate).toBeLessThan(0);
  expect(verdict).toBe("undecided");
});

test("sweep follows a lasting class in designs without a pilot, and warns where it is too frequent", async () => {
  const years = [2000, 1000, 500, 15, 1];
  const values = years.map((each) => `${each}y`).join();
  await command(
    `sweep s.yaml --set ${GOOD_MTBF}=${values} -o out ${FLAGS} 20`,
    modelText("role-on-flaky-25y"),
  );
  const designs = rows("out/sweep.arrow");
  for (const point of [0, 1, 2])
    expect(designs[point].downtime_per_year_s / exactDowntime(years[point])).toBeCloseTo(1, 1);
  expect(designs[3].downtime_per_year_s_upper).toBeGreaterThan(exactDowntime(15));
  expect(codes("out")).toContain("lasting-effect");
});

test("advise sees that lasting crowding breaks the SLO", async () => {
  const { stdout } = await command(
    "advise s.yaml -o out --seed 2 --no-report --json",
    modelText("crowded-host"),
  );
  expect(JSON.parse(stdout).objectives).toMatchObject([{ verdict: "missed" }]);
});

test("a model with many events is probed too, over a part of its horizon", async () => {
  const rare = [..."abcdefghijklmnopqrst"].map((name) => `${name}: {mtbf: 100y, repair: 1h}`);
  const busy = `{platform: plain, hosts: {h: {count: 2, failures: {blip: {mtbf: 2h, repair: 1s}, ${rare.join(", ")}}}}}`;
  const text = modelText("role-on-flaky-25y").replace("clusters:\n", `clusters:\n  busy: ${busy}\n`);
  await command(`run s.yaml -o out ${FLAGS} 2`, text);
  const { effects } = json("out/branches.json");
  expect(effects).toMatchObject([{ measure: "downtime" }]);
  // A role on the flaky host is down for 36.5 minutes a year.
  expect(effects[0].seconds).toBeGreaterThan(0.8 * 36.5 * 60);
  expect(effects[0].seconds).toBeLessThan(2 * 36.5 * 60);
});
