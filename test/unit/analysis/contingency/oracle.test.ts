/**
 * Checks contingency analysis against brute force, for every set of up to three components of many generated
 * sites in which nothing is restarted.
 */
import { describe, expect } from "vitest";
import { failureCombinations } from "../../../../src/analysis/contingency/sets.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { ciTest } from "../../../support/cases.ts";
import { randomSite, scenarioOf, servicesDown } from "../../../validation/oracles/contingency.ts";
import { analyse, namesOf, setsIn } from "../analyse.ts";

const SITES = 40;
const MINUTE = 60;

/** Returns the minimal cut sets of each service, found by trying every set of up to `size` components. */
function minimalCutSets(site: ReturnType<typeof randomSite>, parts: readonly string[], size: number) {
  const losing: { service: string; set: Set<string> }[] = [];
  for (let setSize = 0; setSize <= size; setSize++) {
    for (const numbers of failureCombinations(parts.length, setSize, false)) {
      const set = new Set(numbers.map((number) => parts[number]));
      for (const service of servicesDown(site, set)) {
        const hasCutSubset = losing.some(
          (known) => known.service === service && [...known.set].every((p) => set.has(p)),
        );
        if (!hasCutSubset) losing.push({ service, set });
      }
    }
  }
  return losing;
}

describe.each([
  ["at once", 0],
  ["one after the other", 3600],
])("components that fail %s", (_, apart) => {
  ciTest("take down exactly the services that brute-force counting predicts", () => {
    let lost = 0;
    let survived = 0;
    for (let number = 0; number < SITES; number++) {
      const site = randomSite(`site ${number} ${apart}`);
      const size = apart > 0 ? 2 : 3;
      const analysis = analyse(
        compile(parseScenario(scenarioOf(site), "s.yaml")),
        size,
        ["hosts", "domains"],
        { apart },
      );
      const { candidates, batches } = analysis;
      for (const { size: setSize, sets, effects, seconds } of batches) {
        for (let set = 0; setSize * set < sets.length; set++) {
          const parts = sets.subarray(setSize * set, setSize * (set + 1));
          const down = servicesDown(site, new Set([...parts].map((part) => candidates[part].name)));
          site.services.forEach(({ name }, service) => {
            const at = set * site.services.length + service;
            const label = `${namesOf(candidates, parts)} and ${name} of site ${number}`;
            expect(effects[at] === 2, label).toBe(down.has(name));
            if (down.has(name)) lost++;
            else {
              survived++;
              // A service that survives is down for at most one election.
              expect(seconds[at], label).toBeLessThan(MINUTE);
            }
          });
          if (setSize === 0) break;
        }
      }
      const expected = minimalCutSets(
        site,
        candidates.map(({ name }) => name),
        size,
      );
      site.services.forEach(({ name }, service) => {
        const cutSets = expected.filter((losing) => losing.service === name && losing.set.size > 0);
        expect(setsIn(analysis, service, "losing")).toEqual(
          cutSets.map(({ set }) => [...set].sort().join(" + ")).sort(),
        );
      });
    }
    expect(lost).toBeGreaterThan(500);
    expect(survived).toBeGreaterThan(500);
  });
});
