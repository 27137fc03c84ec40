/** Hosts of a cluster: groups alike, each with a name. */
import { assumed, type Facts, type FactValue, fact, lay } from "../../field-data/fact.ts";
import { isMap } from "../paths.ts";
import { age, failuresOf } from "./failures.ts";
import { Given, Reading, Wrong } from "./given.ts";
import { money } from "./money.ts";
import { checkPer, places } from "./places.ts";
import { bandwidth, capacity, positiveDuration, quantity, size } from "./quantities.ts";
import { name, references } from "./reference.ts";
import { time } from "./time.ts";
import { count, map, number, optional, setting, type Type, type ValueOf } from "./type.ts";

const settings = map({
  count: optional(count(1, 1_000_000), "so many alike: esx-01, esx-02, ..."),
  per: optional(name, "so many for each rack, room, ..."),
  cpu: optional(number(0.01, 100_000), "cores of each"),
  memory: optional(quantity("size", { isPositive: true }), "memory of each"),
  reserved: optional(capacity, "what the platform keeps for itself; instances get the rest"),
  network: setting(bandwidth, "network for migrations and rebuilds"),
  in: optional(places, "where they are"),
  needs: optional(references, "what they cannot do without, besides what their places need"),
  start: optional(time, "from power back, or a reset, to serving"),
  joins: optional(positiveDuration, "when they are added; there from the beginning unless given"),
  age,
  instances: optional(references, "they are instances of another cluster: cluster/group"),
  numa: setting(count(1, 64), "NUMA nodes, alike", fact(1, "NUMA does not matter unless it is given")),
  hugePages: setting(
    size,
    "memory set aside for instances with huge pages",
    fact("0B", "any memory serves for huge pages"),
  ),
  generation: setting(
    count(1, 1000),
    "CPU generation: an instance of generation 2 runs on hosts of 2 and later",
    fact(1, "all CPUs of one generation"),
  ),
  failures: setting(failuresOf("host"), "what each fails by"),
  cost: optional(money(), "of each"),
});

export type Hosts = ValueOf<typeof settings>;

/** What a host is that is an instance; all else it has from that. */
const NESTED: Facts = {
  network: assumed(
    "10Gbps",
    "a virtual network card; what others on the same server use of its link is left out",
  ),
  failures: {},
};

export function hostsOn(facts: Facts): Type<Hosts> {
  const { cpu: _cpu, memory: _memory, start: _start, ...others } = facts;
  const nested = { ...others, ...NESTED };
  return {
    ...settings,
    read: (given) => {
      if (isMap(given.written) && given.written.instances === "none")
        throw new Wrong("instances keep off hosts by what is said of them: `in: other-hosts`");
      const isNested = isMap(given.written) && given.written.instances !== undefined;
      if (isNested && isMap(given.written) && given.written.count !== undefined)
        given.report("they are as many as there are instances: take count away", ["count"]);
      checkPer(given);
      const hosts = settings.read(given.with(isNested ? nested : booting(facts, given), "platform default"));
      return hosts.per === undefined ? hosts : { ...hosts, in: { dealt: [hosts.per] } };
    },
  };
}

/** A `start` other than the default is also the time that a crashed host takes to reboot. */
function booting(facts: Facts, given: Given): Facts {
  const start = given.at("start");
  const { crash } = (facts.failures ?? {}) as Facts;
  // What is no time is reported where it stands, and once.
  if (start.written === undefined || crash === undefined || !start.accepts(time, start.written)) return facts;
  const timeOf = (place: Given): string =>
    JSON.stringify(new Given(new Reading(true), place.path, place.value).read(time));
  if (timeOf(start) === timeOf(given.as({}).with(facts).at("start"))) return facts;
  const repair = fact(start.written as FactValue, "a reboot: `start`");
  return lay(facts, { failures: { crash: { repair } } });
}
