/**
 * Tests the survival curve of outages and the curve of yearly downtime. Both are decreasing step functions on
 * a logarithmic axis.
 */

import { describe, expect, test } from "vitest";
import { drawOutageSurvivalCurves, drawYearlyDowntimeChart } from "../../../../src/report/charts/index.ts";
import { corners, type Drawing, find, numbers, type Point, read, textAt } from "./read-chart.ts";

const LABELS = { id: "curve", title: "A curve", description: "As told." };
const AXIS = "share that lasts longer";

/**
 * Returns functions from a time in seconds to x, and from a share to y, derived from the positions of the
 * axis labels.
 */
function scales(drawing: Drawing, a: [string, number], b: [string, number], top: [string, number]) {
  const [xa, xb] = [textAt(drawing, a[0]).x, textAt(drawing, b[0]).x];
  const [y0, y1] = [textAt(drawing, "0 %").y, textAt(drawing, top[0]).y];
  return {
    x: (time: number) => xa + (Math.log(time / a[1]) / Math.log(b[1] / a[1])) * (xb - xa),
    y: (share: number) => y0 + (share / top[1]) * (y1 - y0),
  };
}

function lines(drawing: Drawing): Point[][] {
  return find(drawing, "path", { fill: "none" }).map(corners);
}

/** Returns the y coordinate of a step curve at `x`, which is that of its last vertex at or before `x`. */
function heightAt(curve: readonly Point[], x: number): number {
  return curve.findLast((corner) => corner.x <= x)?.y ?? Number.NaN;
}

