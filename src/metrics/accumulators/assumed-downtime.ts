/**
 * Accumulates each service's downtime, grouped by the assumed failure rates and repair times that it is
 * proportional to. An outage's frequency is proportional to the rate of every incident in its cut set. It is
 * also proportional to how long each incident before the last leaves the service exposed. The length of each
 * recovery phase is proportional to one assumed duration.
 */
import { entryIn } from "../../kernel/entry-in.ts";
import { NONE } from "../../kernel/none.ts";
import type {
  AssumptionScalingIndex,
  AssumptionScalings,
  CascadeScalings,
  FailureScalings,
  RecoveryScalings,
  ServiceDataScalings,
} from "../../model/uncertainty/assumptions.ts";
import type {
  DowntimeFormula,
  DowntimeTerm,
  SettingDependence,
} from "../../statistics/uncertainty/plausible-range.ts";
import type { TableRows } from "../../tables/batch-rows.ts";
import type { ColumnsOf } from "../../tables/table.ts";
import type { CAUSAL_CHAINS_TABLE, INCIDENTS_TABLE, OUTAGES_TABLE } from "../../tables/tables.ts";

/**
 * The minimum length, in seconds, at which a wait for storage or the management plane counts as a wait for a
 * repair. Shorter waits are I/O pauses, volume detachments and automatic restarts of the management plane.
 */
const REPAIR_WAIT_MIN = 900;
/**
 * If a loss of power lasts longer than this many seconds, the standby generator is taken to have failed, and
 * not merely to be starting.
 */
const STANDBY_FAILED_AFTER = 300;

/**
 * A node in a tree of products of scalings (assumed rates and times). It holds the downtime that is
 * proportional to its product. Each edge of the tree is a scaling, and the node's product consists of the
 * scalings on the path from the root.
 */
class Product {
  seconds = 0;
  squares = 0;
  readonly #extensions = new Map<AssumptionScalingIndex, Product>();

  times(scaling: AssumptionScalingIndex): Product {
    if (scaling === NONE) return this;
    return entryIn(this.#extensions, scaling, () => new Product());
  }

  /**
   * Returns the `Product` that results from multiplying this one by all of `scalings`. Sorts `scalings` in
   * place first, so that equal products are represented by the same object.
   */
  timesAll(scalings: AssumptionScalingIndex[]): Product {
    let product: Product = this;
    if (scalings.some((scaling, i) => i > 0 && scaling < scalings[i - 1])) scalings.sort((a, b) => a - b);
    for (const scaling of scalings) product = product.times(scaling);
    return product;
  }

  terms(factors: readonly AssumptionScalingIndex[] = []): DowntimeTerm[] {
    const longer = [...this.#extensions].flatMap(([scaling, product]) =>
      product.terms([...factors, scaling]),
    );
    return this.seconds > 0
      ? [{ downtime: this.seconds, variance: this.squares, factors }, ...longer]
      : longer;
  }
}

/**
 * Describes how one incident's frequency and duration scale with the assumed values. It is derived from the
 * incident's chain of causes.
 */
interface TracedIncident {
  /** The scalings of the failure mode that determines how long the incident lasts. */
  readonly failure: FailureScalings;
  readonly frequencies: readonly AssumptionScalingIndex[];
  /**
   * How the recovery from a host loss scales with assumptions. It describes the first instance in the chain
   * of causes that went down with its host, and is undefined if there is no such instance.
   */
  readonly recovery: RecoveryScalings | undefined;
  /**
   * The scaling of the time for which the incident keeps the last component of its causal chain down. It is
   * the failure's duration, unless an instance in the chain restarts elsewhere. An automatic restart makes it
   * `NONE`, and a manual restart replaces the duration with the operators' response time.
   */
  readonly exposure: AssumptionScalingIndex;
  readonly restore: AssumptionScalingIndex;
  readonly isOfHost: boolean;
  /**
   * The scalings of the first service in the chain that holds data. Such a service has its own scalings,
   * because responders do not recover it as they would a single VM.
   */
  readonly data: ServiceDataScalings | undefined;
}

const CERTAIN: FailureScalings = {
  cause: NONE,
  frequency: NONE,
  standby: NONE,
  duration: NONE,
  detection: NONE,
  operator: NONE,
  repair: NONE,
};

const UNTRACED: TracedIncident = {
  failure: CERTAIN,
  frequencies: [],
  recovery: undefined,
  exposure: NONE,
  restore: NONE,
  isOfHost: false,
  data: undefined,
};

export class AssumptionDowntimeAccumulator {
  readonly #assumptions: AssumptionScalings;
  /** The failure modes by cause and then by component, where -1 stands for any component. */
  readonly #failures = new Map<number, Map<number, FailureScalings>>();
  readonly #cascades: ReadonlyMap<number, CascadeScalings>;
  readonly #withData: ReadonlyMap<number, ServiceDataScalings>;
  /**
   * For each `AssumptionScalingIndex`, the dependence on the assumed values that the model defines. `#raceOf`
   * appends an entry for each kind of outage that ends with either a repair or a manual failover, whichever
   * comes first.
   */
  readonly #dependences: SettingDependence[];
  readonly #races = new Map<ServiceDataScalings, Map<FailureScalings["times"], AssumptionScalingIndex>>();
  readonly #byService: Product[] = [];

