/** Whatever `import` writes validates. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { importEstate } from "../../../src/import/import.ts";
import { firstScenario } from "../../../src/import/write/scenario.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { cases } from "../../support/cases.ts";
import { useImport } from "../../unit/import/imported.ts";
import { exportsOf, FORMATS, inventory } from "../../unit/import/inventories.ts";

const { write } = useImport();

test.each(FORMATS)(
  "the estate and the scenario of any inventory from %s are valid, and have all its VMs",
  async (format) => {
    await fc.assert(
      fc.asyncProperty(inventory, fc.boolean(), async (given, isAnonymous) => {
        const estate = await importEstate(write(exportsOf(given, format)), isAnonymous);
        const modelOf = (text: string) =>
          compile(parseScenario(text, "scenario.yaml", {}, { "estate.yaml": estate.text }));
        const scenario = firstScenario(estate);
        const { instances, services } = modelOf(scenario);
        // The commented lines of the scenario only lack the removal of their "#".
        modelOf(scenario.replace(/^# /gm, ""));

        const vms = format === "nodes" ? 0 : given.clusters.flatMap((cluster) => cluster.vms).length;
        // vCenter may be one more.
        expect(instances.length - vms).toBeOneOf([0, 1]);
        expect(services.map(({ name }) => name)).toEqual(expect.arrayContaining([...estate.services]));
      }),
      { numRuns: cases(2), seed: 1, endOnFailure: true },
    );
  },
);