describe("the survival chart", () => {
  const points = [
    { x: 20, share: 0.75, lower: 0.6, upper: 0.9 },
    { x: 120, share: 0.25, lower: 0.1, upper: 0.4 },
    { x: 5000, share: 0, lower: 0, upper: 0.2 },
  ];

  test("steps down to the remaining share at each outage duration, in both drawings", () => {
    const chart = drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves: [{ label: "", points }] });
    for (const drawing of Object.values(read(chart))) {
      const { x, y } = scales(drawing, ["1 min", 60], ["1 h", 3600], ["100 %", 1]);
      const [curve] = lines(drawing);
      const expected = [1, 0.75, 0.25, 0].map(y);
      for (const [i, time] of [20, 120, 5000].entries()) {
        expect(Math.abs(heightAt(curve, x(time) - 1) - expected[i])).toBeLessThan(0.2);
        expect(Math.abs(heightAt(curve, x(time) + 1) - expected[i + 1])).toBeLessThan(0.2);
      }
      expect(Math.abs(curve[curve.length - 1].x - x(5000))).toBeLessThan(0.2);
      expect(textAt(drawing, "100 %").x).toBeLessThan(curve[0].x);
    }
  });

  test("draws the confidence band between the bounds", () => {
    const { wide } = read(
      drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves: [{ label: "", points }] }),
    );
    const { y } = scales(wide, ["1 min", 60], ["1 h", 3600], ["100 %", 1]);
    const [band] = find(wide, "path", { fill: "var(--series-1)" }).map(corners);
    const heights = new Set(band.map((corner) => corner.y));
    for (const bound of [1, 0.6, 0.9, 0.1, 0.4]) {
      expect(Math.min(...[...heights].map((height) => Math.abs(height - y(bound))))).toBeLessThan(0.2);
    }
  });

  test("reserves no legend space for an unlabeled curve", () => {
    const height = (label: string) =>
      read(drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves: [{ label, points }] })).wide.height;
    expect(height("")).toBeLessThan(height("a name"));
  });

  test("draws no band if any point lacks bounds", () => {
    const curves = [{ label: "", points: [...points, { x: 6000, share: 0 }] }];
    const { wide } = read(drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves }));
    expect(find(wide, "path", { fill: "var(--series-1)" })).toHaveLength(0);
  });

  test("gives twelve curves distinct line styles, which the legend repeats", () => {
    const curves = Array.from({ length: 12 }, (_, i) => ({ label: `variant ${i}`, points }));
    const { wide } = read(drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves }));
    const styleOf = ({ attributes }: { attributes: ReadonlyMap<string, string> }) =>
      `${attributes.get("stroke")} ${attributes.get("stroke-dasharray")}`;
    const drawn = find(wide, "path", { fill: "none" }).map(styleOf);
    expect(new Set(drawn).size).toBe(12);
    const dashes = drawn.slice(0, 6).map((text) => text.split(" ").slice(1).join(" "));
    expect(new Set(dashes).size).toBe(6);
    const samples = find(wide, "line", { "stroke-width": "2" }).map((line) => ({
      look: styleOf(line),
      at: numbers(line, "x2", "y1"),
    }));
    for (const [i, { label }] of curves.entries()) {
      const { x, y } = textAt(wide, label);
      const sample = samples.find(({ at }) => at[1] === y && at[0] < x && at[0] > x - 20);
      expect(sample?.look).toBe(drawn[i]);
    }
  });

  test("simplifies 20,000 points to a short path without moving a step by more than a pixel", () => {
    const many = Array.from({ length: 20_000 }, (_, i) => ({ x: 1 + i * 3, share: 1 - (i + 1) / 20_000 }));
    const { wide } = read(
      drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves: [{ label: "", points: many }] }),
    );
    const { x, y } = scales(wide, ["1 min", 60], ["1 h", 3600], ["100 %", 1]);
    const [curve] = lines(wide);
    expect(curve.length).toBeLessThan(1500);
    for (const time of [40, 400, 4000, 40_000]) {
      const at = x(time);
      const [late, early] = [at - 1, at + 1].map((px) => heightAt(curve, px));
      const height = y(1 - (Math.floor((time - 1) / 3) + 1) / 20_000);
      expect(late).toBeLessThanOrEqual(height + 0.2);
      expect(early).toBeGreaterThanOrEqual(height - 0.2);
    }
  });

  test("draws a single duration, but nothing if no duration is above zero", () => {
    const singlePoint = (x: number) => [{ label: "a", points: [{ x, share: 0 }] }];
    expect(
      lines(read(drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves: singlePoint(42) })).wide),
    ).toHaveLength(1);
    for (const curves of [[], [{ label: "a", points: [] }], singlePoint(0)]) {
      expect(drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves })).toBeUndefined();
    }
  });

  test.each([1e-9, 0.4, 15, 900, 86_400, 4e7, 1e12])("labels the axis for durations of %d s", (x) => {
    const points = [
      { x, share: 0.5 },
      { x: x * 1.01, share: 0 },
    ];
    const { wide } = read(
      drawOutageSurvivalCurves({ ...LABELS, axis: AXIS, curves: [{ label: "", points }] }),
    );
    expect(wide.texts.filter(({ y }) => y > wide.height - 40 && y < wide.height - 20).length).toBeGreaterThan(
      1,
    );
    expect(lines(wide)[0].every((corner) => Number.isFinite(corner.x))).toBe(true);
  });
});

