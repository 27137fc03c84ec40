import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { ALL_PLATFORMS } from "../../src/catalog/platforms/index.ts";
import { expectedOneOfText } from "../../src/text/nearest.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const PLATFORM_NAMES = ALL_PLATFORMS.map(({ name }) => name);

const inFolder = useTemporaryFolder();
const init = (...args: string[]) => quorate(["init", ...args], inFolder());

test("writes a scenario and suggests commands for it that work", async () => {
  const { code, stdout, stderr } = await init("berlin site.yaml", "--platform", "kind");
  expect([code, stderr]).toEqual([0, ""]);
  const commands = [...stdout.matchAll(/^ {2}quorate (.*)$/gm)].map(([, words]) => words);
  expect(commands).toEqual(["validate", "run", "compare"].map((command) => `${command} 'berlin site.yaml'`));
  const validated = await quorate(["validate", "berlin site.yaml"], inFolder());
  expect([validated.code, validated.stderr]).toEqual([0, ""]);
  expect(validated.stdout).toContain("prod (kind)");
  const run = await quorate(
    ["run", "berlin site.yaml", "-n", "3", "--method", "plain", "-q", "--no-report"],
    inFolder(),
  );
  expect([0, 99]).toContain(run.code);
  const compared = await quorate(
    ["compare", "berlin site.yaml", "-n", "3", "--method", "plain", "-q", "--no-report"],
    inFolder(),
  );
  expect(compared.stderr).toBe("");
  expect([0, 99]).toContain(compared.code);
  expect(compared.stdout).toContain("no-reboots");
});

test("names the file after the platform by default, and prints to standard output for -", async () => {
  await init("--platform", "plain");
  const written = readFileSync(inFolder("plain.yaml"), "utf8");
  const { code, stdout, stderr } = await init("-", "--platform", "plain");
  expect([code, stderr]).toEqual([0, ""]);
  // The alignment of the header comment depends on the length of the file name.
  const squeezed = (text: string) => text.replaceAll(/ +/g, " ");
  expect(squeezed(stdout)).toBe(squeezed(written.replaceAll("plain.yaml", "FILE")));
});

test("without a platform, lists the platforms and shows how to choose one", async () => {
  const { code, stdout, stderr } = await init("site.yaml");
  expect([code, stdout]).toEqual([2, ""]);
  expect([...stderr.matchAll(/^(\S+) {2,}/gm)].map(([, name]) => name)).toEqual([
    "platform",
    ...PLATFORM_NAMES,
  ]);
  expect(stderr).toContain(`quorate init site.yaml --platform ${PLATFORM_NAMES[0]}\n`);
  expect(existsSync(inFolder("site.yaml"))).toBe(false);
});

test("keeps an existing file unless --force is given", async () => {
  writeFileSync(inFolder("mine.yaml"), "name: mine\n");
  const { code, stdout, stderr } = await init("mine.yaml", "--platform", "kind");
  expect([code, stdout]).toEqual([2, ""]);
  expect(stderr).toMatch(/^mine\.yaml: the file already exists; use --force .*\n$/);
  expect(readFileSync(inFolder("mine.yaml"), "utf8")).toBe("name: mine\n");
  expect((await init("mine.yaml", "--platform", "kind", "--force")).code).toBe(0);
  expect(readFileSync(inFolder("mine.yaml"), "utf8")).toContain("platform: kind");
});

test.each([
  ["missing/site.yaml", "missing/site.yaml: the parent folder does not exist; create it first\n"],
  ["folder", "folder: this is a folder; specify a regular file\n"],
  ["", "the file name is empty; specify a file, or - for standard output\n"],
])("exits with 2 for the unwritable path '%s'", async (file, message) => {
  mkdirSync(inFolder("folder"));
  const { code, stderr } = await init(file, "--platform", "kind", "--force");
  expect([code, stderr]).toEqual([2, message]);
});

test.each([
  ["vpshere", 'unknown platform "vpshere"; did you mean "vsphere"?\n'],
  ["__proto__", `unknown platform "__proto__"; ${expectedOneOfText(PLATFORM_NAMES)}`],
])("exits with 2 for the unknown platform %s", async (platform, message) => {
  const { code, stdout, stderr } = await init("site.yaml", "--platform", platform);
  expect(stderr).toContain(message);
  expect([code, stdout, existsSync(inFolder("site.yaml"))]).toEqual([2, "", false]);
});
