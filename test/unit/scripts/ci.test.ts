/** Runs .ci/run in a temporary repository, with stubs for npm and the installers. */
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { filesIn } from "../../regression/docs/markdown.ts";
import { execFileSync, spawnSync } from "../../support/processes.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { hasProgram } from "../../support/tools.ts";

const inFolder = useTemporaryFolder();
const SCRIPT = readFileSync(".ci/run", "utf8");

const stub = (path: string, body = "") =>
  writeFileSync(inFolder(path), `#!/bin/sh\n${body}\n`, { mode: 0o755 });

/** Runs the script with the shell command `npmTest` in place of `npm test`. */
function ci(npmTest: string, ...args: string[]) {
  stub("bin/npm", `if [ "$1" = test ]; then ${npmTest}; fi`);
  const env = { PATH: `${inFolder("bin")}:${process.env.PATH}` };
  const { status, stdout, stderr } = spawnSync("bash", [".ci/run", ...args], {
    cwd: inFolder(),
    env,
    encoding: "utf8",
  });
  return { status, stderr, passed: String(stdout).match(/(?<=^== )\S+(?= passed)/gm) ?? [] };
}

test("the paths that CI selects exist, and include every file with the tag ci", () => {
  expect(SCRIPT.match(/test\/[\w./-]+/g)?.filter((path) => !existsSync(path))).toEqual([]);
  const tagged = filesIn("test/slow", /\.test\.ts$/).filter(({ text }) => text.includes('["ci"]'));
  expect(/--tagsFilter=ci (.*)"/.exec(SCRIPT)?.[1].split(" ").sort()).toEqual(tagged.map(({ path }) => path));
});

describe.runIf(hasProgram("timeout") && hasProgram("git"))(".ci/run", () => {
  beforeEach(() => {
    mkdirSync(inFolder("bin"));
    cpSync(".ci/run", inFolder(".ci/run"));
    stub(".ci/debian");
    stub(".ci/notebooks");
    writeFileSync(inFolder("page.md"), "committed");
    const commit = "git -c user.name=test -c user.email=test@example.invalid commit -q -m test";
    execFileSync("sh", ["-c", `git init -q && git add -A && ${commit}`], {
      cwd: inFolder(),
      env: { PATH: process.env.PATH },
    });
    writeFileSync(inFolder("page.md"), "edited");
  });

  test("runs every step, and accepts edits from before the run", () => {
    const passed = ["install", "lint", "typecheck", "test", "end-to-end", "integration", "tagged"];
    expect(ci("true")).toEqual({ status: 0, stderr: "", passed });
  });

  test("stops at a step that fails", () => {
    expect(ci("exit 3")).toMatchObject({ status: 3, passed: ["install", "lint", "typecheck"] });
  });

  test("starts at a named step, and refuses an unknown name", () => {
    expect(ci("exit 3", "integration")).toMatchObject({
      status: 0,
      passed: ["install", "integration", "tagged"],
    });
    expect(ci("true", "tests")).toMatchObject({ status: 2, passed: [] });
  });

  test.each([
    ["touch site.yaml", "A\tsite.yaml"],
    ["echo more >> page.md", "M\tpage.md"],
    ["rm page.md", "D\tpage.md"],
  ])("fails and names the file if a test runs %s", (command, change) => {
    expect(ci(command)).toMatchObject({ status: 1, stderr: expect.stringContaining(change) });
  });

  test("ends a step that hangs, including a child that ignores SIGTERM", () => {
    writeFileSync(inFolder(".ci/run"), SCRIPT.replace(/"test \d+/, '"test 0.005'));
    expect(ci("(trap '' TERM; sleep 3600) & wait")).toMatchObject({
      status: 124,
      stderr: expect.stringContaining("test did not end within its limit"),
    });
  });
});
