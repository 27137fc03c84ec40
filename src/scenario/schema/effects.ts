/**
 * The schema of the scenario key `effect`, which specifies what a failure mode or scripted failure does to
 * hosts or instances.
 */

import type { FailureEffect, SlowedHostCapacity } from "../../model/effects.ts";
import { isDefragmentation } from "../../model/failures.ts";
import { mostSimilarName } from "../../text/nearest.ts";
import { isMap, type RawMap } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import { map } from "./maps.ts";
import { areMixtureWeights, duration, parseMixtureWeights, quantity } from "./quantities.ts";
import { describeValue, optional, required, type SchemaType, value, word } from "./type.ts";

export interface FailureEffectSpec {
  /**
   * What the failure does to hosts. The default is `down`, or for a failure domain the default of its kind.
   */
  readonly effect?: FailureEffect;
  readonly slow?: SlowedHostCapacity;
  /** The probability that the failure destroys the disks of an affected host or instance. */
  readonly diskLoss: number;
}

const EFFECTS: Readonly<Record<string, FailureEffectSpec>> = {
  down: { effect: "down", diskLoss: 0 },
  destroyed: { effect: "down", diskLoss: 1 },
  "cut-off": { effect: "cut-off", diskLoss: 0 },
  isolated: { effect: "isolate", diskLoss: 0 },
  partitioned: { effect: "partition", diskLoss: 0 },
  hanging: { effect: "stall", diskLoss: 0 },
  unmanaged: { effect: "unmanage", diskLoss: 0 },
  defragmenting: {
    effect: "slow",
    slow: { network: 1, cpu: 1, pause: 0, isDefragmentation: true },
    diskLoss: 0,
  },
};

const DEAD_HANDLER = "{unmanaged: virt-handler}";
const agent = map({
  unmanaged: required(word("virt-handler"), "agent of KubeVirt that fails instead of the kubelet"),
});

/** Returns the word that scenarios use for a failure effect of the model, such as `hanging` for "stall". */
export function failureEffectKeyword(effect: FailureEffect): string {
  if (effect === "slow") return effect;
  if (effect === "stop-handler") return DEAD_HANDLER;
  return Object.keys(EFFECTS).find((name) => EFFECTS[name].effect === effect) ?? effect;
}

const remainingShare = quantity("percentage", { isPositive: true, most: 1 });
const slow = map({
  network: optional(remainingShare, "remaining percentage of the bandwidth for migration and rebuilds"),
  cpu: optional(remainingShare, "remaining percentage of CPU capacity"),
  pause: optional(duration, "initial disk stall, during which quorum members neither lead nor vote"),
});

const WORDS = `${Object.keys(EFFECTS).join(", ")}, {slow: {network: 50%}}, ${DEAD_HANDLER}, or {90%: down, 10%: destroyed}`;

/**
 * The schema type of the `effect` key: a word such as `down`, `{slow: {network: 50%}}`, or a mix such as
 * `{90%: down, 10%: destroyed}`.
 */
export const failureEffectType: SchemaType<FailureEffectSpec> = {
  words: WORDS,
  schema: {
    anyOf: [
      { enum: Object.keys(EFFECTS) },
      { type: "object", properties: { slow: slow.schema }, required: ["slow"], additionalProperties: false },
      agent.schema,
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
      const other = Object.keys(written).find((key) => key !== "slow");
      if (other !== undefined)
        node.report(
          '"slow" must be the only key; its settings go inside it: {slow: {pause: 5s}}',
          [other],
          true,
        );
      const { network = 1, cpu = 1, pause = 0 } = node.at("slow").read(slow) ?? {};
      return { effect: "slow", slow: { network, cpu, pause }, diskLoss: 0 };
    }
    if (isMap(written) && Object.hasOwn(written, "unmanaged")) {
      node.read(agent);
      return { effect: "stop-handler", diskLoss: 0 };
    }
    if (isMap(written) && Object.keys(written).some((key) => /%$|^rest$|^[\d.]+$/.test(key)))
      return value("", {}, parseEffectMix).read(node);
    if (typeof written !== "string" || !Object.hasOwn(EFFECTS, written))
      throw new InvalidValueError(unknownEffectMessage(written));
    return EFFECTS[word(...Object.keys(EFFECTS)).read(node)];
  },
};

/** Matches words that users may write for the effect `hanging`. */
const LIKE_HANGING = /^(stall|stun|pause|freeze|frozen|hang|hung)/;

function unknownEffectMessage(written: unknown): string {
  if (written === "slow") return '"slow" needs settings; write {slow: {network: 50%}} or {slow: {pause: 5s}}';
  const name = isMap(written) ? (Object.keys(written)[0] ?? "") : String(written);
  const near = LIKE_HANGING.test(name)
    ? "hanging"
    : mostSimilarName(name.replace(/^defrag.*/, "defragmenting"), Object.keys(EFFECTS));
  const guess = near === undefined ? "the" : `did you mean ${JSON.stringify(near)}? The`;
  return `${describeValue(written)} is not valid here; ${guess} effects are ${WORDS}`;
}

/** Returns why an instance cannot have the given effect, or undefined if it can. */
export function instanceEffectProblem({ effect, slow }: FailureEffectSpec): string | undefined {
  const isDiskStall = slow !== undefined && slow.pause > 0 && slow.network === 1 && slow.cpu === 1;
  if (effect === undefined || effect === "down" || effect === "stall") return undefined;
  if (isDiskStall || isDefragmentation({ slow })) return undefined;
  return "this effect does not apply to instances; write destroyed, defragmenting, hanging for a stun or {slow: {pause: 5s}} for a disk stall, or remove it";
}

/** The error message for a failure domain that is given the effect `defragmenting`. */
export const DEFRAGMENTED_DOMAIN_ERROR =
  "a domain cannot be defragmented; write defragmenting on the hosts or instances that are etcd members";

function parseEffectMix(written: unknown): FailureEffectSpec {
  const entries = Object.entries(written as RawMap);
  const keys = entries.map(([key]) => key);
  if (!areMixtureWeights(keys) || entries.some(([, word]) => word !== "down" && word !== "destroyed"))
    throw new InvalidValueError(
      'only "down" and "destroyed" can be combined by probability: {90%: down, 10%: destroyed}',
    );
  const shares = parseMixtureWeights(keys);
  return { diskLoss: shares.reduce((sum, share, i) => sum + (entries[i][1] === "destroyed" ? share : 0), 0) };
}
