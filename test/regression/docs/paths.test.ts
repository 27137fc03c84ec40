/** The repository paths that the manual mentions exist, and so do the pages that the code mentions. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { filesIn, PAGES } from "./markdown.ts";

const ROOTS = [".ci", "bench", "docs", "examples", "fuzz", "scenarios", "scripts", "src", "test", "workers"];

/** Pages of other repositories that the code cites as sources. */
const FOREIGN_PAGES = ["docs/resources/compute_cluster.md"];

const ENTRIES: readonly string[] = ROOTS.flatMap((root) => [
  root,
  ...readdirSync(root, { recursive: true, encoding: "utf8" }).map((name) => `${root}/${name}`),
]);

/** A path that starts at a root folder, and is not the end of a URL or of a longer path. */
const PATH = new RegExp(
  String.raw`(?<![\w/.-])(?:\./)?((?:${ROOTS.join("|").replace(".", "\\.")})/(?:[\w./*-]|\{[\w.,-]+\})*)`,
  "g",
);

function pathsIn(text: string): string[] {
  return [...new Set([...text.matchAll(PATH)].map(([, path]) => path.replace(/[./]+$/, "")))];
}

/**
 * Returns whether `path` exists in the repository. `NAME`, `*` and `**` must match at least one entry, and
 * every alternative in `{a,b}` must exist.
 */
function exists(path: string): boolean {
  const [braces, alternatives] = /\{(.*?)\}/.exec(path) ?? [];
  if (braces !== undefined)
    return alternatives.split(",").every((name) => exists(path.replace(braces, name)));
  const source = path
    .replaceAll(".", "\\.")
    .replace(/\*\*\/?|\*|NAME/g, (wildcard) => (wildcard.startsWith("**") ? ".*" : "[^/]*"));
  const pattern = new RegExp(`^${source}$`);
  return ENTRIES.some((entry) => pattern.test(entry));
}

function missingPaths(text: string): string[] {
  // Link targets are relative to their page, and links.test.ts checks them.
  return pathsIn(text.replace(/\]\([^)]*\)/g, "]")).filter((path) => !exists(path));
}

function missingPages(text: string): string[] {
  return pathsIn(text).filter(
    (path) => /^docs\/.*\.md$/.test(path) && !FOREIGN_PAGES.includes(path) && !exists(path),
  );
}

test.each(PAGES)("the paths in $path exist", ({ text }) => {
  expect(missingPaths(text)).toEqual([]);
});

test.each(["src", "workers", "bench", "fuzz", "scenarios", "examples"])(
  "the pages that %s/ mentions exist",
  (folder) => {
    const files = filesIn(folder, /\.(tsx?|mjs|c|css|json|yaml|ipynb|md)$/);
    expect(files).not.toEqual([]);
    const missing = files.flatMap(({ path, text }) => missingPages(text).map((page) => `${path}: ${page}`));
    expect(missing).toEqual([]);
  },
);

test("files, folders, placeholders and globs that match are accepted", () => {
  const text =
    "See src/index.ts. `src/kernel/`, `src/catalog/platforms/NAME.ts`, scenarios/*.yaml, docs/**/*.md, `.ci/run` " +
    "and `src/{api,cli}/`, but not https://example.com/docs/gone.md or dist/src/gone.js.";
  expect(pathsIn(text)).toHaveLength(7);
  expect(missingPaths(text)).toEqual([]);
});

test.each(["src/gone.ts", "src/gone/NAME.ts", "scenarios/gone-*.yaml", "src/{api,gone}", ".ci/gone"])(
  "the missing path %s is reported",
  (path) => {
    expect(missingPaths(`Read \`${path}\`.`)).toEqual([path]);
  },
);

test("a missing page in a comment is reported", () => {
  expect(missingPages("/** See docs/tutorial.md and docs/model.md. */")).toEqual(["docs/model.md"]);
});
