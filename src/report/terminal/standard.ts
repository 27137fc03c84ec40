/** Defines the appearance of terminal output. The playground uses it too, so it imports nothing from Node. */

const STYLES = ["bold", "dim", "green", "red", "yellow"] as const;
export type Style = (typeof STYLES)[number];

export type Colors = Readonly<Record<Style, (text: string) => string>>;

export function colorsWith(paint: (style: Style, text: string) => string): Colors {
  return Object.fromEntries(STYLES.map((style) => [style, (text: string) => paint(style, text)])) as Colors;
}

export const NO_COLORS = colorsWith((_, text) => text);

/** The colors and the line width, in characters, with which to render terminal output. */
export interface TerminalAppearance {
  readonly colors: Colors;
  readonly width: number;
}

/** A summary is fitted to this terminal, so that its content is the same on every other. */
export const STANDARD_TERMINAL: TerminalAppearance = { colors: NO_COLORS, width: 80 };
