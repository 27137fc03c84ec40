/**
 * The schema of the scenario key `effect`, which specifies what a failure mode or scripted failure does to
 * hosts.
 */
import type { Effect, Slowness } from "../../model/effects.ts";
import { isMap, type RawMap } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import { map } from "./maps.ts";
import { areShares, duration, quantity, sharesOf } from "./quantities.ts";
import { optional, type Type, value, word } from "./type.ts";

export interface EffectSpec {
  /**
   * What the failure does to hosts. The default is `down`, or for a failure domain the default of its kind.
   */
  readonly effect?: Effect;
  readonly slow?: Slowness;
  /** The probability that the failure destroys the disks of an affected host. */
  readonly diskLoss: number;
}

const EFFECTS: Readonly<Record<string, EffectSpec>> = {
  down: { effect: "down", diskLoss: 0 },
  destroyed: { effect: "down", diskLoss: 1 },
  "cut-off": { effect: "cut-off", diskLoss: 0 },
  isolated: { effect: "isolate", diskLoss: 0 },
  partitioned: { effect: "partition", diskLoss: 0 },
  hanging: { effect: "stall", diskLoss: 0 },
  unmanaged: { effect: "unmanage", diskLoss: 0 },
};

/** Returns the word that scenarios use for a failure effect of the model, such as `hanging` for "stall". */
export function effectName(effect: Effect): string {
  return Object.keys(EFFECTS).find((name) => EFFECTS[name].effect === effect) ?? effect;
}

const remainingShare = quantity("percentage", { isPositive: true, most: 1 });
const slow = map({
  network: optional(remainingShare, "remaining percentage of the bandwidth for migration and rebuilds"),
  cpu: optional(remainingShare, "remaining percentage of CPU capacity"),
  pause: optional(
    duration,
    "initial delay of the host's messages; a quorum leader on the host is replaced if this exceeds the election timeout",
  ),
});

/**
 * The schema type of the `effect` key: a word such as `down`, `{slow: {network: 50%}}`, or a mix such as
 * `{90%: down, 10%: destroyed}`.
 */
export const effect: Type<EffectSpec> = {
  words: `${Object.keys(EFFECTS).join(", ")}, {slow: {network: 50%}}, or {90%: down, 10%: destroyed}`,
  schema: {
    anyOf: [
      { enum: Object.keys(EFFECTS) },
      { type: "object", properties: { slow: slow.schema }, required: ["slow"], additionalProperties: false },
      {
        type: "object",
        patternProperties: { "%$|^rest$": { enum: ["down", "destroyed"] } },
        additionalProperties: false,
      },
    ],
  },
  read: (node) => {
    const written = node.value;
    if (isMap(written) && Object.hasOwn(written, "slow")) {
      const { network = 1, cpu = 1, pause = 0 } = node.at("slow").read(slow) ?? {};
      return { effect: "slow", slow: { network, cpu, pause }, diskLoss: 0 };
    }
    if (isMap(written)) return value("", {}, parseEffectMix).read(node);
    return EFFECTS[word(...Object.keys(EFFECTS)).read(node)];
  },
};

function parseEffectMix(written: unknown): EffectSpec {
  const entries = Object.entries(written as RawMap);
  const keys = entries.map(([key]) => key);
  if (!areShares(keys) || entries.some(([, word]) => word !== "down" && word !== "destroyed"))
    throw new InvalidValueError(
      'only "down" and "destroyed" can be combined by probability: {90%: down, 10%: destroyed}',
    );
  const shares = sharesOf(keys);
  return { diskLoss: shares.reduce((sum, share, i) => sum + (entries[i][1] === "destroyed" ? share : 0), 0) };
}
