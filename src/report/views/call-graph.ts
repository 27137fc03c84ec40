/** Prints the calls that an import has inferred, as a tree below each entry point. */
import type { WrittenService } from "../../import/write/pod-services.ts";
import { escapeAndTruncate } from "../../text/visible.ts";
import { code, type Section, section, text } from "../document/document.ts";

const LINES_MAX = 40;
const WIDTH = 76;

export function callGraphSection(graph: readonly WrittenService[]): Section | undefined {
  const callers = new Map(
    graph.filter(({ calls }) => calls.length > 0).map((service) => [service.name, service]),
  );
  if (callers.size === 0) return undefined;
  const called = new Set(graph.flatMap(({ calls }) => calls.map(({ name }) => name)));
  const lines: string[] = [];
  const expanded = new Set<string>();
  const add = (name: string, remarks: readonly (string | false | undefined)[], indent: string): void => {
    if (lines.length > LINES_MAX) return;
    const remark = [...remarks, expanded.has(name) && "as above"].filter(Boolean).join(", ");
    lines.push(
      indent + escapeAndTruncate(remark ? `${name} (${remark})` : name, Math.max(20, WIDTH - indent.length)),
    );
    if (expanded.has(name) || !callers.has(name)) return;
    expanded.add(name);
    for (const call of callers.get(name)?.calls ?? [])
      add(call.name, [call.source, call.need !== "required" && call.need], `${indent}  `);
  };
  const rank = ({ role, name }: WrittenService): number => (role === "entry" ? 0 : called.has(name) ? 2 : 1);
  for (const { name, role } of [...callers.values()].sort((a, b) => rank(a) - rank(b)))
    if (!expanded.has(name)) add(name, [role === "entry" && "entry point"], "");
  return section(
    { title: "Calls" },
    code(lines.slice(0, LINES_MAX).join("\n")),
    text(
      lines.length > LINES_MAX && "estate.yaml has the other calls.",
      'Inferred and assumed calls count as required. To make one optional, or to add one as "required", put such a line under "services" in your scenario:',
    ),
    code("CALLER: {calls: {CALLEE: optional}}"),
  );
}
