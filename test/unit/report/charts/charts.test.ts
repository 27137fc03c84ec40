/**
 * Checks what must hold for every chart: legible text, deterministic output, and names that never become
 * markup.
 */

import { describe, expect, test } from "vitest";
import {
  drawIntervalChart,
  drawOutageSurvivalCurves,
  drawShareBars,
  drawYearlyDowntimeChart,
} from "../../../../src/report/charts/index.ts";
import { DARK_PALETTE, LIGHT_PALETTE } from "../../../../src/report/charts/theme.ts";
import { textWidthUpperBound } from "../../../../src/report/svg/text.ts";
import { HOSTILE, read } from "./read-chart.ts";
import { allElements, parseXml, type XmlElement } from "./strict-xml.ts";

/** Draws every kind of chart, using `names` wherever a chart takes text. */
function drawAll(names: readonly string[], id: string): Record<string, string> {
  const [a, b = a, c = a] = names;
  const words = { title: a, description: b };
  const range = { estimate: 0.5, lower: 0.4, upper: 0.6 };
  const rows = names.map((name) => ({ ...range, label: name, group: name, value: name, detail: name }));
  const points = [
    { x: 5, share: 0.5, lower: 0.4, upper: 0.6 },
    { x: 50, share: 0, lower: 0, upper: 0.1 },
  ];
  const charts = {
    intervals: drawIntervalChart({
      ...words,
      id: `${id}-intervals`,
      rows: rows.map((row) => ({ ...row, reference: 0.7 })),
      scale: "duration",
      axis: c,
      reference: a,
    }),
    shares: drawShareBars({ ...words, id: `${id}-shares`, rows, axis: c }),
    survival: drawOutageSurvivalCurves({
      ...words,
      id: `${id}-survival`,
      axis: c,
      curves: names.map((name) => ({ label: name, detail: name, points })),
    }),
    years: drawYearlyDowntimeChart({
      ...words,
      id: `${id}-years`,
      budget: 60,
      variants: names.map((name) => ({ label: name, downtimes: [0, 5, 400] })),
    }),
  };
  return charts as Record<string, string>;
}

const plain = Object.entries(drawAll(["one", "two", "three"], "a"));
const hostile = Object.entries(drawAll(HOSTILE, "a"));

const ELEMENTS = ["div", "svg", "title", "desc", "g", "text", "line", "path", "rect", "circle"];
const ATTRIBUTES = new Set(
  [
    "class xmlns role viewBox width height id aria-labelledby aria-describedby",
    "x y dy x1 x2 y1 y2 cx cy r d",
    "fill fill-opacity stroke stroke-width stroke-dasharray font-size font-weight text-anchor",
  ].flatMap((names) => names.split(" ")),
);

describe.each(plain)("the %s chart", (_, chart) => {
  test("has a wide and a narrow image, each with a title and a description", () => {
    const root = parseXml(chart);
    const sizes = (root.children as XmlElement[]).map((svg) => {
      const [title, description] = svg.children as XmlElement[];
      expect(svg.attributes.get("role")).toBe("img");
      expect(title.name).toBe("title");
      expect(description.name).toBe("desc");
      expect(svg.attributes.get("aria-labelledby")).toBe(title.attributes.get("id"));
      expect(svg.attributes.get("aria-describedby")).toBe(description.attributes.get("id"));
      expect([title.children, description.children]).toEqual([["one"], ["two"]]);
      expect(svg.attributes.get("viewBox")).toBe(
        `0 0 ${svg.attributes.get("width")} ${svg.attributes.get("height")}`,
      );
      return svg.attributes.get("class");
    });
    expect(sizes).toEqual(["wide", "narrow"]);
    expect(read(chart).narrow.width).toBeLessThanOrEqual(328);
  });

  test("uses only the page's theme colors", () => {
    const known = new Set([
      "none",
      "currentColor",
      ...Object.keys(LIGHT_PALETTE).map((name) => `var(--${name})`),
    ]);
    const used = allElements(parseXml(chart)).flatMap(({ attributes }) =>
      ["fill", "stroke"].flatMap((name) => attributes.get(name) ?? []),
    );
    expect(used.filter((color) => !known.has(color))).toEqual([]);
  });

  test("has no text smaller than 12 px", () => {
    const sizes = allElements(parseXml(chart)).flatMap(({ attributes }) => attributes.get("font-size") ?? []);
    expect(Math.min(...sizes.map(Number))).toBeGreaterThanOrEqual(12);
  });
});

