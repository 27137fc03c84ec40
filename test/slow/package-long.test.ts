/** The other two ways to install the package, and every example of `--help`, run from an installed package. */
import { expect, test } from "vitest";
import { commandsIn, examplesIn } from "../end-to-end/help-examples.ts";
import { quorate, REPOSITORY } from "../end-to-end/quorate.ts";
import {
  expectWorking,
  freshClone,
  gitUrl,
  install,
  installed,
  newFolder,
  shell,
  tarball,
} from "./installation.ts";

test("from git, local", async () => expectWorking(await install(await gitUrl(), "local")));

test("from the tarball of a fresh clone, global", async () =>
  expectWorking(await install(await tarball(await freshClone()), "global")));

const COMMANDS = commandsIn((await quorate(["--help"], REPOSITORY)).stdout);

test.each(["quorate", ...COMMANDS.map((name) => `quorate ${name}`)])(
  "the examples of %s --help work as printed in an empty folder",
  async (command) => {
    const { bin } = await installed();
    const folder = newFolder();
    const examples = examplesIn(await shell(`${command} --help`, folder, bin));
    expect(examples.length).toBeGreaterThan(0);
    for (const example of examples) await shell(example, folder, bin);
  },
);
