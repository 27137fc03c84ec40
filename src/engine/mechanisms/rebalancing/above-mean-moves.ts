/**
 * The `above-mean` rebalancing strategy, modeled on the profile KubeVirtRelieveAndMigrate of OpenShift 4.21.
 * Each host has a score in whole percent. A host is underutilized at or below the mean score, overutilized
 * above the mean plus the policy's `deviation`, and appropriately utilized in between. Soft taints make the
 * scheduler try these three tiers in order.
 *
 * A run evicts from the overutilized hosts, highest score first, up to its limits. Prometheus reports no
 * usage per pod, so the run never notices that a host is already relieved.
 */
import { NONE } from "../../../kernel/none.ts";
import { sortRange } from "../../../kernel/sort-positions.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "../placement/options.ts";
import type { ClusterLoadView } from "./balance.ts";
import { EvictionMoveFinder } from "./eviction-moves.ts";
import { EXCLUDED_HOST_LOAD } from "./loads.ts";

/** The tolerance for rounding errors in a score, in percent. */
const ROUNDING = 1e-7;

/** The factor on the distance from the mean in the score of CPU and memory (prometheusrule.yaml, "k3"). */
const AMPLIFICATION = 3;

export class AboveMeanMoveFinder extends EvictionMoveFinder {
  /** The score of the host at each position when the current run began. */
  private readonly scores: Float64Array;
  private meanScore = 0;
  /** The highest score of a host that is not overutilized. */
  private limit = 0;
  /** The highest score of the hosts that the scheduler currently tries. */
  private tier = 0;

  private readonly isInTier = (host: number): boolean =>
    host !== this.source && this.scores[this.balance.state.positionOf(host)] <= this.tier;

  constructor(balance: ClusterLoadView) {
    super(balance);
    this.scores = new Float64Array(balance.hosts.length);
  }

  begin(): void {
    const { balance, scores, sources } = this;
    balance.measure();
    this.meanScore = this.scoreHosts() + ROUNDING;
    this.limit = this.meanScore + 100 * balance.policy.deviation;
    this.sourceCount = 0;
    for (let position = 0; position < scores.length; position++)
      if (scores[position] > this.limit && scores[position] !== EXCLUDED_HOST_LOAD)
        sources[this.sourceCount++] = position;
    if (this.sourceCount > 1)
      sortRange(
        sources,
        0,
        this.sourceCount,
        (a, b) => scores[a] - scores[b] || balance.loads.compareTied(a, b),
      );
  }

  find(): boolean {
    for (; this.sourceCount > 0; this.sourceCount--) {
      this.source = this.balance.hosts[this.sources[this.sourceCount - 1]];
      if (this.selectInstance()) return true;
    }
    return false;
  }

  protected scheduledHost(instance: number): number {
    for (const tier of [this.meanScore, this.limit, Infinity]) {
      this.tier = tier;
      const host = this.balance.uses.placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, this.isInTier);
      if (host !== NONE) return host;
    }
    return NONE;
  }

  /**
   * Fills `scores`, and returns their mean. A score is the CPU load, or under `countsMemory` the amplified
   * distance by which CPU and memory lie above their means. A load above 100 % stands for the pressure that
   * Linux would report.
   */
  private scoreHosts(): number {
    const { scores } = this;
    const { load, mean, count } = this.balance.loads;
    const { memoryShare } = this.balance.meter;
    const meanMemory = memoryShare === undefined ? 0 : this.meanOf(memoryShare);
    for (let position = 0; position < load.length; position++) {
      let share = load[position];
      if (memoryShare !== undefined && share !== EXCLUDED_HOST_LOAD) {
        const cpu = Math.max(0, share - mean);
        const memory = Math.max(0, memoryShare[position] - meanMemory);
        share = Math.min(1, AMPLIFICATION * Math.sqrt(cpu * cpu + memory * memory));
      }
      scores[position] = Math.floor(100 * share + ROUNDING);
    }
    return count === 0 ? 0 : this.meanOf(scores);
  }

  /** Returns the mean of `values` over the hosts that take part in rebalancing. */
  private meanOf(values: Float64Array): number {
    const { load, count } = this.balance.loads;
    let sum = 0;
    for (let position = 0; position < load.length; position++)
      if (load[position] !== EXCLUDED_HOST_LOAD) sum += values[position];
    return sum / count;
  }
}
