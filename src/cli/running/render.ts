import type { Document } from "../../report/document/document.ts";
import { renderMarkdown } from "../../report/document/markdown.ts";
import { renderTerminal } from "../../report/document/terminal.ts";
import { terminalAppearanceOf } from "../../report/terminal/appearance.ts";

/** Renders a document for standard output: as Markdown with `--markdown`, and otherwise for the terminal. */
export function renderForStdout(
  document: Document,
  { markdown }: { readonly markdown?: boolean } = {},
): string {
  return markdown ? renderMarkdown(document) : renderTerminal(document, terminalAppearanceOf(process.stdout));
}
