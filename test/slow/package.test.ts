/**
 * Checks that the package works when it is installed from git and from a tarball. CI installs only from git,
 * for which npm also packs and unpacks a tarball.
 */
import { beforeAll, expect, test } from "vitest";
import { nightlyTest } from "../support/cases.ts";
import { expectWorking, gitUrl, install, installed, newFolder, shell } from "./installation.ts";

let fromGit: Awaited<ReturnType<typeof install>>;

beforeAll(async () => {
  fromGit = await install(await gitUrl(), "global");
});

test("the package works when it is installed globally from git", () => expectWorking(fromGit));

nightlyTest("the package works when it is installed locally from a tarball", async () =>
  expectWorking(await installed()),
);

test("the installed package imports its RVTools workbook and runs the result", async () => {
  const { bin, project } = fromGit;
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
