/** Of each part the hosts and domains whose loss alone takes it along, with instances where the engine places them at first. */
import { Simulation } from "../engine/simulation.ts";
import type { Requirement } from "../model/domains.ts";
import type { Effect } from "../model/effects.ts";
import type { Model } from "../model/model.ts";
import type { Part } from "../model/services.ts";
import { KINDS } from "../scenario/schema/kinds.ts";

/** What runs goes on running. */
const HARMLESS: readonly Effect[] = ["isolate", "slow", "unmanage"];

/** A domain by its index; a host by its index and the number of domains. */
export type Point = number;

export class SinglePoints {
  readonly #model: Model;
  readonly #ofDomains: Point[][] = [];
  #hostOf: Int32Array | undefined;

  constructor(model: Model) {
    this.#model = model;
  }

  nameOf(point: Point): string {
    const { domains, hosts } = this.#model;
    return (domains[point] ?? hosts[point - domains.length]).name;
  }

  /** A host, rack, room and their like: things are in it. */
  isPlace(point: Point): boolean {
    const domain = this.#model.domains[point];
    return domain === undefined || KINDS[domain.level]?.isPlace === true;
  }

  /** Each once, itself included; none of quorums and services. `disks`: what the disks of an instance hang on counts too. */
  of({ kind, index }: Part, disks = true): Point[] {
    const { domains, hosts, instances, groups, stores } = this.#model;
    switch (kind) {
      case "domain":
        this.#ofDomains[index] ??= [index, ...this.#unmetBy(domains[index].requirements, true)];
        return this.#ofDomains[index];
      case "host": {
        const { requirements, nestedIn } = hosts[index];
        const outer = nestedIn === undefined ? [] : this.of({ kind: "instance", index: nestedIn }, disks);
        return [...new Set([domains.length + index, ...this.#unmetBy(requirements, disks), ...outer])];
      }
      case "instance": {
        this.#hostOf ??= new Simulation(this.#model).context.state.hostOf;
        const host = this.#hostOf[index];
        const { store, hangsWithHost } = groups[instances[index].group];
        const own = stores[store];
        const ofHost = host < 0 ? [] : this.of({ kind: "host", index: host }, disks && hangsWithHost);
        const ofStore =
          disks && own?.kind === "external" ? this.of({ kind: "domain", index: own.domain }) : [];
        return [...new Set([...ofHost, ...ofStore])];
      }
      default:
        return [];
    }
  }

  /** By point, how many of these parts it takes along. */
  lossesOf(parts: readonly Part[], disks = true): Map<Point, number> {
    const losses = new Map<Point, number>();
    for (const part of parts)
      for (const point of this.of(part, disks)) losses.set(point, (losses.get(point) ?? 0) + 1);
    return losses;
  }

  #unmetBy(requirements: readonly Requirement[], disks: boolean): Set<Point> {
    const points = requirements
      .filter(({ effect }) => !HARMLESS.includes(effect) && (disks || effect !== "stall"))
      .flatMap(({ need, domains }) => {
        const losses = this.lossesOf(domains.map((index) => ({ kind: "domain", index })));
        return [...losses].flatMap(([point, lost]) => (domains.length - lost < need ? [point] : []));
      });
    return new Set(points);
  }
}
