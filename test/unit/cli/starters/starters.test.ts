/** Checks that every starter scenario runs as written, and is short. */
import { describe, expect, test } from "vitest";
import { ALL_PLATFORMS } from "../../../../src/catalog/platforms/index.ts";
import { starterScenarioYaml } from "../../../../src/cli/starters/starter.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { scenarioWarnings } from "../../../../src/warnings/warnings.ts";
import { simulate, totals } from "../../../support/simulate.ts";

const parsed = (text: string, variant?: string) => parseScenario(text, "site.yaml", {}, {}, variant);

describe.each(ALL_PLATFORMS.map((platform) => [platform.name, platform] as const))(
  "the starter for %s",
  (name, platform) => {
    const text = starterScenarioYaml(platform, "site.yaml");

    test("runs on that platform, and every service is more than 99 % available", () => {
      const { scenario } = parsed(text);
      expect(Object.values(scenario.clusters).map(({ on }) => on.name)).toEqual(
        name === "kubernetes" ? ["vsphere", name] : [name],
      );
      const services = Object.keys(scenario.services ?? {});
      expect(services.length).toBeGreaterThan(0);
      const simulated = simulate(text, 3);
      for (const service of services.keys()) {
        const down = totals(simulated, "downtime_s", service).reduce((sum, downtime) => sum + downtime, 0);
        expect(down).toBeGreaterThanOrEqual(0);
        expect(down / (3 * scenario.horizon)).toBeLessThan(0.01);
      }
    });

    test("has no unexpected warnings, in the baseline or in its variant", () => {
      const [variant] = parsed(text).variants;
      const [baseline, changed] = [parsed(text), parsed(text, variant)].map((resolved) =>
        scenarioWarnings(resolved, compile(resolved)).map(({ message }) => message),
      );
      expect(baseline).toEqual([]);
      // This warning is expected, because bare-metal sites do not keep a spare rack.
      expect(changed).toEqual(
        platform.name === "bare-metal" ? [expect.stringContaining("without rack-1")] : [],
      );
    });

    test("has a variant that changes what is simulated", () => {
      const base = parsed(text);
      const [variant] = base.variants;
      expect({ ...compile(parsed(text, variant)), name: "" }).not.toEqual({ ...compile(base), name: "" });
    });

    test("has at most 25 lines apart from comments, and no long lines or stray whitespace", () => {
      const lines = text.trimEnd().split("\n");
      expect(lines.filter((line) => line.length > 120 || /\s$|\t/.test(line))).toEqual([]);
      expect(lines.filter((line) => line.startsWith("#") && line.length > 80)).toEqual([]);
      expect(text).not.toMatch(/\n{2}|undefined|\[object/);
      expect(lines.filter((line) => !line.startsWith("#")).length).toBeLessThanOrEqual(25);
    });
  },
);
