/** What a stream can show. Decided for each stream on its own: one may be a terminal and the other a pipe. */
import type { WriteStream } from "node:tty";
import pc from "picocolors";
import { own } from "./own-codes.ts";

export type Colors = ReturnType<typeof pc.createColors>;

/** How a text for a person is to look. */
export interface Appearance {
  readonly colors: Colors;
  readonly width: number;
}

/** Text that no terminal width is known for is set this wide. */
const WIDTH_UNKNOWN = 80;
/** Wider lines are hard to read. */
const WIDTH_MAX = 110;

type Stream = Pick<WriteStream, "isTTY" | "columns">;

/** Colours when the stream is a terminal that has them; NO_COLOR turns them off, FORCE_COLOR on. */
export function colorsOf(stream: Stream): Colors {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env;
  const isForced = Boolean(FORCE_COLOR) && FORCE_COLOR !== "0";
  const hasColors = !NO_COLOR && (isForced || (stream.isTTY === true && TERM !== "dumb"));
  return hasColors ? ownColors() : pc.createColors(false);
}

/** Colours that get to the terminal (own-codes.ts). */
function ownColors(): Colors {
  const { isColorSupported, ...paints } = pc.createColors(true);
  const marked = Object.entries(paints).map(([name, paint]) => {
    const [open, close] = own(paint(" ")).split(" ");
    // What ends a colour inside ends this one too, which then begins again.
    return [name, (text: unknown) => `${open}${String(text).replaceAll(close, close + open)}${close}`];
  });
  return { isColorSupported, ...Object.fromEntries(marked) };
}

/** Columns to write in. */
export function widthOf(stream: Stream): number {
  return Math.min(stream.columns || WIDTH_UNKNOWN, WIDTH_MAX);
}

/** Takes the line at the cursor away, where it can be painted over. */
export const CLEAR_LINE = own("\r\u001b[2K");

export function appearanceOf(stream: Stream): Appearance {
  return { colors: colorsOf(stream), width: widthOf(stream) };
}

/** Whether a line can be painted over. */
export function canRepaint(stream: Stream): boolean {
  return stream.isTTY === true && process.env.TERM !== "dumb";
}
