/**
 * The colors of pages and charts as CSS custom properties, for light mode, dark mode and print.
 *
 * | variable | use | minimum contrast |
 * |---|---|---|
 * | --paper | page background, and the fill of hollow marks | |
 * | --ink | primary text and marks | |
 * | --quiet | secondary text and axes | 4.5:1 on paper and wash |
 * | --line | grid lines and borders, but never text | |
 * | --wash | background of code and table headings | |
 * | --accent | links, focus and the default color of data | 4.5:1 on paper and wash |
 * | --bar | fill of bars | 3:1 on paper |
 * | --good, --bad, --warn | verdicts: better or met, worse or missed, at risk | 4.5:1 |
 * | --series-1 to --series-6 | variants, in order | 3:1 on paper |
 *
 * The series are adapted from the palette of Okabe and Ito, "Color Universal Design" (2008). With each kind
 * of color blindness, they differ at least as much as its colors do. Color is never the only cue.
 */

/** The number of series colors. Further series reuse the colors with different dash patterns. */
export const SERIES_COLOR_COUNT = 6;

type Palette = Readonly<Record<string, string>>;

export const LIGHT_PALETTE: Palette = {
  paper: "#ffffff",
  ink: "#1c2329",
  quiet: "#55616d",
  line: "#dde2e7",
  wash: "#f4f6f8",
  accent: "#1f5fa8",
  bar: "#5f93c8",
  good: "#00704f",
  bad: "#c8102e",
  warn: "#8a5200",
  "series-1": "#0065ab",
  "series-2": "#b35900",
  "series-3": "#1c916e",
  "series-4": "#a64681",
  "series-5": "#3a2a78",
  "series-6": "#725c40",
};

export const DARK_PALETTE: Palette = {
  paper: "#14181c",
  ink: "#e8ecf0",
  quiet: "#a3afba",
  line: "#333c45",
  wash: "#1e242a",
  accent: "#7db8f0",
  bar: "#4a7fb5",
  good: "#35c79b",
  bad: "#ff7a8a",
  warn: "#f0b040",
  "series-1": "#4ba7de",
  "series-2": "#f0a050",
  "series-3": "#33d59e",
  "series-4": "#e19ac2",
  "series-5": "#f4f08a",
  "series-6": "#d8ecd4",
};

/** Pages up to this width, in pixels, show the narrow drawing of each chart. */
const NARROW_BELOW = 640;

function variables(colors: Palette): string {
  return Object.entries(colors)
    .map(([name, color]) => `--${name}:${color}`)
    .join(";");
}

/** The CSS that every page embeds. It contains no "<" or "&", and always prints in light colors. */
export const THEME_CSS = [
  `:root{color-scheme:light dark;${variables(LIGHT_PALETTE)}}`,
  `@media screen and (prefers-color-scheme:dark){:root{${variables(DARK_PALETTE)}}}`,
  "@media print{:root{color-scheme:light}.chart{break-inside:avoid}}",
  ".chart svg{display:block;max-width:100%;height:auto;font-variant-numeric:tabular-nums}",
  // A halo in the background color keeps text legible where it crosses a line.
  ".chart text{paint-order:stroke;stroke:var(--paper);stroke-width:4px;stroke-linejoin:round}",
  ".chart .narrow{display:none}",
  `@media (max-width:${NARROW_BELOW}px){.chart .wide{display:none}.chart .narrow{display:block}}`,
].join("\n");
