/** Fits the topology of a model, as `validate` prints it, on one screen. */
import { sampledPlacements } from "../../../engine/failure-tests/sampled-placements.ts";
import type { Model } from "../../../model/model.ts";
import { formatCount } from "../../../text/format/format.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { wrapText } from "../../../text/wrap.ts";
import { LocationTree, type TreeEntry } from "./locations.ts";
import { diskLines, memberLines } from "./placement.ts";

/** The most lines of the whole tree below its heading, of its parts, and of one entry. */
const LINES_MAX = { all: 23, disks: 4, members: 7, entry: 3 };
/** The columns that remain of 80 after the indentation of a continued line, and an ellipsis. */
const WIDTH = 70;
const DEPTH_MAX = 8;

export function topologyTreeLines(model: Model): string[] {
  const [hostOf] = sampledPlacements(model, 1);
  const placement = [
    ...abridged(diskLines(model, hostOf), LINES_MAX.disks),
    ...abridged(memberLines(model, hostOf), LINES_MAX.members),
  ];
  const entries = new LocationTree(model).entries();
  const room = LINES_MAX.all - placement.length;
  for (let siblings = room; siblings > 0; siblings--) {
    const lines = linesOf(entries, siblings, 0);
    if (lines.length <= room) return [...lines, ...placement];
  }
  return [...linesOf(entries, 1, 0).slice(0, room - 1), "…", ...placement];
}

/** Returns the lines of `entries`, and only names those beyond the first `siblings` in each location. */
function linesOf(entries: readonly TreeEntry[], siblings: number, depth: number): string[] {
  const hidden = new Set(entries.filter(({ names }) => names.length > 0).slice(siblings));
  const others = formatAbridgedNameList(
    [...hidden].flatMap(({ names }) => names),
    2,
  );
  return [
    ...entries
      .filter((entry) => !hidden.has(entry))
      .flatMap(({ text, children }) => [...wrapped(text, depth), ...linesOf(children, siblings, depth + 1)]),
    ...(others === "" ? [] : wrapped(`Not shown: ${others}`, depth)),
  ];
}

function abridged(texts: readonly string[], most: number): string[] {
  const entries = texts.slice(0, most + 1).map((text) => wrapped(text, 0));
  if (entries.flat().length <= most) return entries.flat();
  while (entries.flat().length >= most) entries.pop();
  return [...entries.flat(), `Not shown: ${formatCount(texts.length - entries.length)} more`];
}

function wrapped(text: string, depth: number): string[] {
  const indent = "  ".repeat(Math.min(depth, DEPTH_MAX));
  const lines = wrapText(text, WIDTH - indent.length).map(
    (line, i) => `${indent}${i > 0 ? "    " : ""}${line.trim()}`,
  );
  const shown = lines.slice(0, LINES_MAX.entry);
  return lines.length > shown.length ? shown.with(-1, `${shown.at(-1)} …`) : shown;
}
