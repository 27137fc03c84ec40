/** Chooses the most detailed form of some content that fits a standard terminal. */
import { type Blocks, type Document, flattenBlocks } from "../document/document.ts";
import { renderTerminal } from "../document/terminal.ts";
import { fitsWithoutWrapping } from "../document/terminal-table.ts";
import { STANDARD_TERMINAL } from "../terminal/standard.ts";

/** Builds each of `choices` until one `fits`, and returns that one, or else the last. */
export function firstFitting<Choice, Built>(
  choices: readonly Choice[],
  build: (choice: Choice) => Built,
  fits: (built: Built) => boolean,
): Built {
  const [choice, ...others] = choices;
  const built = build(choice);
  return others.length === 0 || fits(built) ? built : firstFitting(others, build, fits);
}

export function hasNoWrappedCell(blocks: Blocks): boolean {
  return flattenBlocks(blocks).every(
    (block) => block.kind !== "table" || fitsWithoutWrapping(block, STANDARD_TERMINAL.width),
  );
}

/** Returns whether `screen` takes at most `lines` lines of a standard terminal. */
export function fitsInLines(screen: Document, lines: number): boolean {
  return renderTerminal(screen, STANDARD_TERMINAL).split("\n").length - 1 <= lines;
}
