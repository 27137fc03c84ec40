import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { useTemporaryFolder } from "../results/temporary-folder.ts";
import { quorate, REPOSITORY, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const readme = readFileSync(`${REPOSITORY}/README.md`, "utf8");

test("the scenario in the README runs", async () => {
  const [, scenario] = /```yaml\n([\s\S]*?)```/.exec(readme) ?? [];
  const file = writeScenario(inFolder("readme.yaml"), scenario);
  const { code, stdout, stderr } = await quorate(
    ["run", file, "-n", "3", "--method", "plain", "-q"],
    inFolder(),
  );
  expect(stderr).toBe("");
  expect(stdout).toMatch(/^kubernetes-api .* 99.95 %/m);
  expect([0, 99]).toContain(code);
});

test("what it shows is what `npm start` prints; UPDATE_ANSWERS=1 writes it anew", async () => {
  const { stdout } = await quorate(
    ["run", `${REPOSITORY}/scenarios/opencenter-vsphere.yaml`, "-q"],
    inFolder(),
  );
  const shown = readme.replace(/(?<=later:\n\n```\n)[\s\S]*?(?=```)/, () => stdout);
  expect(shown).toContain(stdout);
  if (process.env.UPDATE_ANSWERS !== undefined) writeFileSync(`${REPOSITORY}/README.md`, shown);
  else expect(readme).toBe(shown);
});

test("the pages it links to exist", () => {
  const links = [...readme.matchAll(/\]\(([^)]+)\)/g)].map(([, target]) => target.replace(/#.*/, ""));
  expect(links.length).toBeGreaterThan(4);
  expect(links.filter((target) => !existsSync(`${REPOSITORY}/${target}`))).toEqual([]);
});
