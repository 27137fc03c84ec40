/** Renders a document as the Markdown of GitHub and GitLab. */
import { joinEstimateAndInterval } from "../../text/format/rough.ts";
import {
  type Blocks,
  columnTitleWithGroup,
  type Document,
  flattenBlocks,
  type TableBlock,
  type Tone,
} from "./document.ts";

const SIGNS: Readonly<Record<Tone, string>> = { good: "✅ ", bad: "❌ ", warn: "⚠️ ", quiet: "" };

/** Renders a document as Markdown. The title is a level-3 heading, to suit a pull request comment. */
export function renderMarkdown({ title, blocks }: Document): string {
  return `${[heading(title, 3), ...paragraphs(blocks, 4)].join("\n\n")}\n`;
}

function paragraphs(blocks: Blocks, level: number): string[] {
  return flattenBlocks(blocks).flatMap((block): string | string[] => {
    switch (block.kind) {
      case "section":
        return [
          heading(block.title, level),
          ...(block.summary === undefined || block.fold ? [] : [escaped(block.summary)]),
          ...paragraphs(block.blocks, level + 1),
        ];
      case "text":
        return block.lines.map(({ text, tone }) => `- ${signed(text, tone)}`).join("\n");
      case "list":
        return block.items.map((item) => `- ${escaped(item)}`).join("\n");
      case "table":
        return [...(block.hasTitle ? [`**${escaped(block.caption)}**`] : []), tableText(block)];
      case "figure":
        return paragraphs(block.data, level);
      default:
        return fenced(block.text);
    }
  });
}

function heading(title: string, level: number): string {
  return `${"#".repeat(Math.min(level, 6))} ${escaped(title)}`;
}

function tableText({ columns, groups }: TableBlock): string {
  const rows = groups.flatMap(({ title, rows }) => [
    ...(title === "" ? [] : [columns.map((_, i) => (i === 0 ? `**${escaped(title)}**` : ""))]),
    ...rows.map((row) => row.map((cell) => signed(joinEstimateAndInterval(cell), cell.tone))),
  ]);
  return [columns.map((column) => escaped(columnTitleWithGroup(column))), columns.map(() => "---"), ...rows]
    .map((row) => `| ${row.join(" | ")} |`)
    .join("\n");
}

/** Wraps `text` in a code fence that is longer than any run of backticks inside it. */
function fenced(text: string): string {
  const longest = Math.max(2, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const fence = "`".repeat(longest + 1);
  return `${fence}\n${text}\n${fence}`;
}

function signed(text: string, tone: Tone | undefined): string {
  return `${tone === undefined ? "" : SIGNS[tone]}${escaped(text)}`;
}

/** Escapes Markdown and @-mentions, because names come from the untrusted author of a pull request. */
function escaped(text: string): string {
  return text
    .replace(/[\\`*_[\]<>|~&#$]/g, "\\$&")
    .replaceAll("@", "@\u200b")
    .replace(/[\r\n]+/g, " ");
}
