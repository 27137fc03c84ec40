/** Tests that two descriptions of the same site give the same answer. */
import { writeFileSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { compareDesigns } from "../../../../src/analysis/compare/comparison.ts";
import { ALL_PLATFORMS } from "../../../../src/catalog/platforms/index.ts";
import { QuorumElections } from "../../../../src/engine/mechanisms/quorums/elections.ts";
import { Simulation } from "../../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { compile, parseVariants } from "../../../../src/scenario/index.ts";
import { sumBy } from "../../../../src/statistics/sum.ts";
import { groupByKey } from "../../../../src/text/format/grouped.ts";
import { cases, nightlyTest } from "../../../support/cases.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import * as rewrites from "./rewrites.ts";
import { modelOf, numbers, outagesOf, pickerFor, servicesDownAtEnd, siteFor } from "./sites.ts";

const inFolder = useTemporaryFolder();

// Elections are fixed like every other duration, and the first voter wins. Otherwise the order of
// simultaneous events, which a rewrite may change, would decide which random numbers they get.
beforeEach(() => {
  vi.spyOn(QuorumElections.prototype, "uniform").mockReturnValue(0.5);
});
afterEach(() => {
  vi.restoreAllMocks();
});

/** The other platforms share most mechanisms with one of these, so only the nightly run checks them. */
const CHECKED_IN_CI = ["vsphere", "openstack", "kubevirt", "kubernetes", "plain"];

describe.each(ALL_PLATFORMS.map(({ name }) => name))("on %s", (platform) => {
  const check = CHECKED_IN_CI.includes(platform) ? test : nightlyTest;

  /** Checks that `answerOf` is equal for each site and its rewritten form, and that the answers vary. */
  function expectSameAnswers(name, answerOf, rewrittenAnswerOf, storage) {
    const answers = new Set();
    for (const n of numbers(cases(6))) {
      const pick = pickerFor(`${platform} ${name} ${n}`);
      const site = siteFor(platform, pick, storage);
      const expected = answerOf(site);
      const actual = rewrittenAnswerOf(structuredClone(site), pick);
      expect(actual, `case ${n}: ${JSON.stringify(site)}`).toEqual(expected);
      for (const part of Object.values(expected)) answers.add(String(part));
    }
    expect(answers.size).toBeGreaterThan(1);
  }
  const outages = (site) => outagesOf(modelOf(site));
  const rewritten = (rewrite, answerOf) => (site, pick) => {
    rewrite(site, pick);
    return answerOf(site);
  };

  check.each([
    ["a domain inside a dependency", rewrites.insertDomains, undefined],
    ["a location between rooms and racks", rewrites.insertRows, undefined],
    ["writing out the domains", rewrites.writeOutDomains, undefined],
    ["writing out the services", rewrites.writeOutServices, undefined],
    ["a location that holds every host", rewrites.confineToEverywhere, undefined],
    ["an unrelated cluster", rewrites.addUnrelatedCluster, undefined],
    ["naming the array of a disk", rewrites.nameTheArray, "array"],
  ])("%s changes no outage", (name, rewrite, storage) => {
    expectSameAnswers(name, outages, rewritten(rewrite, outages), storage);
  });

  check("an include and a variant equal their written-out form", () => {
    expectSameAnswers("include", outages, ({ script, services, ...base }) => {
      const { storage } = base.clusters.prod;
      const { start } = base.domains.generator;
      base.clusters.prod.storage = "shared";
      base.domains.generator.start = "0s";
      writeFileSync(inFolder("base.yaml"), JSON.stringify(base));
      const variants = { real: { script, "clusters.prod.storage": storage } };
      const top = { include: "base.yaml", script: [], domains: { generator: { start } }, services, variants };
      return outagesOf(compile(parseVariants(JSON.stringify(top), inFolder("site.yaml"))[1]));
    });
  });

  check("writing out the services changes no difference between two designs", () => {
    const differences = (site) => {
      const runs = [site.script, site.script.slice(0, 1)].map((script, i) => {
        const model = { ...modelOf({ ...site, script }), name: `design-${i}` };
        const [simulation, run] = [new Simulation(model), new RunAccumulator(summarizeModel(model))];
        simulation.run("test", 0);
        run.add(simulation.take());
        return run;
      });
      // The copies of a `count` share their mean, so only their total must stay the same.
      const keyOf = ({ service, metric }) => `${service.replace(/-\d+$/, "")} ${metric}`;
      return groupByKey(compareDesigns(runs, 0.95), keyOf)
        .map(
          ([key, copies]) =>
            `${key} ${copies.length} ${sumBy(copies, ({ estimate }) => estimate).toPrecision(10)}`,
        )
        .sort();
    };
    expectSameAnswers("differences", differences, rewritten(rewrites.writeOutServices, differences));
  });

  check("failing a location equals failing everything in it", () => {
    const downAfter = (targetsOf) => (site) =>
      ["room-1", "room-2", "rack-3"].map((place) =>
        servicesDownAtEnd(modelOf({ ...site, script: [{ at: "1h", fail: targetsOf(place, site) }] })),
      );
    const contentsOf = (place, site) => {
      const model = modelOf(site);
      return [...model.hosts, ...model.domains]
        .filter((part) => !part.isPlace && rewrites.locationNamesOf(model, part).includes(place))
        .map(({ name }) => name);
    };
    expectSameAnswers(
      "contents",
      downAfter((place) => place),
      downAfter(contentsOf),
    );
  });
});
