/** Hosts of a cluster: groups alike, each with a name. */
import { assumed, type Facts, type FactValue, fact, lay } from "../../catalog/fact.ts";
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
  count: optional(count(1, 1_000_000), "number of identical hosts, named esx-01, esx-02, ..."),
  per: optional(name, "creates `count` hosts in each rack, room or other domain"),
  cpu: optional(number(0.01, 100_000), "CPU cores per host"),
  memory: optional(quantity("size", { isPositive: true }), "memory per host"),
  reserved: optional(capacity, "CPU and memory reserved for the platform (system overhead)"),
  network: setting(bandwidth, "network bandwidth for live migration and storage rebuilds"),
  in: optional(places, "location: the enclosing domains"),
  needs: optional(references, "dependencies, in addition to those of the location"),
  start: optional(time, "boot time after power returns or a reset"),
  joins: optional(positiveDuration, "time at which the hosts join the cluster; by default the start"),
  age,
  instances: optional(
    references,
    "nested cluster: the instances (VMs) of another cluster that act as these hosts",
  ),
  numa: setting(count(1, 64), "number of equal NUMA nodes per host", fact(1, "NUMA topology is ignored")),
  hugePages: setting(size, "memory reserved for huge pages", fact("0B", "huge pages can use any memory")),
  generation: setting(
    count(1, 1000),
    "CPU generation; a host runs instances of the same or an older generation",
    fact(1, "all hosts have the same CPU generation"),
  ),
  failures: setting(failuresOf("host"), "failure modes of each host"),
  cost: optional(money(), "cost per host"),
});

export type Hosts = ValueOf<typeof settings>;

/** What a host is that is an instance; all else it has from that. */
const NESTED: Facts = {
  network: assumed("10Gbps", "a virtual NIC; contention with other VMs on the same server is not modeled"),
  failures: {},
};

export function hostsOn(facts: Facts): Type<Hosts> {
  const { cpu: _cpu, memory: _memory, start: _start, ...others } = facts;
  const nested = { ...others, ...NESTED };
  return {
    ...settings,
    read: (given) => {
      if (isMap(given.written) && given.written.instances === "none")
        throw new Wrong(
          '"instances: none" is not valid on hosts; to keep instances off these hosts, set `in: other-hosts` on the instances',
        );
      const isNested = isMap(given.written) && given.written.instances !== undefined;
      if (isNested && isMap(given.written) && given.written.count !== undefined)
        given.report('nested hosts take their number from "instances"; remove "count"', ["count"]);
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
  const repair = fact(start.written as FactValue, "a reboot takes the host's `start` time");
  return lay(facts, { failures: { crash: { repair } } });
}
