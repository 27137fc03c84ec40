/** A minimal box layout that yields SVG elements. Sizes are in pixels. */
import { escapeUnsafeCharacters } from "../../../text/visible.ts";

export interface SvgBlock {
  readonly width: number;
  readonly height: number;
  /**
   * Returns the SVG that draws this block at (`x`, `y`). If the block is a frame, it stretches to `width`,
   * which is at least the block's own width.
   */
  readonly draw: (x: number, y: number, width: number) => string;
}

/** Returns `text` with control characters made visible, and with `&`, `<` and `>` escaped for SVG. */
export function escapeSvgText(text: string): string {
  const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };
  return escapeUnsafeCharacters(text).replace(/[&<>]/g, (character) => entities[character]);
}

/** Returns a generous estimate of the width of `text` in pixels, since no font is available to measure. */
function textWidth(text: string, size: number): number {
  const emOf = (character: string) =>
    character >= "\u2e80" ? 1 : /[A-Zmw@%]/.test(character) ? 0.8 : /[ .,:;il-]/.test(character) ? 0.4 : 0.64;
  return Math.ceil(
    size * [...escapeUnsafeCharacters(text)].reduce((sum, character) => sum + emOf(character), 0),
  );
}

/**
 * Returns a block with one line of text. `style` holds CSS class names, and `size` is the font size in
 * pixels.
 */
export function textBlock(content: string, style = "", size = 12): SvgBlock {
  return {
    width: textWidth(content, style.includes("bold") ? 1.08 * size : size),
    height: Math.ceil(1.3 * size),
    draw: (x, y) =>
      `<text x="${x}" y="${y + size}" font-size="${size}"${style && ` class="${style}"`}>${escapeSvgText(content)}</text>`,
  };
}

export function spacerBlock(width: number, height: number): SvgBlock {
  return { width, height, draw: () => "" };
}

/** Draws a rectangle around `inner`, with a tooltip if `title` is not empty. */
export function framedBlock(inner: SvgBlock, style: string, padding: number, title = ""): SvgBlock {
  const height = inner.height + 2 * padding;
  return {
    width: inner.width + 2 * padding,
    height,
    draw: (x, y, width) =>
      `<g class="${style}">${title && `<title>${escapeSvgText(title)}</title>`}` +
      `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="3"/>` +
      `${inner.draw(x + padding, y + padding, width - 2 * padding)}</g>\n`,
  };
}

/** Stacks blocks vertically and gives them all the same width. */
export function columnOfBlocks(items: readonly SvgBlock[], gap: number): SvgBlock {
  const blocks = items.filter(({ height }) => height > 0);
  return {
    width: largest(blocks, "width"),
    height: total(blocks, "height", gap),
    draw: (x, y, width) => {
      let next = y;
      return blocks.reduce((svg, block) => {
        const top = next;
        next += block.height + gap;
        return svg + block.draw(x, top, width);
      }, "");
    },
  };
}

/** Places blocks side by side. With `stretches`, they share any spare width. */
export function rowOfBlocks(blocks: readonly SvgBlock[], gap: number, stretches = false): SvgBlock {
  const naturalWidth = total(blocks, "width", gap);
  return {
    width: naturalWidth,
    height: largest(blocks, "height"),
    draw: (x, y, width) => {
      const spare = stretches ? Math.floor((width - naturalWidth) / blocks.length) : 0;
      let next = x;
      return blocks.reduce((svg, block) => {
        const left = next;
        next += block.width + spare + gap;
        return svg + block.draw(left, y, block.width + spare);
      }, "");
    },
  };
}

/** Wraps blocks into rows of at most `limit` pixels. A wider block gets a row to itself. */
export function wrapBlocksIntoRows(
  blocks: readonly SvgBlock[],
  limit: number,
  gap: number,
  stretches = false,
): SvgBlock {
  const rows: SvgBlock[][] = [];
  let used = Number.POSITIVE_INFINITY;
  for (const block of blocks) {
    used += gap + block.width;
    if (used > limit) {
      rows.push([]);
      used = block.width;
    }
    rows[rows.length - 1].push(block);
  }
  return columnOfBlocks(
    rows.map((line) => rowOfBlocks(line, gap, stretches)),
    gap,
  );
}

/** Gives all blocks the width of the widest, so that they line up when wrapped into rows. */
export function withEqualWidths(blocks: readonly SvgBlock[]): SvgBlock[] {
  const width = largest(blocks, "width");
  return blocks.map((block) => ({ ...block, width }));
}

function largest(blocks: readonly SvgBlock[], side: "width" | "height"): number {
  return blocks.reduce((most, block) => Math.max(most, block[side]), 0);
}

function total(blocks: readonly SvgBlock[], side: "width" | "height", gap: number): number {
  return blocks.reduce((sum, block, i) => sum + block[side] + (i > 0 ? gap : 0), 0);
}
