/** Runs `quorate whatif` on the tutorial's exports. `npm run docs:update whatif` regenerates its guide. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { beforeEach, expect, test } from "vitest";
import { expectGeneratedAtRelease } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, REPOSITORY } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const run = (command) => quorate(command.split(" "), inFolder());
const BLOCK = /(```console\n\$ quorate (whatif .*)\n)[\s\S]*?```\n/;

beforeEach(async () => {
  await run("init --sample tutorial");
});

const PAGES = ["README.md", "docs/guides/whatif.md"];

test.each(PAGES)("the answer in %s fits 80 columns, and writes nothing", { tags: ["docs"] }, async (name) => {
  const path = `${REPOSITORY}/${name}`;
  const [page, before] = [readFileSync(path, "utf8"), readdirSync(inFolder())];
  const { stdout } = await run(BLOCK.exec(page)[2]);
  expectGeneratedAtRelease(
    path,
    page.replace(BLOCK, (_, head) => `${head}${stdout}\`\`\`\n`),
  );
  expect(stdout.split("\n").filter(({ length }) => length > 80)).toEqual([]);
  expect(readdirSync(inFolder())).toEqual(before);
});

test.each([
  [". --drain esx-04 --json", 0, /"verdict": ?"safe"/],
  [". --fail esx-01 --markdown", 99, /# Goes down\n\n- erp-1 is down/],
  ["nodes.json --drain worker-1", 99, /Verdict: unknown/],
  [". --quiet", 0, /rack-2 +rack +safe +unsafe/],
  [". --drain wroker-1", 2, /did you mean "worker-1"/],
])("whatif %s exits with %i", async (words, expected, pattern) => {
  const { code, stdout, stderr } = await run(`whatif ${words}`);
  expect(stdout + stderr).toMatch(pattern);
  expect(code).toBe(expected);
});

test("contingency finds a named VM on its real host", async () => {
  await run("import .");
  writeFileSync(inFolder("erp.yaml"), "include: estate.yaml\nservices: {erp: {needs: erp-1}}\n");
  const { stdout } = await run("contingency erp.yaml --size 1 --of hosts");
  expect(
    stdout
      .split("\n\nerp\n")[1]
      .split("\n\n")[0]
      .match(/esx-\d+/g),
  ).toEqual(["esx-01"]);
});