describe("the chart of yearly downtime", () => {
  // There are 72 years without downtime, 20 with ten minutes and 8 with ten hours.
  const downtimes = Array.from({ length: 100 }, (_, i) => (i % 25 < 18 ? 0 : i % 25 < 23 ? 600 : 36_000));

  test("starts at the share of years with downtime, and steps down at each value", () => {
    const chart = drawYearlyDowntimeChart({ ...LABELS, variants: [{ label: "", downtimes }], budget: 3600 });
    for (const drawing of Object.values(read(chart))) {
      const { x, y } = scales(drawing, ["10 min", 600], ["1 h", 3600], ["30 %", 0.3]);
      const [curve] = lines(drawing);
      expect(Math.abs(curve[0].y - y(0.28))).toBeLessThan(0.2);
      expect(Math.abs(heightAt(curve, x(600) - 1) - y(0.28))).toBeLessThan(0.2);
      expect(Math.abs(heightAt(curve, x(600) + 1) - y(0.08))).toBeLessThan(0.2);
      expect(Math.abs(heightAt(curve, x(36_000) + 1) - y(0))).toBeLessThan(0.2);
    }
  });

  test("states how many years had no downtime or breached the SLO, and draws the error budget as a line", () => {
    const { wide } = read(
      drawYearlyDowntimeChart({ ...LABELS, variants: [{ label: "", downtimes }], budget: 3600 }),
    );
    textAt(wide, "no downtime in 72 % of years, SLO breached in 8 of 100 years");
    const { x } = scales(wide, ["10 min", 600], ["12 h", 43_200], ["30 %", 0.3]);
    const [budget] = find(wide, "line", { stroke: "var(--ink)" });
    expect(Math.abs(numbers(budget, "x1")[0] - x(3600))).toBeLessThan(0.2);
    expect(Math.abs(textAt(wide, "error budget: 1 h").x - x(3600))).toBeLessThan(0.2);
  });

  test("counts a year that uses exactly the whole budget as meeting the SLO", () => {
    const variants = [{ label: "", downtimes: [3600, 3601, 0, 0] }];
    const { wide } = read(drawYearlyDowntimeChart({ ...LABELS, variants, budget: 3600 }));
    textAt(wide, "no downtime in 2 of 4 years, SLO breached in 1 of 4 years");
  });

  test("states when every year had downtime but none breached the SLO", () => {
    const { wide } = read(
      drawYearlyDowntimeChart({ ...LABELS, variants: [{ label: "", downtimes: [1, 2, 3] }], budget: 3600 }),
    );
    textAt(wide, "downtime in all 3 years, SLO breached in none of 3 years");
    expect(lines(wide)).toHaveLength(1);
    const [budget] = find(wide, "line", { stroke: "var(--ink)" });
    expect(numbers(budget, "x1")[0]).toBeCloseTo(textAt(wide, "1 h").x, 1);
  });

  test("draws no budget line if the error budget is zero", () => {
    const chart = drawYearlyDowntimeChart({ ...LABELS, variants: [{ label: "", downtimes }], budget: 0 });
    expect(find(read(chart).wide, "line", { stroke: "var(--ink)" })).toHaveLength(0);
  });

  test.each([
    [1, 300, "no downtime in all but 1 of 300 years"],
    [11, 1_000_000, "no downtime in 99.9989 % of years"],
    [999_989, 1_000_000, "no downtime in 0.0011 % of years"],
    [40, 300, "no downtime in 87 % of years"],
  ])("describes %d of %d years with downtime as: %s", (down, years, text) => {
    const downtimes = Float64Array.from({ length: years }, (_, i) => (i < down ? 60 : 0));
    textAt(read(drawYearlyDowntimeChart({ ...LABELS, variants: [{ label: "", downtimes }] })).wide, text);
  });

  test("keeps a variant without downtime at zero beside one with downtime", () => {
    const variants = [
      { label: "good", downtimes: [0, 0, 0] },
      { label: "bad", downtimes: [0, 50, 0] },
      { label: "not simulated for a year", downtimes: [] },
    ];
    const { wide } = read(drawYearlyDowntimeChart({ ...LABELS, variants }));
    const { y } = scales(wide, ["30 s", 30], ["1 min", 60], ["30 %", 0.3]);
    const [good] = lines(wide);
    expect(good.every((corner) => Math.abs(corner.y - y(0)) < 0.2)).toBe(true);
    expect(lines(wide)).toHaveLength(2);
  });

  test("is not drawn if there are no years, or none with downtime", () => {
    for (const variants of [[], [{ label: "", downtimes: [] }], [{ label: "", downtimes: [0, 0] }]]) {
      expect(drawYearlyDowntimeChart({ ...LABELS, variants, budget: 3600 })).toBeUndefined();
    }
  });
});
