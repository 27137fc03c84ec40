/**
 * Detects color support and line width for each output stream separately, because one stream may be a
 * terminal and the other a pipe.
 */

import type { WriteStream } from "node:tty";
import { styleText } from "node:util";
import {
  type Colors,
  colorsWith,
  NO_COLORS,
  STANDARD_TERMINAL,
  type Style,
  type TerminalAppearance,
} from "./standard.ts";
import { markEscapeCodesTrusted } from "./trusted-codes.ts";

/** The maximum line width in characters, because longer lines are hard to read. */
const WIDTH_MAX = 110;

type Stream = Pick<WriteStream, "isTTY" | "columns">;

/** Returns color functions, which are active on a capable terminal. Honors NO_COLOR and FORCE_COLOR. */
export function colorsOf(stream: Stream): Colors {
  const { NO_COLOR, FORCE_COLOR, TERM } = process.env;
  const isForced = Boolean(FORCE_COLOR) && FORCE_COLOR !== "0";
  const hasColors = !NO_COLOR && (isForced || (stream.isTTY === true && TERM !== "dumb"));
  return hasColors ? colorsWith(withTrustedStyle) : NO_COLORS;
}

/** Styles `text` with escape codes that are marked as trusted, so that they are not sanitized. */
function withTrustedStyle(style: Style, text: string): string {
  const [open, close] = markEscapeCodesTrusted(styleText(style, " ", { validateStream: false })).split(" ");
  // A nested color's closing code also ends the outer color, so reopen the outer color after it.
  return `${open}${text.replaceAll(close, close + open)}${close}`;
}

export function terminalWidthOf(stream: Stream): number {
  return Math.min(stream.columns || STANDARD_TERMINAL.width, WIDTH_MAX);
}

/** The escape sequence that erases the current line of a terminal. */
export const CLEAR_LINE = markEscapeCodesTrusted("\r\u001b[2K");

export function terminalAppearanceOf(stream: Stream): TerminalAppearance {
  return { colors: colorsOf(stream), width: terminalWidthOf(stream) };
}

/** Returns whether `stream` is a terminal on which a line can be erased and redrawn. */
export function canRepaint(stream: Stream): boolean {
  return stream.isTTY === true && process.env.TERM !== "dumb";
}

/** Erases everything after the cursor. */
export const CLEAR_BELOW = markEscapeCodesTrusted("\u001b[0J");

/** Returns the escape sequence that moves the cursor up `count` lines, to the start of the line. */
export function cursorUp(count: number): string {
  return markEscapeCodesTrusted(`\r\u001b[${count}A`);
}
