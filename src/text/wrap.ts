/** Wraps `text` into lines of at most `width` characters, breaking at spaces where possible. */
export function wrapText(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.split(" ")) {
    if (line !== "" && line.length + 1 + word.length > width) {
      lines.push(line);
      line = "";
    }
    line = line === "" ? word : `${line} ${word}`;
    while (line.length > width) {
      const at = breakOf(line, width);
      lines.push(line.slice(0, at));
      line = line.slice(at);
    }
  }
  return [...lines, line];
}

/** Returns where to break an overlong word: after the last hyphen that fits, or else at `width`. */
function breakOf(word: string, width: number): number {
  const hyphen = word.lastIndexOf("-", width - 1);
  return hyphen > 0 ? hyphen + 1 : width;
}
