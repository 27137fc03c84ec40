/** The schema of the key `replication`, which says how far a copy of the data lags behind the original. */
import type { DataReplicationMode } from "../../model/service-data.ts";
import { isMap } from "../paths.ts";
import { InvalidValueError } from "./config-node.ts";
import { map } from "./maps.ts";
import { positiveDuration } from "./quantities.ts";
import { durationDistribution } from "./time.ts";
import { describeValue, optional, type SchemaType, word } from "./type.ts";

const asynchronous = map({
  lag: optional(durationDistribution, "age of a copy that receives a continuous stream of writes"),
  every: optional(positiveDuration, "interval between periodic transfers"),
});

const synchronous = word("synchronous");
const WORDS = "synchronous, {lag: 2s} or {every: 5m}";

export const dataReplicationType: SchemaType<DataReplicationMode> = {
  words: WORDS,
  example: "synchronous",
  settings: asynchronous.settings,
  schema: { anyOf: [synchronous.schema, { ...asynchronous.schema, minProperties: 1, maxProperties: 1 }] },
  read: (node) => {
    if (node.value === "synchronous") return { mode: synchronous.read(node) };
    if (!isMap(node.value))
      throw new InvalidValueError(`${describeValue(node.value)} is not valid here; write ${WORDS}`);
    const { lag, every } = asynchronous.read(node);
    if (Object.keys(node.value).length !== 1 && node.hasNoErrors)
      throw new InvalidValueError(`replication is either continuous or periodic; write ${WORDS}`);
    return lag === undefined ? { mode: "periodic", every: every as number } : { mode: "lagging", lag };
  },
};
