/** Chooses the most detailed form of some content that fits a standard terminal. */
import { type Blocks, flattenBlocks } from "../document/document.ts";
import { fitsWithoutWrapping } from "../document/terminal-table.ts";
import { STANDARD_TERMINAL } from "../terminal/appearance.ts";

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
