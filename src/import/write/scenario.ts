/** The scenario that is written once, beside the estate, and is then its owner's. */
import { joined } from "../../format/joined.ts";
import { ESTATE_FILE, type Estate } from "./estate.ts";
import { comment, entry } from "./lines.ts";

/** Prose has two `#`, lines to fill in one. */
export function firstScenario({ missing, services }: Estate): string {
  const prose = (text: string) => comment(0, text, "", "##");
  const off = (lines: readonly string[]) => lines.map((line) => `# ${line}`);
  const byList = missing.kinds.some((kind) => kind !== "arrays")
    ? " A list of places that is imported too keeps up with new hosts by itself: a CSV file with the columns host, room, rack, switches, feeds."
    : "";
  const lines = [
    ...prose(
      `This file is yours: quorate import never touches it. What it says is laid over ${ESTATE_FILE}, key by key.`,
    ),
    `include: ${ESTATE_FILE}`,
    "",
    ...(missing.lines.length === 0
      ? []
      : [
          ...prose(
            `Not in the files: ${joined(missing.kinds)}. Without them the answer is too good: make these lines true, and take away the # before each.${byList}`,
          ),
          ...off(missing.lines),
          "",
        ]),
    ...prose(
      `The services of ${ESTATE_FILE} are assumed. Say what is promised, add your own, or take one away with none.`,
    ),
    ...off([...entry(0, "services"), ...entry(1, services[0], { objective: "99.95%" })]),
  ];
  return `${lines.join("\n")}\n`;
}
