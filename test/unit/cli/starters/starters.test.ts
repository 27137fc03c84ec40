/** Every starter is right as it is written, and short. */
import { describe, expect, test } from "vitest";
import { PLATFORMS } from "../../../../src/catalog/platforms/index.ts";
import { starterText } from "../../../../src/cli/starters/starter.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { warningsOn } from "../../../../src/warnings/warnings.ts";
import { simulate, totals } from "../../../support/simulate.ts";

const parsed = (text: string, variant?: string) => parseScenario(text, "site.yaml", {}, {}, variant);

describe.each(PLATFORMS.map((platform) => [platform.name, platform] as const))("%s", (name, platform) => {
  const text = starterText(platform, "site.yaml");

  test("runs, with an availability for every service that a platform can have", () => {
    const { scenario } = parsed(text);
    expect(Object.values(scenario.clusters).map(({ on }) => on.name)).toEqual([name]);
    const services = Object.keys(scenario.services ?? {});
    expect(services.length).toBeGreaterThan(0);
    const simulated = simulate(text, 3);
    for (const service of services.keys()) {
      const down = totals(simulated, "downtime_s", service).reduce((sum, downtime) => sum + downtime, 0);
      expect(down).toBeGreaterThanOrEqual(0);
      expect(down / (3 * scenario.horizon)).toBeLessThan(0.01);
    }
  });

  test("means what it says, as it is and changed", () => {
    const [variant] = parsed(text).variants;
    const [asItIs, changed] = [parsed(text), parsed(text, variant)].map((resolved) =>
      warningsOn(resolved, compile(resolved)).map(({ message }) => message),
    );
    expect(asItIs).toEqual([]);
    // Nobody keeps a rack of bare metal empty.
    expect(changed).toEqual(
      platform.name === "bare-metal" ? [expect.stringContaining("without rack-1")] : [],
    );
  });

  test("has a variant that changes what is simulated", () => {
    const base = parsed(text);
    const [variant] = base.variants;
    expect({ ...compile(parsed(text, variant)), name: "" }).not.toEqual({ ...compile(base), name: "" });
  });

  test("reads well in an editor: 25 lines at most", () => {
    const lines = text.trimEnd().split("\n");
    expect(lines.filter((line) => line.length > 120 || /\s$|\t/.test(line))).toEqual([]);
    expect(lines.filter((line) => line.startsWith("#") && line.length > 80)).toEqual([]);
    expect(text).not.toMatch(/\n{2}|undefined|\[object/);
    expect(lines.filter((line) => !line.startsWith("#")).length).toBeLessThanOrEqual(25);
  });
});
