/** The answer as pull requests show it: GitHub's and GitLab's Markdown. */
import { inBrackets } from "../format/rough.ts";
import type { Brief, Cell, Table } from "./brief/brief.ts";

const SIGNS = { good: "✅ ", bad: "❌ ", warn: "⚠️ " };

export function briefMarkdown(title: string, brief: Brief): string {
  const blocks = brief.map((block) =>
    "rows" in block ? tableLines(block) : block.sentences.map(({ text, tone }) => `- ${signed(text, tone)}`),
  );
  return `### ${escaped(title)}\n\n${blocks.map((lines) => `${lines.join("\n")}\n`).join("\n")}`;
}

function tableLines({ heads, rows }: Table): string[] {
  const cells = rows.map((row) => row.map((cell) => signed(inBrackets(cell), cell.tone)));
  return [heads.map(escaped), heads.map(() => "---"), ...cells].map((row) => `| ${row.join(" | ")} |`);
}

function signed(text: string, tone: Cell["tone"]): string {
  return `${tone === undefined ? "" : SIGNS[tone]}${escaped(text)}`;
}

/** Names come from whoever opened the pull request: they make no markup, and mention nobody. */
function escaped(text: string): string {
  return text.replace(/[\\`*_[\]<>|~&#$]/g, "\\$&").replaceAll("@", "@\u200b");
}
