/** Follows the gaps of an import into the output of each command. */
import { readFileSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { list } from "../../bench/inputs/site.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { app, front } from "../unit/import/applications.ts";
import { NODES } from "../unit/import/manifests.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const run = async (command) => {
  const { code, stdout, stderr } = await quorate(command.split(" "), inFolder());
  expect(code, stderr).toBe(0);
  return stdout;
};

// No hint makes the only database optional, so the callee is stateless.
const ADS = app("shop/ads");

beforeEach(async () => {
  writeFileSync(inFolder("cluster.json"), JSON.stringify(list([...NODES, ...front(), ...ADS])));
  await run("import cluster.json");
  writeFileSync(
    inFolder("top.yaml"),
    "include: scenario.yaml\ngaps: {missing-dns: accepted}\nvariants: {same: {title: Same}}",
  );
});

test.each([
  "validate top.yaml",
  "run top.yaml --method plain -n 20 -o out",
  "compare top.yaml --method plain -n 20 -o out",
  "sweep top.yaml --set clusters.metal.instances.web.count=1,2 --method plain -n 10 -o out",
  "contingency top.yaml --size 1",
  "replay top.yaml --replication 0",
])("%s names the open gaps in one line, and lists them in its JSON and report", async (command) => {
  expect(await run(command)).toMatch(/^.{0,2}Import gaps: assumed-calls.{1,50}\)\.$/m);
  if (command.endsWith("out"))
    expect(readFileSync(inFolder("out/report.html"), "utf8")).toContain(
      "assumed-calls: Assumed calls from web-lb",
    );
  const json = await run(`${command} --json`);
  expect([/"gap": ?"assumed-calls"/.test(json), json.includes("missing-dns")]).toEqual([true, false]);
});

test("the printed line saves the stated share of the downtime", async () => {
  const resultOf = async (file) => JSON.parse(await run(`run ${file} -n 300 --json --no-report`));
  const downtimeOf = ({ metrics }) =>
    metrics.find(({ subject, metric }) => subject === "web-lb" && metric === "downtime_per_year").estimate;
  const before = await resultOf("scenario.yaml");
  const [{ share_min }, { line }] = before.diagnostics.slice(-2).map(({ figures }) => figures);
  writeFileSync(inFolder("top.yaml"), `include: scenario.yaml\n${line}`);
  // Pods without requests share one of the four nodes in 1/4 of the placements, so ads adds 3/4 to web.
  expect(share_min).toBeCloseTo(3 / 7, 1);
  expect(1 - downtimeOf(await resultOf("top.yaml")) / downtimeOf(before)).toBeCloseTo(share_min, 1);
});
