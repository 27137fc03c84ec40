import { expect, test } from "vitest";
import { ALL_PLATFORMS } from "../../src/catalog/platforms/index.ts";
import { renderTerminal } from "../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../src/report/terminal/standard.ts";
import { platformView } from "../../src/report/views/catalog.ts";
import { expectedOneOfText } from "../../src/text/nearest.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const platforms = (...args: string[]) => quorate(["platforms", ...args], inFolder());

test("prints one line for each platform", async () => {
  const { code, stdout, stderr } = await platforms();
  expect([code, stderr]).toEqual([0, ""]);
  const lines = stdout.trimEnd().split("\n");
  expect(lines.map((line) => line.split(/ {2,}/)[0])).toEqual([
    "platform",
    ...ALL_PLATFORMS.map(({ name }) => name),
  ]);
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(80);
});

test("prints a platform's choices, options and defaults with their sources, in 80 columns", async () => {
  const { code, stdout } = await platforms("vsphere");
  expect(code).toBe(0);
  expect(Math.max(...stdout.split("\n").map(({ length }) => length))).toBeLessThanOrEqual(80);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(
    "- isolation: leave. What a host does with its VMs when it is isolated from the management network. Values: leave, power-off, shut-down. Source: Terraform",
  );
  expect(stdout).toMatch(/\nHost defaults\n( .*\n)* {2}- start: 8m\.\.12m\. Assumption: /);
  expect(stdout).not.toContain("Internal parameters");
  expect((await platforms("vsphere", "--full")).stdout).toMatch(
    /\n {2}ha \(default\)\n( .*\n|\n)* {4}Internal parameters\n {6}- recovery\.detection: /,
  );
  const [{ recovery, rebalancing, storage, options }] = ALL_PLATFORMS;
  for (const name of [recovery, rebalancing, storage].flatMap(Object.keys))
    expect(stdout).toMatch(new RegExp(`\\n {2}${name}( \\(default\\))?\\n`));
  for (const name of Object.keys(options)) expect(stdout).toContain(`\n  - ${name}: `);
});

test.each(ALL_PLATFORMS)("the description of $name is complete and fits 80 columns", (platform) => {
  const output = renderTerminal(platformView(platform), { colors: NO_COLORS, width: 80 });
  expect(output.split("\n").filter(({ length }) => length > 80)).toEqual([]);
  expect(output).not.toMatch(/undefined|\[object|\w\.\.\s/);
});

test("--json prints the list of platforms, or the details of one", async () => {
  const list = JSON.parse((await platforms("--json")).stdout);
  expect(list.version).toBe(1);
  expect(list.platforms.map(({ name }: { name: string }) => name)).toEqual(
    ALL_PLATFORMS.map(({ name }) => name),
  );
  const vsphere = JSON.parse((await platforms("vsphere", "--json")).stdout);
  expect(vsphere).toMatchObject({ version: 1, name: "vsphere" });
  expect(vsphere.hosts.start).toEqual({ value: "8m..12m", source: expect.any(String), isAssumed: true });
});

test.each([
  ["vpshere", 'unknown platform "vpshere"; did you mean "vsphere"?'],
  ["xyzzy", `unknown platform "xyzzy"; ${expectedOneOfText(ALL_PLATFORMS.map(({ name }) => name))}`],
])("exits with 2 for the unknown platform %s", async (name, message) => {
  const { code, stdout, stderr } = await platforms(name);
  expect(stderr).toContain(message);
  expect([code, stdout]).toEqual([2, ""]);
});
