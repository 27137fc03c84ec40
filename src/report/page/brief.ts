/** The answer of the terminal, at the head of a page. */
import type { Brief, Cell, Sentence } from "../brief/brief.ts";
import { type Html, html } from "./html.ts";
import { estimate, table, unbroken } from "./pieces.ts";

export function briefHtml(brief: Brief): Html {
  const blocks = brief.map((block) => {
    if (!("rows" in block)) return block.sentences.map(sentence);
    const rows = block.rows.map((row) => row.map((one, i) => cell(one, block.heads[i])));
    return table(
      block.caption,
      block.heads.map((title) => ({ title })),
      rows,
      { isTitled: true },
    );
  });
  return html`<div class="brief">
${blocks}</div>
`;
}

/** On a narrow page a row is a card, and each cell shows its head; a screen reader has that from the table. */
function cell(one: Cell, head: string): Html | undefined {
  if (one.estimate === "") return undefined;
  return html`<span class="head" aria-hidden="true">${head}</span><span class="${one.tone}">${estimate(one)}</span>`;
}

function sentence({ text, tone }: Sentence): Html {
  return html`<p${tone && html` data-tone="${tone}"`}>${unbroken(text)}</p>
`;
}
