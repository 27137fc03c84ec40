/**
 * Checks that the package works when it is installed from git and from a tarball. CI runs all of these tests
 * for every commit.
 */
import { expect, test } from "vitest";
import { expectWorking, gitUrl, install, installed, newFolder, shell } from "./installation.ts";

test("the package works when it is installed globally from git", async () =>
  expectWorking(await install(await gitUrl(), "global")));

test("the package works when it is installed locally from a tarball", async () =>
  expectWorking(await installed()));

test("the installed package imports its RVTools workbook and runs the result", async () => {
  const { bin, project } = await installed();
  const folder = newFolder();
  await shell(
    `quorate import '${project}/node_modules/quorate/examples/importing/rvtools.xlsx'`,
    folder,
    bin,
  );
  const output = await shell("quorate run scenario.yaml -n 20 --method plain --json -q", folder, bin);
  const { replications, metrics } = JSON.parse(output);
  expect(replications).toMatchObject({ asked: 20, finished: 20 });
  const availabilities = metrics.filter(({ metric }) => metric === "availability");
  expect(availabilities.length).toBeGreaterThan(0);
  for (const { estimate } of availabilities) expect(estimate).toBeGreaterThan(0.99);
});
