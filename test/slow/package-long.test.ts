/**
 * Tests the two ways to install the package that package.test.ts does not, and runs every `--help` example
 * from an installed package.
 */
import { expect, test } from "vitest";
import { commandsIn, examplesIn, exitCodeOf } from "../end-to-end/help-examples.ts";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import {
  expectWorking,
  freshClone,
  gitUrl,
  install,
  installed,
  newFolder,
  shell,
  shellExiting,
  tarball,
} from "./installation.ts";

test("the package works when it is installed locally from git", async () =>
  expectWorking(await install(await gitUrl(), "local")));

test("the package works when it is installed globally from the tarball of a fresh clone", async () =>
  expectWorking(await install(await tarball(await freshClone()), "global")));

const COMMANDS = commandsIn((await quorate(["--help"], REPOSITORY)).stdout);

test.each(["quorate", ...COMMANDS.map((name) => `quorate ${name}`)])(
  "the examples of %s --help work as printed in an empty folder",
  async (command) => {
    const { bin } = await installed();
    const folder = newFolder();
    const examples = examplesIn(await shell(`${command} --help`, folder, bin));
    expect(examples.length).toBeGreaterThan(0);
    for (const example of examples) await shellExiting(exitCodeOf(example), example, folder, bin);
  },
);
