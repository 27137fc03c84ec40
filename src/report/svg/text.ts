/** Estimates text widths without a browser, using DejaVu Sans, which is wider than most system fonts. */

/** The widths of printable ASCII characters in thousandths of an em (DejaVu Sans 2.37, hmtx table). */
const REGULAR = [
  318, 401, 460, 838, 636, 950, 780, 275, 390, 390, 500, 838, 318, 361, 318, 337, 636, 636, 636, 636, 636,
  636, 636, 636, 636, 636, 337, 337, 838, 838, 838, 531, 1000, 684, 686, 698, 770, 632, 575, 775, 752, 295,
  295, 656, 557, 863, 748, 787, 603, 787, 695, 635, 611, 732, 684, 989, 685, 611, 685, 390, 337, 390, 838,
  500, 500, 613, 635, 550, 635, 615, 352, 635, 634, 278, 278, 579, 278, 974, 634, 612, 635, 635, 411, 521,
  392, 634, 592, 818, 592, 592, 525, 636, 337, 636, 838,
];

const BOLD = [
  348, 456, 521, 838, 696, 1002, 872, 306, 457, 457, 523, 838, 380, 415, 380, 365, 696, 696, 696, 696, 696,
  696, 696, 696, 696, 696, 400, 400, 838, 838, 838, 580, 1000, 774, 762, 734, 830, 683, 683, 821, 837, 372,
  372, 775, 637, 995, 837, 850, 733, 850, 770, 720, 682, 812, 774, 1103, 771, 724, 725, 457, 365, 457, 838,
  500, 500, 675, 716, 593, 716, 678, 435, 716, 712, 343, 343, 665, 343, 1042, 712, 687, 716, 716, 493, 595,
  478, 712, 652, 924, 645, 652, 582, 712, 365, 712, 838,
];

export interface Font {
  /** The font size in pixels. */
  readonly size: number;
  readonly isBold?: boolean;
}

/** Returns an upper bound on the width of one line of `text`, in pixels. */
export function textWidthUpperBound(text: string, { size, isBold = false }: Font): number {
  const ascii = isBold ? BOLD : REGULAR;
  let thousandths = 0;
  for (const character of text) thousandths += widthOfCharacter(character, ascii);
  return (thousandths * size) / 1000;
}

function widthOfCharacter(character: string, ascii: readonly number[]): number {
  const code = character.codePointAt(0) ?? 0;
  if (code >= 32 && code < 127) return ascii[code - 32];
  if (code < 0x1100) return 1000;
  return code < 0x10000 ? 1000 : 1400;
}

const ELLIPSIS = "…";

/**
 * Shortens `text` to fit `width` pixels. The ellipsis goes in the middle, because names often differ only at
 * the end.
 */
export function ellipsizeMiddle(text: string, width: number, font: Font): string {
  if (textWidthUpperBound(text, font) <= width) return text;
  const characters = [...text];
  for (let kept = characters.length - 1; kept > 0; kept--) {
    const tail = Math.floor(kept / 3);
    const short = `${characters.slice(0, kept - tail).join("")}${ELLIPSIS}${characters.slice(characters.length - tail).join("")}`;
    if (textWidthUpperBound(short, font) <= width) return short;
  }
  return ELLIPSIS;
}

/**
 * Wraps `text` at spaces into lines of at most `width` pixels. The first line is limited to `first` pixels
 * instead, and stays empty if the first word does not fit. A word that is wider than a line is broken between
 * characters.
 */
export function wrapToWidth(text: string, width: number, font: Font, first = width): string[] {
  const lines: string[] = [];
  let line = "";
  const limit = () => (lines.length === 0 ? first : width);
  for (const word of text.split(" ")) {
    const longer = line === "" ? word : `${line} ${word}`;
    if (textWidthUpperBound(longer, font) <= limit()) {
      line = longer;
      continue;
    }
    if (line !== "" || lines.length === 0) lines.push(line);
    line = word;
    while (textWidthUpperBound(line, font) > limit()) {
      const fits = charactersWithin(line, limit(), font);
      lines.push(line.slice(0, fits));
      line = line.slice(fits);
    }
  }
  return [...lines, line];
}

/**
 * Returns the UTF-16 length of the longest prefix of `text` that fits in `width` pixels. The prefix has at
 * least one character.
 */
function charactersWithin(text: string, width: number, font: Font): number {
  let fits = 0;
  for (const character of text) {
    if (fits > 0 && textWidthUpperBound(text.slice(0, fits) + character, font) > width) break;
    fits += character.length;
  }
  return fits;
}
