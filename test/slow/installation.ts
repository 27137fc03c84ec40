/**
 * Installs the package with npm as users do, and uses it outside the checkout. npm needs its registry or its
 * cache. The npm in PATH is used, so `npx --package npm@10 -c "npm run prove -- slow/package"` tests another
 * version.
 */

import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect } from "vitest";
import { finished, REPOSITORY } from "../end-to-end/quorate.ts";
import { execFileSync, spawn } from "../support/processes.ts";

const temporary = mkdtempSync(join(tmpdir(), "quorate-package-"));
afterAll(() => rmSync(temporary, { recursive: true, force: true }));
export const newFolder = () => mkdtempSync(join(temporary, "folder-"));

/**
 * The folders of PATH, except those with the checkout's compiler, which `npm run` adds and a user does not
 * have. The folder with Node itself is kept.
 */
const PATH = (process.env.PATH ?? "")
  .split(delimiter)
  .filter((folder) => !existsSync(join(folder, "tsc")) || existsSync(join(folder, "node")));

/** Runs a shell command, which must succeed, and returns its output. */
export function shell(command: string, cwd: string, ...bin: string[]): Promise<string> {
  return shellExiting(0, command, cwd, ...bin);
}

/** Runs a shell command, which must end with the exit code `expected`, and returns its output. */
export async function shellExiting(
  expected: number,
  command: string,
  cwd: string,
  ...bin: string[]
): Promise<string> {
  const env = {
    ...process.env,
    PATH: [...bin, ...PATH].join(delimiter),
    BROWSER: "true",
    npm_config_prefer_offline: "true",
    npm_config_audit: "false",
  };
  const { code, stdout, stderr } = await finished(
    spawn("sh", ["-c", command], { cwd, env, stdio: ["ignore", "pipe", "pipe"] }),
  );
  expect(code, `${command}\n${stdout}${stderr}`).toBe(expected);
  return stdout;
}

/**
 * Creates a new repository with the working tree's files, committed or not, except those that git ignores.
 * Returns its path.
 */
export async function freshClone(): Promise<string> {
  const clone = newFolder();
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  for (const file of execFileSync("git", args, { cwd: REPOSITORY, encoding: "utf8" }).split("\0")) {
    if (file !== "" && existsSync(join(REPOSITORY, file))) cpSync(join(REPOSITORY, file), join(clone, file));
  }
  const settings = "-c user.name=test -c user.email=test@example.invalid -c commit.gpgsign=false";
  await shell(`git init -q && git add -A && git ${settings} commit -q -m test`, clone);
  return clone;
}

export async function gitUrl(): Promise<string> {
  return `git+${pathToFileURL(await freshClone())}`;
}

export async function tarball(checkout: string, options = ""): Promise<string> {
  const folder = newFolder();
  const output = await shell(`npm pack ${options} --pack-destination '${folder}'`, checkout);
  return join(folder, output.trim().split("\n").at(-1) ?? "");
}

interface Installation {
  /** The folder that contains the `quorate` executable. */
  readonly bin: string;
  /** The folder that holds node_modules. Programs in it can import the package. */
  readonly project: string;
}

export async function install(source: string, scope: "global" | "local"): Promise<Installation> {
  const folder = newFolder();
  if (scope === "global") {
    await shell(`npm install --global --prefix '${folder}' '${source}'`, folder);
    return { bin: join(folder, "bin"), project: join(folder, "lib") };
  }
  writeFileSync(join(folder, "package.json"), "{}");
  await shell(`npm install '${source}'`, folder);
  return { bin: join(folder, "node_modules", ".bin"), project: folder };
}

let shared: Promise<Installation> | undefined;

/**
 * Returns a local installation of the checkout's current build, which is made once and shared by all tests.
 */
export function installed(): Promise<Installation> {
  shared ??= tarball(REPOSITORY, "--ignore-scripts").then((file) => install(file, "local"));
  return shared;
}

const PROGRAM = `import { loadScenario, run } from "quorate";
const result = await run(loadScenario("site.yaml"), { replications: 8, workers: 2, method: "plain" });
const availability: number = result.services[0].metrics.availability.estimate;
console.log(availability);
// @ts-expect-error The types are real, not any.
export const wrong: string = result.services[0].metrics.availability.estimate;
`;

/**
 * Asserts that the installed command, its worker threads, the report and playground pages, and the library
 * and its types all work.
 */
export async function expectWorking({ bin, project }: Installation): Promise<void> {
  const folder = join(project, "work");
  mkdirSync(folder);
  const run = (args: string) => shell(`'${bin}/quorate' ${args}`, folder);
  const { version } = JSON.parse(readFileSync(join(REPOSITORY, "package.json"), "utf8"));
  expect(await run("--version")).toBe(`${version}\n`);
  const [, docs] = /^The documentation \(docs\/\) is in (.*)$/m.exec(await run("--help")) ?? [];
  expect(docs).toContain(join("node_modules", "quorate"));
  expect(existsSync(join(docs, "tutorial.md"))).toBe(true);

  await run("init site.yaml --example textbook-two-of-three");
  await run("run site.yaml -n 8 -w 2 --method plain -q -o out");
  expect(readFileSync(join(folder, "out", "report.html"), "utf8")).toContain("two-of-three");
  await run("play site.yaml -o site.html");
  expect(readFileSync(join(folder, "site.html"), "utf8")).toContain("<script");

  writeFileSync(join(folder, "use.mts"), PROGRAM);
  const compiler = join(REPOSITORY, "node_modules", ".bin", "tsc");
  await shell(`'${compiler}' --strict --module nodenext --target es2022 use.mts`, folder);
  // If each host is down for a fraction u of the time, two of three hosts are unavailable for 3u² − 2u³.
  const u = 10 / 1010;
  const unavailability = 1 - Number(await shell("node use.mjs", folder));
  expect(Math.abs(unavailability / (3 * u ** 2 - 2 * u ** 3) - 1)).toBeLessThan(0.5);
}
