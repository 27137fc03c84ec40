/** What a design saves against the first. */
import type { Difference } from "../../experiment/compare/comparison.ts";
import type { Estimate } from "../../format/format.ts";
import { roughly, type Scale } from "../../format/rough.ts";
import type { Cell } from "./brief.ts";

/** Among the differences of one service and metric; undefined for the first design that has it. */
export function againstFirst(differences: readonly Difference[], design: string): Difference | undefined {
  return differences.find(({ variant, than }) => variant === design && than === differences[0].than);
}

/** Of a function that only rises, or only falls. */
export function mapped({ estimate, lower, upper }: Estimate, by: (value: number) => number): Estimate {
  return {
    estimate: by(estimate),
    lower: Math.min(by(lower), by(upper)),
    upper: Math.max(by(lower), by(upper)),
  };
}

const TONES = { better: "good", worse: "bad", undecided: "warn" } as const;

export function savedCell(more: Difference, scale: Scale, times = 1): Cell | string {
  if (more.verdict === "alike") return "alike";
  return {
    ...roughly(
      mapped(more, (value) => -value * times),
      scale,
    ),
    tone: TONES[more.verdict],
  };
}

/** Of all that may be true; undefined where all inputs are known. */
export function betterIn({ chance_better: chance, verdict }: Difference): string | undefined {
  return Number.isNaN(chance) || verdict === "alike" ? undefined : `${Math.round(100 * chance)} of 100`;
}
