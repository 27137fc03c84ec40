/** Prints at the end of `npm run prove` what tests found (../found.ts): figures by file, and how far all were from exact values. */
import type { TestModule } from "vitest/node";
import type {} from "../support/found.ts";

export default class Findings {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const distances: number[] = [];
    for (const module of modules) {
      const metas = [...module.children.allTests()].map((test) => test.meta());
      const figures = metas.flatMap((meta) => meta.figures ?? []);
      if (figures.length > 0) console.log([module.relativeModuleId, ...figures].join("\n  "));
      distances.push(...metas.flatMap((meta) => meta.distances ?? []));
    }
    if (distances.length === 0) return;
    const furthest = Math.max(...distances).toFixed(1);
    console.log(
      `${distances.length} comparisons with exact values, the furthest ${furthest} standard errors off`,
    );
  }
}
