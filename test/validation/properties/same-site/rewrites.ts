/**
 * Rewrites a generated site in ways that must not change its outages. Each function edits its argument.
 *
 * These rewrites are left out, because they change the meaning:
 * - A domain between a battery and its load, or between a switch or array and its hosts. The compiler refuses
 *   it: a battery is no supply, and only hosts can lose their network or storage.
 * - A location between a supply and its load. Its `needs` apply only to what is in it.
 * - A location whose only hosts are controllers or witnesses. It opens them, with a warning.
 * - A second cluster with the same people. They repair one thing at a time, in one random order.
 */
import { modelOf, numbers, started } from "./sites.ts";

export function insertDomains({ domains }, pick) {
  for (const n of numbers(pick([1, 2, 3]))) {
    const dependent = pick(Object.values(domains).filter((each) => each.needs && each !== domains.rack));
    const [need] = dependent.needs;
    const supplies = need.replace(/\d of /, "").split(" + ");
    const supply = need.startsWith("2 of")
      ? need
      : pick([need, ...supplies.filter((name) => name !== "battery")]);
    domains[`panel${n}`] = { kind: "feed", per: "room", failures: "none", needs: [supply] };
    dependent.needs = [need.replace(supply, `panel${n}`)];
  }
}

export function insertRows({ domains }) {
  domains.row = { per: "room", failures: "none" };
  domains.rack.in = "row";
}

export function writeOutDomains(site) {
  const { domains } = site;
  const totalOf = (name) => (domains[name].count ?? 1) * (domains[name].per ? totalOf(domains[name].per) : 1);
  const entries = Object.entries(domains).flatMap(([name, spec]) => {
    // Only the name of a kind stands for domains that are written one by one.
    if (["mains", "bus", "link"].includes(name)) {
      const { per, ...rest } = spec;
      return [[name, per ? { ...rest, count: totalOf(name), in: per } : spec]];
    }
    const { count: _, per, in: outer = per, ...rest } = spec;
    return numbers(totalOf(name)).map((n) => [
      `${name}-${n}`,
      { ...rest, ...(outer && { in: `${outer}-${Math.ceil((n * totalOf(outer)) / totalOf(name))}` }) },
    ]);
  });
  site.domains = Object.fromEntries(entries);
  site.clusters.prod.hosts.host.in = Object.fromEntries(
    numbers(totalOf("rack")).map((n) => [`rack-${n}`, 2]),
  );
}

export function writeOutServices(site) {
  const { db, cp, ...others } = site.clusters.prod.instances;
  const { per: _, ...group } = cp;
  site.clusters.prod.instances = { db, "api-1-cp": group, "api-2-cp": group, ...others };
  delete site.services.api;
  for (const name of ["api-1", "api-2"]) site.services[name] = { quorum: { etcd: `${name}-cp` } };
}

export function confineToEverywhere(site, pick) {
  const rooms = numbers(site.domains.room.count).map((n) => `room-${n}`);
  for (const group of Object.values(site.clusters.prod.instances)) group.in = pick(["room", "rack", rooms]);
}

export function addUnrelatedCluster(site, pick) {
  const lab = {
    // Clusters with the same response time share their responders.
    platform: site.clusters.prod.platform === "plain" ? "vsphere" : "plain",
    management: "none",
    hosts: { bench: { count: 3, in: "rack" } },
    instances: { toy: { count: 2 } },
  };
  site.clusters = pick([
    { lab, ...site.clusters },
    { ...site.clusters, lab },
  ]);
}

/** Names the array in the room where the database begins. */
export function nameTheArray(site) {
  const model = modelOf(site);
  const host =
    started(model).context.state.hostOf[model.instances.findIndex(({ name }) => name === "prod/db-1")];
  const room = locationNamesOf(model, model.hosts[host]).find((name) => name.startsWith("room"));
  site.clusters.prod.instances.db.storage = room.replace("room", "array");
}

export function locationNamesOf(model, { requirements }) {
  return requirements
    .filter(({ isIn }) => isIn)
    .map(({ domains: [place] }) => model.domains[place])
    .flatMap((place) => [place.name, ...locationNamesOf(model, place)]);
}
