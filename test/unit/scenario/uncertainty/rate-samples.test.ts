import { expect, test } from "vitest";
import { quantileLevelsOf } from "../../../../src/model/uncertainty/uncertain-parameters.ts";
import { compile, compileAtChosenValues } from "../../../../src/scenario/compile/compile.ts";
import { parseScenario } from "../../../../src/scenario/load/files.ts";
import { readScenario } from "../../../../src/scenario/load/load.ts";
import { sampledLifetimeDistributions } from "../../../../src/scenario/uncertainty/rate-samples.ts";

const modelWith = (failures) =>
  compile(
    parseScenario(
      `domains: {rack: {failures: {outage: {mtbf: {unknown: 2y..9y}}}}}
clusters: {c: {platform: plain, hosts: {h: {count: 2, in: rack, failures: ${failures}}}}}`,
      "site.yaml",
    ),
  );

test.each(["mtbf: {unknown: 2y..9y}", "afr: {unknown: 2%..60%}", "fit: {unknown: 100..900}"])(
  "%s gives the lifetimes that compiling the sample gives",
  (rate) => {
    const model = modelWith(`{f: {${rate}, repair: 1h}}`);
    for (const sample of [0, 7, 99]) {
      const { processes } = compileAtChosenValues(
        readScenario(model.unknowns.written, { levelOf: (input) => quantileLevelsOf("s", input)[sample] }),
      );
      const ratios = sampledLifetimeDistributions(model, "s", 2 * sample).map(
        ({ a }, i) => a / processes[i].lifetime.a,
      );
      expect(ratios).toEqual([0, 1, 2].map(() => expect.closeTo(1, 9)));
    }
  },
);

test("an uncertain repair time needs a model for each sample", () => {
  expect(
    sampledLifetimeDistributions(modelWith("{f: {mtbf: 1y, repair: {unknown: 1h..2h}}}"), "s", 0),
  ).toBeUndefined();
});
