import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../results/temporary-folder.ts";
import { quorate, REPOSITORY, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const readme = readFileSync(`${REPOSITORY}/README.md`, "utf8");

test("the scenario in the README runs", async () => {
  const [, scenario] = /```yaml\n([\s\S]*?)```/.exec(readme) ?? [];
  const file = writeScenario(inFolder("readme.yaml"), scenario);
  const { code, stdout, stderr } = await quorate(
    ["run", file, "-n", "3", "--method", "plain", "-q"],
    inFolder(),
  );
  expect(stderr).toBe("");
  expect(stdout).toContain("kubernetes-api   objective 99.95 %");
  expect([0, 99]).toContain(code);
});

/** What is told of the first service, and of the platform. */
const TOLD = [/^kubernetes-api .*\n(?: {2}.*\n)+/m, /^the platform in a year\n(?: {2}.*\n)+/m];

const HISTORIES = /^[\d,]+ replications of .*$/m;

test("what it shows is what a run tells; UPDATE_ANSWERS=1 writes it anew from the whole run", async () => {
  const isUpdate = process.env.UPDATE_ANSWERS !== undefined;
  const scenario = `${REPOSITORY}/scenarios/opencenter-vsphere.yaml`;
  const few = isUpdate ? [] : ["-n", "25", "--method", "plain"];
  const { stdout } = await quorate(["run", scenario, "-q", "--no-report", ...few], inFolder());
  const printed = TOLD.map((part) => part.exec(stdout)?.[0] ?? "");
  if (isUpdate) {
    const updated = TOLD.reduce((text, part, i) => text.replace(part, () => printed[i]), readme);
    const [replications] = HISTORIES.exec(stdout) ?? [];
    writeFileSync(`${REPOSITORY}/README.md`, updated.replace(HISTORIES, String(replications)));
  }
  // Which causes and parts there are depends on the histories; which metrics there are does not.
  const metricsIn = (text = "") =>
    text
      .split("  share of its downtime")[0]
      .split("\n")
      .map((line) => line.slice(0, 28).trimEnd());
  TOLD.forEach((part, i) => {
    // What did not happen in a few histories has no line.
    if (!isUpdate)
      expect(metricsIn(part.exec(readme)?.[0])).toEqual(expect.arrayContaining(metricsIn(printed[i])));
  });
});

test("the pages it links to exist", () => {
  const links = [...readme.matchAll(/\]\(([^)]+)\)/g)].map(([, target]) => target.replace(/#.*/, ""));
  expect(links.length).toBeGreaterThan(4);
  expect(links.filter((target) => !existsSync(`${REPOSITORY}/${target}`))).toEqual([]);
});
