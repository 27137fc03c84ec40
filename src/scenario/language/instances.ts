/** Instances of a cluster: groups alike, where they may be, and what can be said for all of them at the cluster. */
import { type Facts, fact, lay } from "../../field-data/fact.ts";
import type { DemandProfile } from "../../model/instances.ts";
import type { Choices, Platform } from "../../platforms/platform.ts";
import { HOUR } from "../../text/units.ts";
import { isMap } from "../paths.ts";
import { choiceOf, storageOn } from "./choices.ts";
import { failuresOf } from "./failures.ts";
import { Wrong } from "./given.ts";
import { instancePlaces } from "./places.ts";
import { bandwidth, capacity, durationOrNever, parseQuantity, size } from "./quantities.ts";
import { time } from "./time.ts";
import {
  count,
  either,
  flag,
  map,
  number,
  optional,
  required,
  setting,
  type Type,
  text,
  type ValueOf,
  value,
  word,
} from "./type.ts";

export const PRIORITIES = ["highest", "high", "medium", "low", "lowest"] as const;

/** Early afternoon; load changes slowly from hour to hour, and less regularly than by the hour of the day. */
const PEAK = 14 * HOUR;
const CORRELATION = 0.9;
const NOISE = 0.2;

/** `20%..40%` of its vCPUs by night and by day, or `30%` always. */
export const demand: Type<DemandProfile> = value(
  "a share of its CPU: 20%..40% by night and by day, or 30% always",
  { type: "string", examples: ["20%..40%", "30%"] },
  profileOf,
);

function profileOf(written: unknown): DemandProfile {
  const parts = String(written).split("..");
  if (parts.length === 2 && parts.some((part) => /^\s*\d+\s*$/.test(part))) {
    const withUnits = parts.map((part) => part.trim().replace(/\d$/, "$&%")).join("..");
    // Any other problem of the range is reported first.
    profileOf(withUnits);
    throw new Wrong(`${written} needs a unit at both ends; did you mean ${withUnits}?`);
  }
  const [night, day = night] = parts.map((part) => parseQuantity(part.trim(), "percentage", { most: 1 }));
  if (night > day) throw new Wrong("the share by night comes first: 20%..40%");
  const rounded = (number: number) => Number(number.toPrecision(12));
  const mean = rounded((night + day) / 2);
  const daily = mean === 0 ? 0 : rounded((day - night) / 2 / mean);
  return { mean, daily, peak: PEAK, noise: night === day ? 0 : NOISE, correlation: CORRELATION };
}

const place: Type<string> = value(
  "a kind of place: host, rack, room",
  { type: "string", examples: ["host", "rack", "room"] },
  (written) => {
    if (typeof written === "string") return written;
    throw new Wrong(
      "one kind of place is needed: `apart: host` is kept whatever happens; a wish is `spread: room`",
    );
  },
);

const spread = either(
  { ...text, read: (given) => ({ over: text.read(given), skew: undefined, strict: undefined }) },
  map({
    over: required(text, "the places: host, rack, room, ..."),
    skew: optional(
      count(),
      "so many more than at the place with the fewest may be at a place; without it any two apart, or 1 if there are too few places",
    ),
    strict: optional(flag, "never broken"),
  }),
  (written) => !isMap(written),
);

/** What can be said for all instances at the cluster, and for one group. */
export const EVICTIONS = ["migrate", "migrate-if-possible", "restart"] as const;

const settingsOn = ({ storage, recovery }: Platform) =>
  map({
    count: setting(
      count(),
      "so many alike: worker-1, worker-2, ...",
      fact(1, "one unless more are asked for"),
    ),
    cpu: setting(number(0.001, 100_000), "vCPUs of each"),
    memory: setting(size, "memory of each"),
    reserved: optional(capacity, "guaranteed to each"),
    in: optional(
      instancePlaces,
      "the hosts, groups of hosts or domains they must be on; with numbers, where they begin: {esx01: 2, esx02: 1}",
    ),
    apart: optional(place, "never two in one place: host, rack, room, ..."),
    spread: optional(spread, "as evenly as possible over these: host, rack, room, ..."),
    per: optional(text, "so many for each of the services of this name"),
    priority: setting(
      word(...PRIORITIES),
      "which are restarted first",
      fact("medium", "all alike unless given"),
    ),
    start: setting(time, "from power-on to doing its work"),
    failures: setting(failuresOf("instance"), "what its guest, or what runs in it, fails by"),
    disk: setting(size, "what its volume holds", fact("100GB", "system disk of a Kubernetes node")),
    dirtyRate: setting(bandwidth, "memory it writes while migrating", fact("50MB/s", "light writing")),
    storage: optional(storageOn(storage), "where its disks are, if not where the cluster says"),
    recovery: optional(
      choiceOf(withoutPlatform(recovery)),
      "who starts it when it was lost, if not the platform: its host, or people",
    ),
    diskTimeout: optional(durationOrNever, "how long it bears hanging disks, if not as the cluster says"),
    eviction: optional(
      word(...EVICTIONS),
      "what becomes of it when its host is emptied, if not what the cluster says",
    ),
    migration: optional(word("none"), "none: it cannot move while it runs"),
    demand: optional(demand, "what CPU it asks for, if not what the cluster says"),
    pool: optional(text, "resource pool"),
    pinned: setting(
      flag,
      "its vCPUs have cores of their own, in one NUMA node",
      fact(false, "vCPUs share cores"),
    ),
    hugePages: setting(
      flag,
      "its memory is in huge pages of one NUMA node",
      fact(false, "memory in small pages"),
    ),
    generation: setting(
      count(1, 1000),
      "runs on hosts of this CPU generation or a later one",
      fact(1, "runs on the oldest CPU generation"),
    ),
  });

export type Instances = ValueOf<ReturnType<typeof settingsOn>>;

/** A host is fenced for all or for none, so one group cannot have another product than its cluster. */
function withoutPlatform({ none, people }: Choices): Choices {
  return { none, ...(people && { people }) };
}

export function instancesOn(platform: Platform): Type<Instances> {
  const settings = settingsOn(platform);
  return {
    ...settings,
    read: (given) =>
      settings.read(given.with(lay(platform.instances, (given.facts as Facts) ?? {}), "platform default")),
  };
}
