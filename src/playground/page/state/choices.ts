/** Defines what the user has chosen and edited in a playground session. */
import type { SamplePath } from "../../../runner/replay/sample-path.ts";
import type { InitialView } from "../../contents.ts";
import type { PlaygroundDesign } from "../../simulator.ts";

export interface SessionChoices {
  readonly opening: InitialView;
  /** The text of the simulated scenario, which the fields and the YAML editor both change. */
  readonly text: string;
  readonly history: SamplePath;
  /** Whether random failures and the scenario's script are disabled, so that only injected faults occur. */
  readonly isQuiet: boolean;
  /** The platform or variant of a second simulation shown for comparison, or undefined if there is none. */
  readonly beside: Pick<PlaygroundDesign, "platform" | "variant"> | undefined;
}

/** Returns the session's choices for the initial view `opening`, before the user has edited anything. */
export function initialChoicesOf(opening: InitialView): SessionChoices {
  return {
    opening,
    text: (opening.merged ?? opening.written).text,
    history: opening.history,
    isQuiet: false,
    beside: undefined,
  };
}

export function designOf({ opening: { written, merged }, text }: SessionChoices): PlaygroundDesign {
  return { ...written, ...merged, text };
}

export function hasEdits({ opening, text }: SessionChoices): boolean {
  return text !== initialChoicesOf(opening).text;
}

export const BASELINE_LABEL = "baseline";

/** Returns the labels of the two sides of a comparison. `platform` is that of the first. */
export function sideLabelsOf({ beside, opening }: SessionChoices, platform?: string): [string, string] {
  return beside?.platform === undefined
    ? [opening.name, beside?.variant ?? BASELINE_LABEL]
    : [platform ?? opening.name, beside.platform];
}
