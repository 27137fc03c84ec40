/** Compares `whatif` with real drains. */
import { readFileSync, writeFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { whatif } from "../../../src/api/whatif.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const read = (name) => readFileSync(new URL(name, import.meta.url));
const EXPORTS = JSON.parse(String(gunzipSync(read("drain-exports.json.gz"))));
const DRAINS = Object.entries(parse(String(read("drains.yaml"))));

test.each(DRAINS)(
  "the drain %s has its recorded outcome",
  async (name, { drain, finishes, strands, interrupts, ready }) => {
    writeFileSync(inFolder("export.json"), JSON.stringify(EXPORTS[name]));
    const { verdict, drains, workloads } = await whatif([inFolder("export.json")], { drain });
    expect(drains.every((each) => each.finishes)).toBe(finishes);
    for (const [workload, counts] of Object.entries(ready)) {
      const found = workloads.find((each) => each.name === workload);
      const unaffected = counts.map(() => counts[0]);
      expect(found ? [found.ready_before, found.ready_min, found.ready_end] : unaffected, workload).toEqual(
        counts,
      );
    }
    expect(verdict).toBe(!finishes || strands || interrupts ? "unsafe" : "safe");
  },
);
