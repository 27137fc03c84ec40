/** Runs .ci/run in a temporary repository, with stubs for npm and the installers. */

import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { beforeEach, describe, expect, test } from "vitest";
import { parse } from "yaml";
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
  return { status, stdout, stderr, passed: String(stdout).match(/(?<=^== )\S+(?= passed)/gm) ?? [] };
}

test("the paths that CI selects exist", () => {
  expect(SCRIPT.match(/test\/[\w./-]+/g)?.filter((path) => !existsSync(path))).toEqual([]);
});

test("CI runs each folder that `npm test` leaves out, and none of its tests twice", () => {
  const [, names] = /test\/\{(.*)\}/.exec(JSON.parse(readFileSync("package.json", "utf8")).scripts.test);
  const folders = names.split(",").map((name) => `test/${name}/`);
  const inCi = SCRIPT.match(/(?<=--no-isolate --tagsFilter=!nightly )[^"]+/g).flatMap((paths) =>
    paths.split(" "),
  );
  expect(inCi.sort()).toEqual(folders.sort());
  const files = folders.flatMap((folder) => filesIn(folder, /\.ts$/));
  expect(files.filter(({ text }) => text.includes("ciTest")).map(({ path }) => path)).toEqual([]);
});

test("no end-to-end test is left to the nightly run", () => {
  const nightly = filesIn("test/end-to-end", /\.ts$/).filter(({ text }) => text.includes("nightlyTest"));
  expect(nightly.map(({ path }) => path)).toEqual([]);
});

describe.runIf(hasProgram("timeout") && hasProgram("git"))(".ci/run", () => {
  beforeEach(() => {
    mkdirSync(inFolder("bin"));
    cpSync(".ci/run", inFolder(".ci/run"));
    for (const [path, text] of [
      ["unit/slow", "ciTest()"],
      ["unit/fast", "test()"],
      ["slow/tagged", '{ tags: ["docs", "ci"] }'],
    ]) {
      mkdirSync(inFolder("test", path.split("/")[0]), { recursive: true });
      writeFileSync(inFolder(`test/${path}.test.ts`), text);
    }
    stub(".ci/debian", 'echo "Debian: $*"');
    stub(".ci/notebooks", "echo echo Notebooks");
    writeFileSync(inFolder("page.md"), "committed");
    const commit = "git -c user.name=test -c user.email=test@example.invalid commit -q -m test";
    execFileSync("sh", ["-c", `git init -q && git add -A && ${commit}`], {
      cwd: inFolder(),
      env: { PATH: process.env.PATH },
    });
    writeFileSync(inFolder("page.md"), "edited");
  });

  test("runs every step, and accepts edits from before the run", () => {
    const passed = [
      "install",
      "lint",
      "typecheck",
      "test",
      "end-to-end",
      "validation",
      "integration",
      "tagged",
    ];
    expect(ci("true")).toMatchObject({ status: 0, stderr: "", passed });
  });

  test("gives the last step every tagged file", () => {
    expect(ci("true").stdout).toContain("--tagsFilter=ci test/slow/tagged.test.ts test/unit/slow.test.ts\n");
  });

  test("prints the twenty slowest files, also after a failure", () => {
    const { stdout } = ci(
      'for i in $(seq 25) 20; do echo "$i file-$i"; done > "$QUORATE_TEST_TIMES"; exit 1',
    );
    const lines = stdout.match(/\d+ s {2}file-\d+/g);
    expect([lines.length, lines[0], lines[19]]).toEqual([20, "40 s  file-20", "6 s  file-6"]);
  });

  test("stops at a step that fails", () => {
    expect(ci("exit 3")).toMatchObject({ status: 3, passed: ["install", "lint", "typecheck"] });
  });

  test("runs one step with --only, which needs a name", () => {
    expect(ci("exit 3", "--only", "typecheck")).toMatchObject({
      status: 0,
      passed: ["install", "typecheck"],
    });
    expect(ci("true", "--only")).toMatchObject({ status: 2, passed: [] });
  });

  test.each([
    [["--only", "lint"], "", false],
    [["--only", "test"], "procps", false],
    [["--only", "end-to-end"], "procps bsdutils zsh fish", false],
    [["--only", "integration"], "procps chromium jq", true],
    [["validation"], "procps procps chromium jq procps chromium", true],
    [["tagged"], "procps chromium", false],
  ])("with %j, installs only what those steps need", (args, packages, hasNotebooks) => {
    const lines = ci("true", ...args).stdout.split("\n");
    expect(lines).toContain(`Debian: ${packages}`);
    expect(lines.includes("Notebooks")).toBe(hasNotebooks);
  });

  test("runs no step if a package cannot be installed", () => {
    stub(".ci/debian", "exit 1");
    const { status, passed } = ci("true");
    expect([status === 0, passed]).toEqual([false, []]);
  });

  test("has the steps that the workflow runs as jobs", () => {
    const { step } = parse(readFileSync(".github/workflows/ci.yml", "utf8")).jobs.ci.strategy.matrix;
    expect(["install", ...step]).toEqual(ci("true").passed);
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
