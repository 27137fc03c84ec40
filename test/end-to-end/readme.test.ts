import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { expectGenerated } from "../support/generated-files.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, REPOSITORY, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const readme = readFileSync(`${REPOSITORY}/README.md`, "utf8");

test("the first scenario of the reference runs", async () => {
  const [, scenario] =
    /```yaml\n([\s\S]*?)```/.exec(readFileSync(`${REPOSITORY}/docs/reference/scenario.md`, "utf8")) ?? [];
  const file = writeScenario(inFolder("readme.yaml"), scenario);
  const { code, stdout, stderr } = await quorate(
    ["run", file, "-n", "3", "--method", "plain", "-q"],
    inFolder(),
  );
  expect(stderr).toBe("");
  expect(stdout).toMatch(/^kubernetes-api .* 99.95 %/m);
  expect([0, 99]).toContain(code);
});

test("the sample output is what `npm start` prints, on one screen (docs:update readme-sample)", {
  tags: ["docs"],
}, async () => {
  const { stdout } = await quorate(
    ["run", `${REPOSITORY}/scenarios/opencenter-vsphere.yaml`, "-q"],
    inFolder(),
  );
  const shown = readme.replace(/(?<=:\n\n```\n)[\s\S]*?(?=```)/, () => stdout);
  expect(shown).toContain(stdout);
  const lines = stdout.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(27);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
  expectGenerated(`${REPOSITORY}/README.md`, shown);
});
