/** The schema of a cluster's `overload` key, which says when a lack of CPU or memory harms an instance. */
import { assumed, type SourcedDefault } from "../../catalog/sourced-default.ts";
import { InvalidValueError } from "./config-node.ts";
import { map } from "./maps.ts";
import { percentage, quantity } from "./quantities.ts";
import { durationDistribution } from "./time.ts";
import { type SchemaType, type SchemaValueOf, setting, word } from "./type.ts";

/** The schema type of `activeMemory`, the fraction of a guest's memory that is in active use. */
export const activeMemoryType: SchemaType<number> = quantity("percentage", { isPositive: true, most: 1 });

/** The default value of `activeMemory`, the fraction of a guest's memory that is in active use. */
export const DEFAULT_ACTIVE_MEMORY: SourcedDefault = assumed(
  "60%",
  "a guest's free memory and cold file cache can be reclaimed without harm; no published figure found",
);

const limits = map({
  degraded: setting(
    percentage,
    "an instance that lacks more than this share of its CPU demand or active memory is degraded",
    assumed("10%", "vSphere administrators commonly treat CPU ready time above 10 % as a problem"),
  ),
  down: setting(
    percentage,
    "an instance that lacks more than this share is starved, and counts as down; 100% means never",
    assumed("50%", "at less than half of the required speed, queues grow and requests time out"),
  ),
  response: setting(
    durationDistribution,
    "time until operators even out an overloaded cluster by hand; may be `never`",
    assumed("1h..8h", "operators act on a capacity alarm within a working day"),
  ),
  balloon: setting(
    percentage,
    "greatest share of a guest's memory that the host can reclaim without swapping, if the guest leaves it idle",
    assumed("100%", "a KVM guest returns its free memory through the virtio balloon"),
  ),
});

const none = word("none");

export const overloadThresholdsType: SchemaType<SchemaValueOf<typeof limits> | "none"> = {
  ...limits,
  words: `${limits.words}; or none`,
  schema: { anyOf: [limits.schema, none.schema] },
  read: (node) => {
    if (node.value === "none") return none.read(node);
    const values = limits.read(node);
    if (node.hasNoErrors && values.down < values.degraded) {
      const [degraded, down] = [values.degraded, values.down].map((x) => Number((100 * x).toPrecision(6)));
      throw new InvalidValueError(
        `"degraded" (${degraded}%) exceeds "down" (${down}%); both are shares of unmet demand, so lower "degraded" or raise "down"`,
      );
    }
    return values;
  },
};