const LONG = ["a".repeat(60), "one more", "words that are many, ".repeat(6)];

describe.each([...plain, ...Object.entries(drawAll(LONG, "a"))])("the %s chart", (_, chart) => {
  test("keeps all text within the canvas, without overlaps", () => {
    for (const { texts, width: canvas } of Object.values(read(chart))) {
      const boxes = texts.map(({ text, x, y, anchor, size, isBold }) => {
        const width = textWidthUpperBound(text, { size, isBold });
        const left = x - { start: 0, middle: width / 2, end: width }[anchor];
        return { text, left, right: left + width, top: y - size / 2, bottom: y + size / 2 };
      });
      expect(boxes.filter(({ left, right }) => left < -0.1 || right > canvas + 0.1)).toEqual([]);
      const overlaps = boxes.flatMap((a, i) =>
        boxes
          .slice(i + 1)
          .filter((b) => a.left < b.right + 4 && b.left < a.right + 4 && a.top < b.bottom && b.top < a.bottom)
          .map((b) => [a.text, b.text]),
      );
      expect(overlaps).toEqual([]);
    }
  });
});

describe.each(hostile)("the %s chart with hostile names", (_, chart) => {
  test("has only the allowed elements and attributes", () => {
    const elements = allElements(parseXml(chart));
    expect(elements.map(({ name }) => name).filter((name) => !ELEMENTS.includes(name))).toEqual([]);
    const attributes = elements.flatMap((element) => [...element.attributes.keys()]);
    expect(attributes.filter((name) => !ATTRIBUTES.has(name))).toEqual([]);
  });

  test("contains no NaN, Infinity, undefined or null", () => {
    expect(chart).not.toMatch(/NaN|Infinity|undefined|null/);
  });
});

test("charts are byte-identical each time, whatever was drawn before", () => {
  expect(Object.entries(drawAll(HOSTILE, "a"))).toEqual(hostile);
  expect(Object.entries(drawAll(["one", "two", "three"], "a"))).toEqual(plain);
});

test("two sets of charts on one page have unique element ids that begin with their chart's id", () => {
  const page = [...plain, ...Object.entries(drawAll(["one"], "b"))].map(([, chart]) => chart).join("");
  const ids = [...page.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id);
  expect(ids).toHaveLength(2 * 4 * 2 * 2);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids.every((id) => /^[ab]-(intervals|shares|survival|years)-/.test(id))).toBe(true);
});

test("the light and dark themes define the same colors", () => {
  expect(Object.keys(DARK_PALETTE)).toEqual(Object.keys(LIGHT_PALETTE));
});

describe.each([
  ["light", LIGHT_PALETTE],
  ["dark", DARK_PALETTE],
])("in the %s theme", (_, colors) => {
  test.each(["ink", "quiet", "accent", "good", "bad", "warn"])(
    "%s has a contrast of at least 4.5 as text",
    (name) => {
      expect(contrast(colors[name], colors.paper)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(colors[name], colors.wash)).toBeGreaterThanOrEqual(4.5);
    },
  );

  test.each(["bar", ...[1, 2, 3, 4, 5, 6].map((n) => `series-${n}`)])(
    "%s has a contrast of at least 3 as a graphic",
    (name) => {
      expect(contrast(colors[name], colors.paper)).toBeGreaterThanOrEqual(3);
    },
  );
});

/** Returns the WCAG 2.2 contrast ratio of two colors written like #1c2329. */
function contrast(a: string, b: string): number {
  const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return (high + 0.05) / (low + 0.05);
}

function luminance(color: string): number {
  const [r, g, b] = [1, 3, 5].map((at) => {
    const c = Number.parseInt(color.slice(at, at + 2), 16) / 255;
    return c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}
