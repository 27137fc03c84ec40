import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../src/warnings/warnings.ts";

const PATH = "examples/metro.yaml";
const TEXT = readFileSync(PATH, "utf8");

function warningCodes(text: string): string[] {
  const resolved = parseScenario(text, PATH);
  return scenarioWarnings(resolved, compile(resolved)).map(({ code }) => code);
}

test("the metro example uses all its domains, and its mirror is what uses the arrays", () => {
  expect(warningCodes(TEXT)).toEqual([]);
  expect(warningCodes(TEXT.replace(/^ *storage: .*\n/m, ""))).toContain("unused-domain");
});
