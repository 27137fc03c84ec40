/**
 * Scores an initial placement by its single points of failure. A service's exposure is the summed
 * unavailability of the hosts, domains and common causes that take it down on their own. The score ignores
 * restarts, so it ranks placements but does not estimate downtime.
 */
import { isNever, mean } from "../../kernel/distributions.ts";
import type { Model } from "../../model/model.ts";
import { ComponentNumbering } from "../../model/parts.ts";
import type { ComponentRef } from "../../model/services.ts";
import { arraysOf, datastoreUnder, usesNearestArray } from "../../model/structure/disk-arrays.ts";
import {
  requirementsToKeepServing,
  serviceOrQuorumRequirements,
  singlePointsOfFailureOf,
} from "../../model/structure/terms.ts";

/**
 * A set of single points of failure: hosts, domains and common causes, as indices defined by
 * `ComponentNumbering`.
 */
type Points = readonly number[];

export class PlacementExposureScorer {
  private readonly model: Model;
  private readonly parts: ComponentNumbering;
  /** The approximate share of time for which each host, domain or common cause is failed. */
  private readonly unavailability: Float64Array;
  /** The common causes that strike each host or domain. */
  private readonly commonCauses = new Map<number, number[]>();
  /**
   * For each domain and physical host, its cached single points of failure, which do not depend on the
   * placement.
   */
  private readonly fixed: Points[] = [];
  /**
   * For each nested host, quorum group and service, its cached single points of failure under the current
   * placement.
   */
  private readonly placed = new Map<number, Points>();
  private hostOf: Int32Array = new Int32Array(0);

  constructor(model: Model) {
    this.model = model;
    const parts = new ComponentNumbering(model);
    this.parts = parts;
    this.unavailability = new Float64Array(parts.firstCluster);
    const duration = (process: number) => {
      const { repair } = model.processes[process];
      return isNever(repair) ? model.horizon : Math.min(mean(repair), model.horizon);
    };
    model.processes.forEach((process, index) => {
      if (!isNever(process.lifetime))
        this.unavailability[parts.ownerOf(process)] += duration(index) / mean(process.lifetime);
    });
    model.commonCauses.forEach(({ interval, processes }, index) => {
      if (isNever(interval)) return;
      const point = parts.firstCommonCause + index;
      this.unavailability[point] = duration(processes[0]) / mean(interval);
      for (const owner of new Set(processes.map((process) => parts.ownerOf(model.processes[process]))))
        this.commonCauses.set(owner, [...(this.commonCauses.get(owner) ?? []), point]);
    });
  }

  /** Returns the exposure of each service, given the host of each instance (-1 for none). */
  of(hostOf: Int32Array): number[] {
    this.hostOf = hostOf;
    this.placed.clear();
    return this.model.services.map((_, index) =>
      this.pointsOf({ kind: "service", index }).reduce((sum, point) => sum + this.unavailability[point], 0),
    );
  }

  private pointsOfInstance(instance: number): Points {
    const { model, hostOf } = this;
    if (hostOf[instance] < 0) return [];
    const ofHost = this.pointsOf({ kind: "host", index: hostOf[instance] });
    if (!usesNearestArray(model.groups[model.instances[instance].group])) return ofHost;
    const [array] = arraysOf(model.stores[datastoreUnder(model, hostOf, instance)]);
    return [...new Set([...ofHost, ...this.pointsOf({ kind: "domain", index: array })])];
  }

  private pointsOf(part: ComponentRef): Points {
    const { kind, index } = part;
    if (kind === "instance") return this.pointsOfInstance(index);
    const number = this.parts.of(part);
    const known = this.fixed[number] ?? this.placed.get(number);
    if (known !== undefined) return known;
    const { hosts, domains } = this.model;
    const isPhysical = kind === "host" || kind === "domain";
    const nestedIn = kind === "host" ? hosts[index].nestedIn : undefined;
    const terms = isPhysical
      ? requirementsToKeepServing((kind === "host" ? hosts : domains)[index].requirements)
      : serviceOrQuorumRequirements(this.model, part);
    const own = isPhysical ? [number, ...(this.commonCauses.get(number) ?? [])] : [];
    const outer = nestedIn === undefined ? [] : this.pointsOf({ kind: "instance", index: nestedIn });
    const points = [
      ...new Set([...own, ...outer, ...singlePointsOfFailureOf(terms, (each) => this.pointsOf(each))]),
    ];
    const isFixed = isPhysical && nestedIn === undefined;
    if (isFixed) this.fixed[number] = points;
    else this.placed.set(number, points);
    return points;
  }
}
