/** Test helpers that parse a chart's SVG to find the positions of its elements. */
import { allElements, parseXml, textOf, type XmlElement } from "./strict-xml.ts";

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Text extends Point {
  readonly text: string;
  readonly anchor: "start" | "middle" | "end";
  readonly size: number;
  readonly isBold: boolean;
  /** The full text, which is shown as a tooltip. */
  readonly full: string | undefined;
}

export interface Drawing {
  readonly svg: XmlElement;
  readonly width: number;
  readonly height: number;
  readonly texts: readonly Text[];
  readonly elements: readonly Drawn[];
}

/** An SVG element, with the attributes that it sets or inherits. */
export interface Drawn {
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
}

/** Parses a chart into its wide and narrow drawings. */
export function read(chart: string | undefined): { wide: Drawing; narrow: Drawing } {
  const root = parseXml(chart ?? "");
  const [wide, narrow] = root.children as XmlElement[];
  return { wide: readDrawing(wide), narrow: readDrawing(narrow) };
}

function readDrawing(svg: XmlElement): Drawing {
  const size = (name: string) => Number(svg.attributes.get(name));
  return {
    svg,
    width: size("width"),
    height: size("height"),
    texts: textsIn(svg),
    elements: inherited(svg, new Map()),
  };
}

function inherited(element: XmlElement, from: ReadonlyMap<string, string>): Drawn[] {
  const attributes = new Map([...from, ...element.attributes]);
  const children = element.children.filter((child): child is XmlElement => typeof child !== "string");
  return [{ name: element.name, attributes }, ...children.flatMap((child) => inherited(child, attributes))];
}

function textsIn(svg: XmlElement): Text[] {
  const texts = allElements(svg).filter(({ name }) => name === "text");
  return texts.map(({ attributes, children }) => {
    const title = children.find((child): child is XmlElement => typeof child !== "string");
    return {
      text: children.filter((child) => typeof child === "string").join(""),
      x: Number(attributes.get("x")),
      y: Number(attributes.get("y")),
      anchor: (attributes.get("text-anchor") ?? "start") as Text["anchor"],
      size: Number(attributes.get("font-size")),
      isBold: attributes.has("font-weight"),
      full: title && textOf(title),
    };
  });
}

/** Returns the numeric values of an element's attributes `names`. */
export function numbers(drawn: Drawn, ...names: string[]): number[] {
  return names.map((name) => Number(drawn.attributes.get(name)));
}

/** Returns the elements with the tag `name` that set or inherit all of `attributes`. */
export function find(drawing: Drawing, name: string, attributes: Record<string, string> = {}): Drawn[] {
  return drawing.elements.filter(
    (element) =>
      element.name === name &&
      Object.entries(attributes).every(([key, value]) => element.attributes.get(key) === value),
  );
}

export function textAt(drawing: Drawing, text: string): Text {
  const found = drawing.texts.find((label) => label.text === text);
  if (found === undefined)
    throw new Error(`no text ${text} among ${drawing.texts.map((label) => label.text)}`);
  return found;
}

/**
 * Returns a function from value to x coordinate, interpolated linearly between two axis labels. `a` and `b`
 * are each a label's text and its value.
 */
export function axisFrom(
  drawing: Drawing,
  a: [string, number],
  b: [string, number],
): (value: number) => number {
  const [xa, xb] = [textAt(drawing, a[0]).x, textAt(drawing, b[0]).x];
  return (value) => xa + ((value - a[1]) / (b[1] - a[1])) * (xb - xa);
}

/** Returns the vertices of a path that consists of straight segments. */
export function corners(path: Drawn): Point[] {
  const d = path.attributes.get("d") ?? "";
  return [...d.matchAll(/[ML](-?[\d.]+),(-?[\d.]+)/g)].map(([, x, y]) => ({ x: Number(x), y: Number(y) }));
}

export const HOSTILE = [
  `<script>alert("1")</script>`,
  `"><img src=x onerror=alert(1)>`,
  `"quoted" & 'quoted' &amp; &#0; ]]>`,
  "line\nbreak\tand\rreturn\u2028separator",
  "emoji 😀👩‍👩‍👧 and half \ud83d of one \udc00",
  "\u0000\u0001\u001f\u007f\u0085\ufffe\uffff",
  "日本語の名前 العربية עברית \u202eoverride",
  " ",
  "",
  "__proto__",
  "x".repeat(200),
];
