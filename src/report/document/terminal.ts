/** Renders a document as text that fits the width of a terminal. */

import { wrapText } from "../../text/wrap.ts";
import type { TerminalAppearance } from "../terminal/standard.ts";
import {
  type Block,
  type Blocks,
  type Document,
  flattenBlocks,
  type TextLine,
  withNoBreakSpaces,
} from "./document.ts";
import { colorizerFor, terminalTableLines } from "./terminal-table.ts";

/** The indentation of a section's content and of a line's continuation. */
const INDENT = "  ";

export function renderTerminal({ title, blocks }: Document, style: TerminalAppearance): string {
  return finished([...titleLines(title, style), ...blockLines(blocks, style)]);
}

/** Renders untitled content as terminal text, or "" if there is no content. */
export function renderBlocksForTerminal(blocks: Blocks, style: TerminalAppearance): string {
  return finished(blockLines(blocks, style));
}

function finished(lines: readonly string[]): string {
  return lines.map((line) => `${line.replaceAll("\u00a0", " ")}\n`).join("");
}

/** Renders blocks as lines of text, with an empty line between blocks. */
function blockLines(blocks: Blocks, style: TerminalAppearance): string[] {
  return flattenBlocks(blocks)
    .map((block) => ({ lines: linesOf(block, style), isNote: block.kind === "text" && block.isNote }))
    .filter(({ lines }) => lines.length > 0)
    .flatMap(({ lines, isNote }, i) => (i === 0 || isNote ? lines : ["", ...lines]));
}

function linesOf(block: Block, style: TerminalAppearance): string[] {
  switch (block.kind) {
    case "section": {
      if (block.isPageOnly) return [];
      const content = blockLines(block.blocks, { ...style, width: style.width - INDENT.length });
      const summary =
        block.summary === undefined || block.fold ? [] : statementLines({ text: block.summary }, style);
      return content.length === 0
        ? []
        : [...titleLines(block.title, style), ...summary, ...indented(content)];
    }
    case "text":
      return block.lines.flatMap((line) => statementLines(line, style));
    case "list":
      return block.items.flatMap((item) => marked("-", item, style));
    case "table":
      return [
        ...(block.hasTitle ? wrapText(block.caption, style.width) : []),
        ...terminalTableLines(block, style),
      ];
    case "figure":
      return blockLines(block.data, style);
    default:
      return indented(block.text.split("\n"));
  }
}

function titleLines(title: string, { colors, width }: TerminalAppearance): string[] {
  return wrapText(withNoBreakSpaces(title), width).map(colors.bold);
}

function statementLines({ text, tone }: TextLine, style: TerminalAppearance): string[] {
  const paint = colorizerFor(tone, style.colors);
  if (tone === "bad" || tone === "warn") return marked(paint("!"), text, style);
  if (text.length <= style.width) return [paint(text)];
  const [first, ...rest] = wrapText(withNoBreakSpaces(text), style.width - INDENT.length).map(paint);
  return [first, ...indented(rest)];
}

function marked(mark: string, text: string, { width }: TerminalAppearance): string[] {
  const [first, ...rest] = wrapText(withNoBreakSpaces(text), width - INDENT.length);
  return [`${mark} ${first}`, ...indented(rest)];
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === "" ? "" : `${INDENT}${line}`));
}