  constructor(assumptions: AssumptionScalings) {
    this.#assumptions = assumptions;
    this.#withData = new Map(assumptions.withData.map((data) => [data.part, data]));
    this.#dependences = [...assumptions.dependences];
    this.#cascades = new Map(assumptions.cascades.map((cascade) => [cascade.part, cascade]));
    for (const failure of assumptions.failures) {
      const byPart = entryIn(this.#failures, failure.cause, () => new Map<number, FailureScalings>());
      for (const part of failure.parts ?? [NONE]) byPart.set(part, failure);
    }
  }

  /** Returns the downtime of `service` as a function of the assumptions. */
  of(service: number): DowntimeFormula {
    const { settings } = this.#assumptions;
    return { settings, dependences: this.#dependences, terms: this.#byService[service]?.terms() ?? [] };
  }

  /**
   * Adds the outage in `row` of `outages`. Rows `from` to `to` (exclusive) of `chains` hold its causes, and
   * `incidents` holds the incidents of the same replications.
   */
  addOutage(
    outages: ColumnsOf<typeof OUTAGES_TABLE>,
    row: number,
    chains: ColumnsOf<typeof CAUSAL_CHAINS_TABLE>,
    from: number,
    to: number,
    incidents: TableRows<typeof INCIDENTS_TABLE>,
  ): void {
    const frequencies: AssumptionScalingIndex[] = [];
    const earlier: TracedIncident[] = [];
    let last = UNTRACED;
    for (let first = from, end = from; first < to; first = end) {
      for (end++; end < to && chains.step[end] !== 0;) end++;
      const incident = this.#trace(chains, first, end);
      for (const frequency of incident.frequencies) frequencies.push(frequency);
      if (outages.repair_s[row] > STANDBY_FAILED_AFTER) frequencies.push(incident.failure.standby);
      if (chains.incident[first] === outages.incident[row]) last = incident;
      else earlier.push(incident);
    }
    const displacedBy = outages.displaced_by[row];
    if (displacedBy !== NONE && !chains.incident.subarray(from, to).includes(displacedBy)) {
      const failure = this.#failureIn(incidents, outages.replication[row], displacedBy);
      frequencies.push(failure.frequency);
      earlier.push({ ...UNTRACED, failure, exposure: failure.duration });
    }
    this.#byService[outages.service[row]] ??= new Product();
    this.#addPhases(this.#byService[outages.service[row]].timesAll(frequencies), last, earlier, outages, row);
  }

  /**
   * Returns the failure mode that started `incident`. The binary search requires rows that are sorted by
   * replication and incident.
   */
  #failureIn(
    { rows, columns }: TableRows<typeof INCIDENTS_TABLE>,
    replication: number,
    incident: number,
  ): FailureScalings {
    const order = (row: number): number =>
      columns.replication[row] - replication || columns.incident[row] - incident;
    let [low, high] = [0, rows];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (order(middle) < 0) low = middle + 1;
      else high = middle;
    }
    return low < rows && order(low) === 0 ? this.#failureOf(columns.cause[low], columns.part[low]) : CERTAIN;
  }

  #failureOf(cause: number, part: number): FailureScalings {
    const byPart = this.#failures.get(cause);
    return byPart?.get(part) ?? byPart?.get(NONE) ?? CERTAIN;
  }

