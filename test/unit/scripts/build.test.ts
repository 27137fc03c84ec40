/** Runs scripts/build.mjs in a temporary project, with a compiler that copies src/ to dist/. */
import { existsSync, mkdirSync, renameSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { beforeEach, expect } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { spawnSync } from "../../support/processes.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const SCRIPT = resolve("scripts/build.mjs");

/** All files get the same time, so that only their content can tell them apart. */
function write(name, text) {
  mkdirSync(dirname(inFolder(name)), { recursive: true });
  writeFileSync(inFolder(name), text);
  utimesSync(inFolder(name), 1, 1);
}

const build = (...args) =>
  spawnSync(process.execPath, [SCRIPT, ...args], { cwd: inFolder(), encoding: "utf8" });
const compiles = (...args) => build(...args).stdout.includes("compiled");

beforeEach(() => {
  write(
    "node_modules/typescript/bin/tsc",
    'require("fs").cpSync("src", "dist/src", { recursive: true }); console.log("compiled");',
  );
  write("scripts/bundle.mjs", "");
  write("src/cli/main.js", "");
  write("src/a.js", "1");
  expect(compiles("--no-check")).toBe(true);
});

ciTest("unchanged inputs are compiled again only for a missing type check", () => {
  utimesSync(inFolder("src/a.js"), 2, 2);
  expect([compiles("--no-check"), compiles(), compiles(), compiles("--no-check")]).toEqual([
    false,
    true,
    false,
    false,
  ]);
});

ciTest.each([
  ["an edit of the same size and time", () => write("src/a.js", "2")],
  ["an installed package", () => write("node_modules/.package-lock.json", "{}")],
  ["a deleted output", () => rmSync(inFolder("dist/src/a.js"))],
])("%s causes a new build", (_, change) => {
  change();
  expect(compiles("--no-check")).toBe(true);
});

ciTest("a renamed file leaves no old output", () => {
  renameSync(inFolder("src/a.js"), inFolder("src/b.js"));
  build("--no-check");
  expect(["a", "b"].map((name) => existsSync(inFolder(`dist/src/${name}.js`)))).toEqual([false, true]);
});

ciTest("a failed build fails again", () => {
  write("scripts/bundle.mjs", "process.exit(3);");
  expect([build().status, build().status]).toEqual([3, 3]);
});

ciTest("a build during which a file changed is not reused", () => {
  write("scripts/bundle.mjs", '(await import("node:fs")).writeFileSync("src/a.js", "2");');
  build();
  write("src/a.js", "1");
  expect(compiles()).toBe(true);
});
