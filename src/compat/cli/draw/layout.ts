/** A minimal box layout that yields SVG elements. Sizes are in pixels. */
import { visible } from "../../../text/visible.ts";

export interface Block {
  readonly width: number;
  readonly height: number;
  /** The elements at a position. `width` is at least the block's own; a frame stretches to it. */
  readonly draw: (x: number, y: number, width: number) => string;
}

export function escaped(text: string): string {
  const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" };
  return visible(text).replace(/[&<>]/g, (character) => entities[character]);
}

/** No font is at hand to measure, so this is a generous estimate. */
function textWidth(text: string, size: number): number {
  const emOf = (character: string) =>
    character >= "\u2e80" ? 1 : /[A-Zmw@%]/.test(character) ? 0.8 : /[ .,:;il-]/.test(character) ? 0.4 : 0.64;
  return Math.ceil(size * [...visible(text)].reduce((sum, character) => sum + emOf(character), 0));
}

export function text(content: string, style = "", size = 12): Block {
  return {
    width: textWidth(content, style.includes("bold") ? 1.08 * size : size),
    height: Math.ceil(1.3 * size),
    draw: (x, y) =>
      `<text x="${x}" y="${y + size}" font-size="${size}"${style && ` class="${style}"`}>${escaped(content)}</text>`,
  };
}

export function space(width: number, height: number): Block {
  return { width, height, draw: () => "" };
}

/** A rectangle around a block, with a tooltip if there is a title. */
export function frame(inner: Block, style: string, padding: number, title = ""): Block {
  const height = inner.height + 2 * padding;
  return {
    width: inner.width + 2 * padding,
    height,
    draw: (x, y, width) =>
      `<g class="${style}">${title && `<title>${escaped(title)}</title>`}` +
      `<rect x="${x}" y="${y}" width="${width}" height="${height}" rx="3"/>` +
      `${inner.draw(x + padding, y + padding, width - 2 * padding)}</g>\n`,
  };
}

/** One below the other, all as wide as the widest. */
export function column(all: readonly Block[], gap: number): Block {
  const blocks = all.filter(({ height }) => height > 0);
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

/** Side by side. With `stretches` the blocks share any spare width. */
export function row(blocks: readonly Block[], gap: number, stretches = false): Block {
  const own = total(blocks, "width", gap);
  return {
    width: own,
    height: largest(blocks, "height"),
    draw: (x, y, width) => {
      const spare = stretches ? Math.floor((width - own) / blocks.length) : 0;
      let next = x;
      return blocks.reduce((svg, block) => {
        const left = next;
        next += block.width + spare + gap;
        return svg + block.draw(left, y, block.width + spare);
      }, "");
    },
  };
}

/** In rows no wider than `limit`, except where a single block is. */
export function flow(blocks: readonly Block[], limit: number, gap: number, stretches = false): Block {
  const rows: Block[][] = [];
  let used = Number.POSITIVE_INFINITY;
  for (const block of blocks) {
    used += gap + block.width;
    if (used > limit) {
      rows.push([]);
      used = block.width;
    }
    rows[rows.length - 1].push(block);
  }
  return column(
    rows.map((each) => row(each, gap, stretches)),
    gap,
  );
}

/** Gives all blocks the width of the widest, so that they line up in a flow. */
export function aligned(blocks: readonly Block[]): Block[] {
  const width = largest(blocks, "width");
  return blocks.map((block) => ({ ...block, width }));
}

function largest(blocks: readonly Block[], side: "width" | "height"): number {
  return blocks.reduce((most, block) => Math.max(most, block[side]), 0);
}

function total(blocks: readonly Block[], side: "width" | "height", gap: number): number {
  return blocks.reduce((sum, block, i) => sum + block[side] + (i > 0 ? gap : 0), 0);
}
