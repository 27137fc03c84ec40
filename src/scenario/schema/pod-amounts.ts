/** The schema of a number of pods or machines, which Kubernetes accepts as a count or as a percentage. */
import type { CountOrShare } from "../../model/kubernetes.ts";
import { InvalidValueError } from "./config-node.ts";
import { describeValue, type SchemaType, value } from "./type.ts";

const WORDS = "a whole number, or a percentage such as 25%";

export const podCountOrPercentType: SchemaType<CountOrShare> = value(
  WORDS,
  { type: ["integer", "string"], minimum: 0, pattern: "^[\\d.]+ ?%$", examples: [1, "25%"] },
  (written): CountOrShare => {
    if (typeof written === "number" && Number.isInteger(written) && written >= 0) return { count: written };
    const percent = Number(/^(\d+(?:\.\d+)?) ?%$/.exec(String(written))?.[1]);
    if (percent <= 100) return { share: percent / 100 };
    throw new InvalidValueError(`${describeValue(written)} is not ${WORDS}`);
  },
);
