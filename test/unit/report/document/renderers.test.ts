import * as fc from "fast-check";
import { parseHTML } from "linkedom";
import { describe, expect, test } from "vitest";
import {
  code,
  figure,
  groupedTable,
  list,
  numericColumn,
  section,
  table,
  text,
  warningToneLine,
} from "../../../../src/report/document/document.ts";
import { renderHtml } from "../../../../src/report/document/html.tsx";
import { renderMarkdown } from "../../../../src/report/document/markdown.ts";
import { renderBlocksForTerminal, renderTerminal } from "../../../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../../../src/report/terminal/standard.ts";
import { ciTest } from "../../../support/cases.ts";

const styleFor = (width: number) => ({ colors: NO_COLORS, width });
const widest = (output: string) => Math.max(...output.split("\n").map(({ length }) => length));

const SERVICES = table(
  "Downtime",
  ["api", "database"],
  [
    ["service", (name) => name],
    [numericColumn("mean", "downtime per year"), () => ({ estimate: "4.0 h", interval: "3.9 … 4.2" })],
    [numericColumn("p90", "downtime per year"), () => "10 h"],
    ["unused", () => undefined],
    [{ title: "remark", isOptional: true }, (name) => name === "api" && "public"],
  ],
);

const DOCUMENT = {
  title: "Site",
  blocks: [
    SERVICES,
    section(
      { id: "more", title: "More", fold: "screen" },
      text("Fine.", warningToneLine("Careful.")),
      list(["one"]),
    ),
    section({ id: "empty", title: "Empty" }, false, [undefined]),
    figure("Chart", () => "<svg></svg>", code("quorate run")),
  ],
};

describe("the terminal renderer", () => {
  test("prints every kind of block, and drops empty columns and sections", () => {
    expect(renderTerminal(DOCUMENT, styleFor(80))).toBe(`Site
          downtime per year
service   mean               p90   remark
api       4.0 h (3.9 … 4.2)  10 h  public
database  4.0 h (3.9 … 4.2)  10 h

More
  Fine.
  ! Careful.

  - one

  quorate run
`);
  });

  test("drops optional columns before it moves an interval below its estimate", () => {
    expect(renderBlocksForTerminal(SERVICES, styleFor(34))).toContain("api       4.0 h (3.9 … 4.2)  10 h\n");
    expect(renderBlocksForTerminal(SERVICES, styleFor(28))).toMatch(/api +4\.0 h +10 h\n +\(3\.9 … 4\.2\)\n/);
  });

  test("continues a wide table below itself and repeats the first column", () => {
    const columns = Array.from({ length: 12 }, (_, i) => [`c${i}`, () => `99.999999999${i} %`] as const);
    const output = renderBlocksForTerminal(
      table("Wide", ["api"], [["service", (name) => name], ...columns]),
      styleFor(80),
    );
    expect(output.match(/^api /gm)).toHaveLength(3);
    for (const [, cell] of columns) expect(output).toContain(cell());
  });

  ciTest("never exceeds the width and never loses a character of a cell", async () => {
    const word = fc.stringMatching(/^[0-9]{1,50}( [0-9]{1,12}){0,3}$/);
    const rows = fc.array(fc.tuple(word, word, word, word), { minLength: 1, maxLength: 3 });
    const digits = (input: string) => [...input.replace(/\D/g, "")].sort().join("");
    await fc.assert(
      fc.property(rows, fc.integer({ min: 30, max: 110 }), (items, width) => {
        const block = groupedTable(
          "Any",
          [{ title: "group", rows: items }],
          [
            ["name", () => "row"],
            [numericColumn("a long heading", "span"), ([a, b]) => ({ estimate: a, interval: b, bar: 0.5 })],
            [numericColumn("b", "span"), ([, , c]) => c],
            ["c", ([, , , d]) => d],
          ],
        );
        const output = renderBlocksForTerminal(block, styleFor(width));
        expect(widest(output)).toBeLessThanOrEqual(width);
        expect(digits(output)).toBe(digits(items.flat().join("")));
      }),
    );
  });
});

describe("the Markdown renderer", () => {
  test("prefixes each column heading with the heading that spans it", () => {
    expect(renderMarkdown(DOCUMENT)).toContain(
      "| service | downtime per year: mean | downtime per year: p90 | remark |\n| --- |",
    );
  });

  test("keeps text from creating markup, mentioning anyone or closing a fence", () => {
    const output = renderMarkdown({ title: "*a*", blocks: [text("<b>|@me\n# x"), code("```\n# y")] });
    expect(output).toBe("### \\*a\\*\n\n- \\<b\\>\\|@\u200bme \\# x\n\n````\n```\n# y\n````\n");
  });
});

describe("the HTML renderer", () => {
  test("links each section from the navigation, and folds it on request", () => {
    const { document } = parseHTML(renderHtml(DOCUMENT, "Report"));
    expect([...document.querySelectorAll("nav a")].map((link) => link.getAttribute("href"))).toEqual([
      "#more-content",
    ]);
    expect(document.querySelector("details:not([open]) #more-content")?.textContent).toContain("Careful.");
    expect(document.querySelector("h2#more")?.textContent).toBe("More");
    expect(document.querySelector("figure svg")).not.toBeNull();
  });

  test("shows markup in any string as text, and replaces control characters", () => {
    const nasty = `</title></style><script>alert("1")</script>'&amp;\u0000`;
    const cells = table(
      nasty,
      [nasty],
      [
        [nasty, String],
        [numericColumn(nasty, nasty), String],
        [nasty, String],
        [nasty, String],
      ],
    );
    const heading = { id: "a", title: nasty, label: nasty, summary: nasty, fold: "always" } as const;
    const blocks = section(heading, text(nasty), list([nasty]), code(nasty), cells);
    const page = renderHtml({ title: nasty, blocks }, nasty);
    const { document } = parseHTML(page);
    expect(page).not.toMatch(/<script|\0/);
    for (const selector of ["h1", "h2", "nav a", "main p", "main li", "code", "caption", "tbody th"])
      expect(document.querySelector(selector)?.textContent).toBe(nasty.replace("\u0000", "\uFFFD"));
  });
});
