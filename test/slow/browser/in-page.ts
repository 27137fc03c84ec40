/**
 * Expressions that tests evaluate inside the page. They are strings, because the tests are compiled without
 * the DOM types.
 */

import { readFileSync } from "node:fs";
import { createRequire } from "node:module";

export const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

/** A script that expands every `details` element. */
export const OPEN_ALL = `for (const details of document.querySelectorAll("details")) details.open = true`;

export const ALL_TEXT = "document.body.textContent";

/** An expression for the names of all inline event handler attributes in the page. */
export const HANDLERS = `[...document.querySelectorAll("*")].flatMap((element) =>
  [...element.attributes].map(({ name }) => name).filter((name) => name.startsWith("on")))`;

export interface ShownChart {
  readonly classes: readonly string[];
  readonly width: number;
  readonly height: number;
  /** The height of the chart's smallest text, in pixels. */
  readonly leastText: number;
}

/** An expression for a `ShownChart` of each chart, which describes only the chart's visible SVG drawings. */
export const CHARTS = `[...document.querySelectorAll(".chart")].map((chart) => {
  const shown = [...chart.querySelectorAll("svg")].filter((svg) => svg.getClientRects().length > 0);
  const { width, height } = shown[0]?.getBoundingClientRect() ?? { width: 0, height: 0 };
  const texts = shown.flatMap((svg) => [...svg.querySelectorAll("text")]);
  return {
    classes: shown.map((svg) => svg.getAttribute("class")),
    width,
    height,
    leastText: Math.min(...texts.map((text) => text.getBoundingClientRect().height)),
  };
})`;

/** An expression for the widths of the content and of the window, in pixels. */
export const WIDTHS = "[document.documentElement.scrollWidth, window.innerWidth]";

/** An expression for the page's background and text colors, as rgb(...) strings. */
export const PAGE_COLORS = `(({ backgroundColor, color }) => [backgroundColor, color])(getComputedStyle(document.body))`;

export interface Focus {
  readonly element: string;
  /**
   * The index of the focused element among all elements. If nothing has the focus, this is the index of the
   * body.
   */
  readonly index: number;
  readonly isOutlined: boolean;
}

export const FOCUS = `(() => {
  const element = document.activeElement;
  const { outlineStyle, outlineWidth } = getComputedStyle(element);
  return {
    element: element.localName,
    index: [...document.querySelectorAll("*")].indexOf(element),
    isOutlined: outlineStyle !== "none" && parseFloat(outlineWidth) >= 2,
  };
})()`;

/**
 * Returns an expression that lists the page's violations of the axe-core `rules`, or of all rules by default.
 * axe-core must already be loaded.
 */
export function axeViolations(rules?: readonly string[]): string {
  const options = { resultTypes: ["violations"], ...(rules !== undefined && { runOnly: rules }) };
  return `axe.run(${JSON.stringify(options)}).then(({ violations }) =>
    violations.map(({ id, help, nodes }) =>
      id + ": " + help + ": " + nodes.map(({ html }) => html.slice(0, 120)).join(" ")))`;
}