  /**
   * Attributes the duration of each phase of an outage to the product of scalings to which that duration is
   * proportional. The second parameter is the incident that started the outage, and `earlier` holds the
   * incidents that were still ongoing at that time.
   */
  #addPhases(
    frequency: Product,
    { failure, recovery, restore, isOfHost, data }: TracedIncident,
    earlier: readonly TracedIncident[],
    outages: ColumnsOf<typeof OUTAGES_TABLE>,
    row: number,
  ): void {
    let remaining = outages.duration_s[row];
    const add = (product: Product, seconds: number): void => {
      const weighted = outages.weight[row] * seconds;
      product.seconds += weighted;
      product.squares += weighted * weighted;
      remaining -= seconds;
    };
    const waiting = repairWaitSeconds(outages, row);
    // The downtime spent waiting for a repair scales with the full durations of the `earlier` incidents,
    // because such a wait means that no restart has ended the effect of those incidents.
    if (waiting > 0)
      add(
        frequency.timesAll(earlier.map((incident) => incident.failure.duration)).times(failure.repair),
        waiting,
      );
    const exposed = frequency.timesAll(earlier.map(({ exposure }) => exposure));
    const operator = outages.operator_s[row];
    if (operator > 0) {
      const isRestarted =
        recovery?.by === "automatic" && waiting === 0 && (isOfHost || !recovery.fencingNeedsPower);
      if (data !== undefined) {
        // If the outage includes a restore, or there is no failover, the wait scales only with the
        // responders' time. Neither a restart nor a repair of the primary can end a wait for a restore.
        if (outages.restore_s[row] > 0 || data.failover.length === 0)
          add(exposed.times(data.response), operator);
        else add(exposed.times(this.#raceOf(data, failure)), isRestarted ? ifLong(operator) : operator);
      } else if (isRestarted && recovery.stuck)
        add(exposed.times(recovery.stuck.frequency).times(recovery.stuck.duration), operator);
      else add(exposed.times(recovery?.response ?? failure.operator), operator);
    }
    if (recovery === undefined) add(exposed.times(failure.detection), outages.detection_s[row]);
    add(exposed.times(restore), outages.restore_s[row]);
    // A remainder this small is only the rounding error of the sum of the phases, and is ignored.
    if (remaining > 1e-9 * outages.duration_s[row]) add(exposed, remaining);
  }

  /**
   * Returns the scaling of the time until either responders complete a manual failover or the primary is
   * repaired, whichever comes first.
   */
  #raceOf(data: ServiceDataScalings, { times }: FailureScalings): AssumptionScalingIndex {
    if (times === undefined || times.length === 0) return data.response;
    if ([times, data.failover].every(([longest]) => longest.mean === Infinity)) return NONE;
    const races = this.#races.get(data) ?? new Map<FailureScalings["times"], AssumptionScalingIndex>();
    const race = races.get(times) ?? this.#dependences.push({ rivals: [times, data.failover] }) - 1;
    this.#races.set(data, races.set(times, race));
    return race;
  }

  /**
   * Determines which assumed rates and durations an incident's downtime scales with. It follows the causal
   * chain from the incident to the service, which occupies rows `first` to `end` (exclusive).
   */
  #trace({ cause, part }: ColumnsOf<typeof CAUSAL_CHAINS_TABLE>, first: number, end: number): TracedIncident {
    const { firstInstance, recoveryOf, recoveries, firstQuorum, restores } = this.#assumptions;
    const origin = this.#failureOf(cause[first], part[first]);
    const cascade = end > first + 1 ? this.#cascades.get(part[first + 1]) : undefined;
    const triggered = cascade?.needs.includes(part[first]) === false ? cascade.failure : undefined;
    const failure = triggered ?? origin;
    let recovery: RecoveryScalings | undefined;
    let exposure = failure.duration;
    let restore = NONE;
    let data: ServiceDataScalings | undefined;
    for (let row = first + 1; row < end; row++) {
      data ??= this.#withData.get(part[row]);
      const instance = part[row] - firstInstance;
      const quorum = part[row] - firstQuorum;
      if (quorum >= 0 && quorum < restores.length && restore === NONE) restore = restores[quorum];
      // Only an instance that was lost with its host can restart elsewhere.
      if (instance < 0 || instance >= recoveryOf.length || part[row - 1] >= firstInstance) continue;
      const current = recoveries[recoveryOf[instance]];
      recovery ??= current;
      if (current.by === "automatic") exposure = NONE;
      else if (current.by === "operator" && exposure !== NONE) exposure = current.response;
    }
    const frequencies = triggered ? [origin.frequency, triggered.frequency] : [origin.frequency];
    return {
      failure,
      frequencies,
      recovery,
      exposure,
      restore,
      isOfHost: part[first] < firstInstance,
      data,
    };
  }
}

/** Returns the seconds for which the outage in `row` waited for a repair. */
export function repairWaitSeconds(outages: ColumnsOf<typeof OUTAGES_TABLE>, row: number): number {
  return (
    outages.repair_s[row] +
    outages.capacity_s[row] +
    ifLong(outages.storage_s[row]) +
    ifLong(outages.management_s[row])
  );
}

function ifLong(seconds: number): number {
  return seconds >= REPAIR_WAIT_MIN ? seconds : 0;
}
