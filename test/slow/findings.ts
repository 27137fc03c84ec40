/**
 * A Vitest reporter for `npm run prove`. At the end, it prints the measurements that tests recorded, by file,
 * and the largest distance of any estimate from its exact value.
 */
import type { TestModule } from "vitest/node";
import type {} from "../support/measurements.ts";

export default class MeasurementReporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const distances: number[] = [];
    for (const module of modules) {
      const metas = [...module.children.allTests()].map((test) => test.meta());
      const measurements = metas.flatMap((meta) => meta.figures ?? []);
      if (measurements.length > 0) console.log([module.relativeModuleId, ...measurements].join("\n  "));
      distances.push(...metas.flatMap((meta) => meta.distances ?? []));
    }
    if (distances.length === 0) return;
    const furthest = Math.max(...distances).toFixed(1);
    console.log(
      `${distances.length} comparisons with exact values, the furthest ${furthest} standard errors off`,
    );
  }
}
