/** Tests that the commands of advice name the objects of an import, or else evident placeholders. */

import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { CHANGE_CATALOG } from "../../src/analysis/advise/catalog/index.ts";
import { catalogViewOf } from "../../src/analysis/advise/catalog/site.ts";
import { PatchedDesign } from "../../src/analysis/advise/design.ts";
import { loadScenario } from "../../src/scenario/index.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const EXPORTS = ["rvtools.xlsx", "nodes.json", "places.csv"];
const NAMES = "estate-names.json";

const importAll = (...flags: string[]) =>
  quorate(["import", ".", "-q", "-n", "2", "--method", "plain", ...flags], inFolder());

function commands(): string {
  const site = catalogViewOf(PatchedDesign.baseline(loadScenario(inFolder("scenario.yaml"))));
  return CHANGE_CATALOG.flatMap((entry) => entry.propose(site).map(({ setting }) => setting.text)).join("\n");
}

beforeEach(async () => {
  for (const file of EXPORTS) cpSync(`examples/importing/${file}`, inFolder(file));
  await importAll();
});

test("commands have the names of the exports, and do not assume Cluster API", async () => {
  const text = commands();
  for (const name of ["'Prod'", "'Test'", "'esx01.corp.example.com'", "'k8s-cp1'"])
    expect(text).toContain(name);
  expect(text).not.toMatch(/'(prod|esx01|control-plane-1|NAME_OF_.*)'/);
  expect(text).not.toContain("kubeadmcontrolplane");
  expect((await importAll()).stdout).not.toContain(NAMES);
});

test("an anonymous import removes the names", async () => {
  await importAll("--anonymous");
  expect(existsSync(inFolder(NAMES))).toBe(false);
  expect(commands()).toContain("'NAME_OF_cluster-1'");
  expect(commands()).not.toMatch(/Prod|esx|k8s-/);
});

test("the names of another estate are not used", () => {
  appendFileSync(inFolder("estate.yaml"), "horizon: 2y\n");
  expect(commands()).toContain("'NAME_OF_prod'");
});

test("a file of that name that the import did not write is kept, and advice refuses it", async () => {
  writeFileSync(inFolder(NAMES), "[1]");
  for (const { code, stderr } of [await importAll(), await quorate(["advise", "scenario.yaml"], inFolder())])
    expect([code, stderr]).toEqual([2, expect.stringContaining(NAMES)]);
  expect(readFileSync(inFolder(NAMES), "utf8")).toBe("[1]");
});
