/** Every relative link in the manual resolves, and every page can be reached from the README. */
import { existsSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";
import { anchorsIn, linksIn, PAGES, type Page } from "./markdown.ts";

interface Link {
  readonly written: string;
  /** The path of the target from the root of the repository. */
  readonly file: string;
  readonly anchor: string | undefined;
}

function relativeLinks({ path, text }: Page): Link[] {
  return linksIn(text)
    .filter((written) => !/^[a-z]+:/.test(written))
    .map((written) => {
      const [file, anchor] = written.split("#").map(decodeURIComponent);
      return { written, file: file === "" ? path : posix.join(posix.dirname(path), file), anchor };
    });
}

function brokenLinks(page: Page): string[] {
  const resolves = ({ file, anchor }: Link): boolean => {
    if (file.startsWith("..") || !existsSync(file)) return false;
    if (anchor === undefined || !file.endsWith(".md")) return true;
    return anchorsIn(file === page.path ? page.text : readFileSync(file, "utf8")).includes(anchor);
  };
  return relativeLinks(page).flatMap((link) => (resolves(link) ? [] : link.written));
}

function unreachablePages(pages: readonly Page[]): string[] {
  const reached = new Set(["README.md"]);
  // The iteration also visits the paths that it adds.
  for (const path of reached) {
    const page = pages.find((candidate) => candidate.path === path);
    if (page !== undefined) for (const { file } of relativeLinks(page)) reached.add(file);
  }
  return pages.map(({ path }) => path).filter((path) => !reached.has(path));
}

test.each(PAGES)("the links in $path resolve", (page) => {
  expect(brokenLinks(page)).toEqual([]);
});

test("the installed package has the target of every link", () => {
  const { files } = JSON.parse(readFileSync("package.json", "utf8"));
  const packed = [...files, "README.md", "LICENSE", "package.json"];
  const isPacked = (file) => packed.some((entry) => file === entry || file.startsWith(`${entry}/`));
  expect(PAGES.flatMap(relativeLinks).filter(({ file }) => !isPacked(file))).toEqual([]);
});

test("every page can be reached from the README", () => {
  expect(PAGES.map(({ path }) => path)).toContain("docs/reference/scenario.md");
  expect(unreachablePages(PAGES)).toEqual([]);
});

test("a missing file, image or anchor is reported, but not a link in code or to another site", () => {
  const text = [
    "# Top",
    "[a](#top) [b](../README.md#quorate) [c](https://example.com/gone.md) `[d](gone.md)`",
    "```\n[e](gone.md)\n```",
    "[`f`](gone.md) ![g](images/gone.png) [h](#gone) [i](../README.md#gone) [j](../..)",
    '[k]: defined.md\n<img src="embedded.png">',
  ].join("\n\n");
  expect(brokenLinks({ path: "docs/glossary.md", text })).toEqual([
    "gone.md",
    "images/gone.png",
    "#gone",
    "../README.md#gone",
    "../..",
    "defined.md",
    "embedded.png",
  ]);
});

test("pages that only link to each other are unreachable", () => {
  const pages = [
    { path: "README.md", text: "[a](docs/a.md)" },
    { path: "docs/a.md", text: "[b](b.md#top)" },
    { path: "docs/b.md", text: "" },
    { path: "docs/c.md", text: "[d](d.md)" },
    { path: "docs/d.md", text: "[c](c.md)" },
  ];
  expect(unreachablePages(pages)).toEqual(["docs/c.md", "docs/d.md"]);
});

test("anchors follow GitHub's rules", () => {
  const text = [
    "# The 95 % CI",
    "## `cut_sets.arrow`, N-1 and [Größe](a.md)",
    "## Added",
    "```sh\n# a comment\n```",
    "### Added",
  ].join("\n");
  expect(anchorsIn(text)).toEqual(["the-95--ci", "cut_setsarrow-n-1-and-größe", "added", "added-1"]);
});
