/**
 * Tracks which sites can reach each other. Two sites are cut off from each other while all their links are
 * down, because traffic is not routed through a third site. A component outside the linked sites reaches all.
 */
import { NONE } from "../../../kernel/none.ts";
import { SiteIndex } from "../../../model/structure/site-index.ts";
import { HOST_UP, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";
import type { DomainImpairments } from "../failures/impairments.ts";

/** Two sites, and the fraction of the normal bandwidth that remains between them. */
interface SlowPair {
  readonly ends: readonly number[];
  readonly speed: number;
}

export class SiteReachability {
  readonly index: SiteIndex;
  /** For each host, 1 while a partition separates it from the side on which its cluster continues. */
  readonly isSevered: Uint8Array;
  private readonly context: MechanismContext;
  private readonly dependencies: DomainFailurePropagator;
  private readonly impairments: DomainImpairments;
  /** For each linked pair of sites, the fraction of the normal bandwidth that remains. */
  private readonly speeds: Float64Array;
  /** The number of pairs that are cut off from each other. */
  private readonly cuts: Int32Array;

  constructor(
    context: MechanismContext,
    dependencies: DomainFailurePropagator,
    impairments: DomainImpairments,
  ) {
    this.impairments = impairments;
    this.context = context;
    this.dependencies = dependencies;
    const { model, engine } = context;
    this.index = new SiteIndex(model);
    this.speeds = engine.arrays.float64(this.index.pairs.length).fill(1);
    this.cuts = engine.arrays.int32(1);
    this.isSevered = engine.arrays.uint8(model.hosts.length);
  }

  get isPartitioned(): boolean {
    return this.cuts[0] > 0;
  }

  isCut(pair: number): boolean {
    return this.speeds[pair] === 0;
  }

  /** Updates the speed of `pair` from its links, and returns whether the pair was or is slow. */
  updateSpeed(pair: number): boolean {
    const before = this.speeds[pair];
    const speed = this.speedOf(this.index.pairs[pair].links);
    this.speeds[pair] = speed;
    this.cuts[0] += Number(speed === 0) - Number(before === 0);
    return isSlow(before) || isSlow(speed);
  }

  slowAmong(pairs: readonly number[]): SlowPair[] {
    return pairs
      .filter((pair) => isSlow(this.speeds[pair]))
      .map((pair) => ({ ends: this.index.pairs[pair].ends, speed: this.speeds[pair] }));
  }

  /**
   * Returns the fraction of normal bandwidth that remains on the fastest of the parallel `links`, or 0 if
   * none carries traffic.
   */
  private speedOf(links: readonly number[]): number {
    let fastest = 0;
    for (const link of links) {
      const own = this.dependencies.isUp(link) ? 1 : (this.context.model.domains[link].slowsTo ?? 0);
      fastest = Math.max(fastest, Math.min(own, this.impairments.speedOf(link)));
    }
    return fastest;
  }

  /** Returns the linked site in which the host, instance or domain `part` is now, or `NONE`. */
  siteOf(part: number): number {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return this.index.ofDomain[part - parts.firstDomain];
    const host = part < parts.firstInstance ? part : state.hostOf[part - parts.firstInstance];
    if (host === NONE) return NONE;
    const { nestedIn } = model.hosts[host];
    return nestedIn === undefined ? this.index.ofHost[host] : this.siteOf(parts.firstInstance + nestedIn);
  }

  /** Returns whether the sites `a` and `b` can reach each other. */
  reaches(a: number, b: number): boolean {
    if (a === b || !this.isPartitioned) return true;
    const pair = this.index.pairOf(a, b);
    return pair === NONE || !this.isCut(pair);
  }

  /** Returns whether the host, instance or domain `part` would be reachable if all links were up. */
  isReachable(part: number): boolean {
    const { model, state, parts } = this.context;
    if (part >= parts.firstDomain) return this.dependencies.isUp(part - parts.firstDomain);
    if (part >= parts.firstInstance) {
      const instance = part - parts.firstInstance;
      const works = state.phase[instance] === INSTANCE_RUNNING && state.faults[instance] === 0;
      return works && this.isReachable(state.hostOf[instance]);
    }
    if (state.hostPhase[part] !== HOST_UP) return false;
    if (this.dependencies.causesOf(part, "partition") > this.isSevered[part]) return false;
    const { nestedIn } = model.hosts[part];
    return nestedIn === undefined
      ? state.cutOff[part] === 0
      : this.isReachable(parts.firstInstance + nestedIn);
  }
}

function isSlow(speed: number): boolean {
  return speed > 0 && speed < 1;
}
