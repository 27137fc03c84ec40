/**
 * Finds the quorums whose members span exactly two locations. Losing the larger side takes such a quorum
 * down.
 */

import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import type { Quorum } from "../../../model/quorums.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { enclosingSite, siteOfDomain } from "../../../model/sites.ts";
import { placementRuleName } from "../../../scenario/compile/rules.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { type CatalogDesignView, LOCATION_LEVELS } from "./site.ts";

/** A quorum whose members span exactly two locations. */
export interface TwoLocationQuorum extends Pick<Quorum, "name" | "members"> {
  /**
   * The scenario path of the member list. It is undefined for a built-in quorum, and for a quorum of a
   * service that has a `count`.
   */
  readonly path: KeyPath | undefined;
  readonly level: string;
  readonly places: readonly string[];
  /** The member that a witness can replace: the last one in the location with more members. */
  readonly surplus: ComponentRef;
}

/** Returns the quorums whose members span exactly two locations. */
export function findTwoLocationQuorums(site: CatalogDesignView): TwoLocationQuorum[] {
  const { model } = site;
  const { domains } = model;
  return model.quorums.flatMap(({ name, members }, index) => {
    for (const level of members.length > 1 ? LOCATION_LEVELS : []) {
      const all = [...domains.keys()].filter((domain) => domains[domain].level === level);
      if (all.length < 2) continue;
      const places = [...new Set(members.flatMap((member) => placesOf(model, member, all, false)))];
      if (places.length < 2) continue;
      if (places.length > 2 || places.includes(NONE)) break;
      const sides = groupByKey(members, (member) => placesOf(model, member, all, true).join());
      const [[, larger]] = sides.sort(([, a], [, b]) => b.length - a.length);
      const names = places.sort((a, b) => a - b).map((place) => domains[place].name);
      return {
        name,
        members,
        level,
        places: names,
        path: pathOf(site, index),
        surplus: larger[larger.length - 1],
      };
    }
    return [];
  });
}

/**
 * Returns the locations among `all` in which a component can run. If `atStart` is true and an instance has
 * initial hosts (`beginsOn`), only those hosts count.
 */
function placesOf(
  model: Model,
  { kind, index }: ComponentRef,
  all: readonly number[],
  atStart: boolean,
): number[] {
  const { domains, hosts, instances, groups, clusters, rules } = model;
  if (kind === "domain") return [siteOfDomain(domains, index, all)];
  if (kind === "host") {
    const { nestedIn, requirements } = hosts[index];
    if (nestedIn === undefined) return [enclosingSite(domains, requirements, all)];
    return placesOf(model, { kind: "instance", index: nestedIn }, all, atStart);
  }
  const { group, beginsOn } = instances[index];
  const { name, cluster, workload } = groups[group];
  const allowed =
    workload?.allowed ?? rules.find((rule) => rule.name === placementRuleName(name, "in"))?.allowed;
  const open = (atStart && beginsOn) || clusters[cluster].hosts.filter((host) => allowed?.[host] !== 0);
  return [...new Set(open.flatMap((host) => placesOf(model, { kind: "host", index: host }, all, atStart)))];
}

function pathOf(site: CatalogDesignView, quorum: number): KeyPath | undefined {
  const { name } = site.model.quorums[quorum];
  const paths = site
    .keysAt("services")
    .flatMap((service) =>
      site.keysAt("services", service, "quorum").map((key) => ["services", service, "quorum", key]),
    );
  return paths.find(
    ([, service, , key]) =>
      site.at(["services", service, "count"]) === undefined &&
      [key, service, `${service} ${key}`].includes(name),
  );
}
