import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

test.each([
  ["db", "crash", ["east/db crash", "west/db crash"]],
  ["db", "panic", ["db crash", "db panic"]],
  ["web", "crash", ["db crash", "web crash"]],
])("beside db crash, the cause %s %s of another cluster stays apart", (group, failure, causes) => {
  const cluster = (name, key, mode) =>
    `{platform: plain, hosts: {${name}: {failures: none}}, instances: {${key}: {failures: {${mode}: {mtbf: 1y, repair: 1h}}}}}`;
  const text = `clusters: {east: ${cluster("a", "db", "crash")}, west: ${cluster("b", group, failure)}}`;
  expect(compile(parseScenario(text, "site.yaml")).causes).toEqual(expect.arrayContaining(causes));
});
