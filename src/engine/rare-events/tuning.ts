/**
 * The tuning constants of importance sampling, grouped by the file that mainly uses them. Changing one
 * changes the samples, and therefore needs a new `ENGINE_VERSION`.
 */

import { PARAMETER_SAMPLE_HALF_COUNT } from "../../statistics/uncertainty/parameter-samples.ts";
import { DAY } from "../../text/units.ts";

// allocation.ts
/**
 * The number of iterations used to divide the importance-sampling budget. Each iteration shifts injected
 * failures toward those that improve the least precise estimates.
 */
export const BRANCH_ALLOCATION_ITERATIONS = 30;

// branch-clocks.ts
/**
 * The maximum number of branches per demand, such as one start of a generator. Without this limit, a parent
 * path with a large weight could start a very large number of branches.
 */
export const ON_DEMAND_FAILURE_BRANCHES_MAX = 4;
/**
 * A class is frequent if it has at least this many failures per replication in a sector. Only then may its
 * remote failures happen in the background.
 */
export const FREQUENT_FAILURES_PER_REPLICATION = 10;

// branch-plan.ts, least-branches.ts, measured-cells.ts and plan-from-pilot.ts
/**
 * Failures of a class are forced only if each forced failure stands for fewer than this many natural ones.
 * The limit is above 1 because forced failures are evenly spaced, so they give less variance than the same
 * number of natural ones.
 */
export const NATURAL_PER_FORCED_FAILURE_MAX = 2;
/**
 * How many branches a replication starts before any pilot run has provided data. A branch is a copy of the
 * simulation in which importance sampling injects an extra failure.
 */
export const INITIAL_BRANCHES = 300;
/**
 * The number of sectors that `INITIAL_BRANCHES` is meant to cover. A model with more sectors gets
 * proportionally more initial branches.
 */
export const INITIAL_PLAN_BASE_SECTORS = 8;
/**
 * The assumed number of events needed to simulate the consequences of one failure that importance sampling
 * injects. It is used for types of failure that no pilot run has measured.
 */
export const DEFAULT_BRANCH_EVENTS = 100;
/**
 * The cost of saving the simulation state before importance sampling injects a failure, and of restoring it
 * afterward. The unit is the time needed to simulate one event.
 */
export const STATE_COPY_COST_IN_EVENTS = 10;
/**
 * The number of hosts that add 1 to the relative CPU time per event:
 * relative cost = 1 + (largest + 3 * sqrt(others)) / HOSTS_PER_COST_UNIT
 * - `largest` is the number of hosts in the largest sector, and `others` is the number in all other sectors.
 * - `HOSTS_PER_COST_UNIT` was measured with 200 hosts. An event in which 2,000 hosts fail together costs more
 *   than the formula predicts.
 */
export const HOSTS_PER_COST_UNIT = 100;
/**
 * Converts the cost of modeling CPU demand into simulation events. Computing this many demand values (one per
 * instance and hour) takes as long as one event in a small model.
 */
export const DEMAND_STEPS_PER_EVENT = 1000;
/**
 * The computing cost of placing one instance at the start of a replication. The unit is the time needed to
 * simulate one event of a small model.
 */
export const PLACEMENT_COST_IN_EVENTS = 1;
/**
 * The weight of the prior mean, as a number of extra branches. Importance sampling measures the mean impact
 * of each failure class separately in each stratum, and shrinks each of these means toward the prior mean,
 * which is the class's mean across strata.
 */
export const PRIOR_WEIGHT_IN_BRANCHES = 20;
/**
 * Caps a cell's prior mean impact (see `PRIOR_WEIGHT_IN_BRANCHES`) during a failure. The
 * prior may account for at most this share of a statistic's total. Without the cap, a failure class that once
 * completed a rare chain of failures would look harmful in every common state.
 */
export const PRIOR_SHARE_MAX = { deep: 0.1, usual: 0.5 };
/**
 * The largest factor by which a rate of forced failures that several models share may differ from the rate
 * that a model's own pilot chose. It applies in deep strata (see `StrataLayout.isDeep`).
 */
export const SHARED_RATE_RATIO_MAX = 3;
/**
 * The share of the importance-sampling effort that is reserved for injecting failures while nothing else has
 * failed. The rest may go to failures injected during an ongoing one. The reserve guards against a misleading
 * pilot run, which assigns effort by the downtime that follows each injection. A harmless failure injected
 * during a very long outage looks costly, and could otherwise attract all the effort.
 */
export const FIRST_FAILURE_BUDGET_SHARE = 0.3;
/** The share of the effort in weakened groups that follows how frequent and long their failures are. */
export const LIKELY_OVERLAP_BUDGET_SHARE = 0.5;
/** The fewest branches that weaken a group, per equally costly branch that then takes a further member. */
export const FIRST_PER_SECOND_FAILURE_MIN = 0.6;
/**
 * The factor by which the relative variance of outage counts and of infrastructure downtime may exceed that
 * of the other statistics. These two statistics may be less precise because SLOs and the stopping rule do not
 * depend on them.
 */
export const SECONDARY_VARIANCE_RATIO = 3;
/**
 * The limit on how much forced failures may overlap. Each failure class gets a score:
 * score = natural failure rate * mean time to recover
 * - For example, 0.1 crashes per hour with a 2-hour recovery score 0.2.
 * - In each stratum, the scores are added up, smallest first. Classes that take the sum above this limit are
 *   not forced, and occur only naturally.
 */
export const FAILURE_OVERLAP_MAX = 0.7;
/** Remote failures are left to chance above this score, because every few episodes then have one anyway. */
export const REMOTE_FAILURE_OVERLAP_MAX = 0.2;
/**
 * The assumed `probability` that a cell can cause an outage as long as its failures, and the `hitChance` that
 * one branch then shows it. A cell with more than `branchesToRuleOut` branches is taken as measured.
 */
export const UNTRIED_CELL_PRIOR = { probability: 0.1, hitChance: 0.25, branchesToRuleOut: 16 };

// branching-simulation.ts
/**
 * The limit on simulated events per replication, including those in branches (copies of the simulation with
 * an injected failure):
 * limit = base + perNominalEvent * events on the nominal path
 * Branches normally use about a tenth of this or less. Without a limit, they would multiply endlessly in
 * models where something is nearly always failed.
 */
export const REPLICATION_EVENT_LIMIT = { base: 500_000, perNominalEvent: 10 };
/** A natural failure in a branch is a fluke if a branch of that length expects fewer than this many. */
export const FLUKE_CHANCE_MAX = 0.1;

// countdowns.ts
/**
 * Within a branch, the frequency of a branch stream halves after this many nested branches, so that a long
 * branch does not start too many of them. Expected rather than actual branches are counted, because halving
 * the frequency right after an actual branch would bias the estimate.
 */
export const SUB_BRANCHES_PER_RATE_HALVING = 8;

// crew-waits.ts
/**
 * A failure counts as rare if it occurs fewer than this many times per replication on average. A run of the
 * minimum length may then miss it.
 */
export const RARE_FAILURES_PER_REPLICATION = 1 / 3;
/**
 * A mean wait for a repair crew is negligible if it is less than this share of the crew's shortest mean
 * repair time.
 */
export const NEGLIGIBLE_CREW_WAIT_FRACTION = 0.01;

// disturbances.ts
/**
 * A new failure does not count toward the stratum if it is at least this many times as frequent as the first
 * failure in progress. For example, a weekly host crash during a once-a-decade power outage leaves the
 * failure count at 1, so frequent failures do not hide rare ones.
 */
export const BACKGROUND_FAILURE_RATE_RATIO = 10;

// episodes.ts
/** The maximum number of incidents tracked per episode. Further incidents do not delay its end. */
export const INCIDENTS_PER_EPISODE_MAX = 16;
/**
 * How long to wait before checking again whether an episode's background work is done (`isSettled`), as a
 * fraction of the episode's duration so far.
 */
export const POLL_DELAY_EPISODE_FRACTION = 0.1;
/**
 * The minimum wait before checking again whether an episode's background work is done (`isSettled`), in
 * seconds.
 */
export const EPISODE_POLL_SECONDS_MIN = 60;

// exploration.ts
/**
 * The limit on a failure's injection rate, as a multiple of its natural rate. It applies to the part of
 * importance sampling's effort that is spread evenly over all kinds of failure and system states. Without the
 * limit, a state that the system is hardly ever in would get its whole share of injections in one short
 * burst.
 */
export const MAX_OVERSAMPLING = 1e6;
/**
 * The minimum number of branches per replication for exploring a rare combination of system state and failure
 * class. With fewer branches, the pilot cannot measure the states that follow the failure, and the run would
 * start bursts of branches in those states.
 */
export const EXPLORATION_BRANCHES_MIN = 0.5;
/** The largest factor by which exploration concentrates a cell's branches on a brief part of its stratum. */
export const EXPLORATION_FOCUS_MAX = 30;

// failure-sequences.ts and sequence-coverage.ts
/**
 * A sequence has at most `length` failures, and begins with one of the group's `classes` least available
 * classes. It is among the likeliest if it has more than `share` of the downtime of the group's sequences.
 */
export const LIKELIEST_SEQUENCES = { length: 6, classes: 6, share: 0.02 };
/**
 * The samples of each step of a sequence per replication: an equal part of `total`, between `least` and
 * `most`. A run then needs 8 to 25 replications to expect ten.
 */
export const SEQUENCE_SAMPLES = { least: 0.4, most: 1.25, total: 150 };
/**
 * A plan covers a sequence that could add more than `downtimeShare` to a service's downtime. Other failures
 * share its cells, each of which gets at most `branchesPerStep` for each step in it, and `branchesPerCell` in
 * all.
 */
export const SEQUENCE_COVERAGE = { downtimeShare: 0.005, branchesPerStep: 30, branchesPerCell: 300 };

// lasting-effects.ts
/**
 * A lasting effect is negligible if it adds less than this share of the service's downtime or degraded time.
 */
export const NEGLIGIBLE_EFFECT_FRACTION = 0.02;
/**
 * The number of natural failures with a lasting effect that a run must expect to see before its confidence
 * interval accounts for that effect.
 */
export const HARMFUL_FAILURES_PER_RUN_MIN = 10;
/**
 * A class's branches may run until the horizon only if it has at most this many expected failures per
 * replication and sector. Such branches can overestimate the class's harm by a relative error of half that
 * expected number.
 * - `own` applies if the model's own pilot found the lasting effect.
 * - `adopted` applies to a class taken over from a similar model. This limit is higher, to preserve common
 *   random numbers.
 */
export const FOLLOWED_CLASS_FAILURES_MAX = { own: 0.02, adopted: 0.05 };

// look-ahead.ts
/**
 * The number of checks after which the look-ahead (look-ahead.ts) halves the fraction of branches that it
 * checks. The halving repeats, which limits the cost of the look-ahead.
 */
export const LOOK_AHEADS_PER_HALVING = 100;

// missing-copies.ts
/**
 * The maximum number of services for which `MissingCopyTracker` tracks missing copies of data. The number is
 * limited because each tracked service is examined after every event during a failure.
 */
export const COPY_TRACKED_SERVICES_MAX = 16;

// outage-prescan.ts
/**
 * The size of an outage prescan:
 * - `rounds`: the maximum number of replications that are averaged.
 * - `events`: the computing budget, as a number of events in a small model.
 * - `branches`: the target number of branches per round for each failure class in each state. A class that
 *   has more members than this gets one branch per member.
 * - `branchesMin`: the minimum number of branches that force each class as the only failure, regardless of
 *   the budget.
 * - `deepFactor`: the multiplier on the number of branches in states with two or more failures.
 */
export const OUTAGE_PRESCAN_SIZE = {
  rounds: 4,
  events: 100_000,
  branches: 12,
  branchesMin: 3,
  deepFactor: 2,
};

// pilot-planner.ts
/**
 * The number of replications in each round of the pilot. Each round explores states with one more
 * simultaneous failure than the previous round. `deep` applies to models with deep strata, `large` to other
 * models that exceed `LARGE_MODEL_EVENTS`, and `usual` to the rest.
 */
export const PILOT_ROUND_REPLICATIONS = { usual: [1, 2, 4], large: [1, 1, 2], deep: [2, 4, 12] } as const;
/**
 * A model counts as large if its nominal path takes more CPU time than this many events take in a model with
 * few hosts.
 */
export const LARGE_MODEL_EVENTS = 100_000;
/**
 * The number of branches per replication in each pilot round after the first. A round runs more branches if
 * this number would cost less than the nominal path.
 * branches = max(least, perClass * number of failure classes)
 */
export const BRANCHES_AFTER_FIRST_ROUND = { least: 100, perClass: 15 };
/**
 * Configures the extra pilot rounds of a model that needs a long run:
 * - `growth`: the factor by which each round's branch budget exceeds the previous one.
 * - `rounds`: the maximum number of extra rounds.
 * - `share`: the maximum cost of the whole pilot, as a fraction of a default-precision run.
 * - `events`: the maximum cost of the whole pilot, in events of a small model.
 */
export const EXTRA_PILOT_ROUND_SETTINGS = { growth: 3, rounds: 3, share: 0.2, events: 4_000_000 };
/**
 * The pilot needs no extra rounds once both of these limits are met:
 * - `variance`: the largest relative variance of the pilot's own estimates.
 * - `doubt`: the largest fraction by which the run's predicted cost may rise when the forecast allows for
 *   outages that the pilot may have missed.
 */
export const PILOT_STOPPING_LIMITS = { variance: 0.05, doubt: 0.3 };
/**
 * Configures the extra pilot rounds that explore deep strata, each with `replications` replications. Each
 * round reaches one more simultaneous failure. They stop after `rounds` rounds, or once the plan would
 * explore no new stratum.
 */
export const DEEP_EXPLORATION_ROUNDS = { replications: 2, rounds: 4 };
/**
 * The full event budget for the branches of a replication. It is the larger of `least` events and
 * `perNominalEvent` times the cost of the nominal path. `least` applies to a small model, and is scaled down
 * where events cost more. Branches within a replication are evenly spaced. They therefore give less variance
 * than the same number of branches spread over several replications.
 */
export const BRANCH_EVENT_BUDGET = { least: 50_000, perNominalEvent: 2 };
/**
 * The shares of the budget that guard against harmful failures that the pilot has missed (see
 * `SafeguardBudgetShares`). `EARLY_SAFEGUARD_BUDGET_SHARES` applies to the pilot's initial rounds,
 * `LATE_SAFEGUARD_BUDGET_SHARES` to the rounds that `EXTRA_PILOT_ROUND_SETTINGS` adds, and
 * `FINAL_SAFEGUARD_BUDGET_SHARES` to the final plan.
 */
export const EARLY_SAFEGUARD_BUDGET_SHARES = { evenShare: 0.5, waryShare: 0.9 };
export const LATE_SAFEGUARD_BUDGET_SHARES = { evenShare: 0.2, waryShare: 0.9 };
export const FINAL_SAFEGUARD_BUDGET_SHARES = { evenShare: 0.1, waryShare: 0.3 };
/**
 * The settings of the variance round, an optional extra round of the pilot that measures how much
 * replications differ from one another. A rare event with lasting effects, such as two quorum members ending
 * up in one rack, is easily missed in a dozen replications. This round therefore runs more `replications`,
 * each injecting only a `fraction` of the planned failures. It is skipped if it would cost more than
 * `maxCost` regular replications.
 */
export const VARIANCE_ROUND = { replications: 48, fraction: 1 / 32, maxCost: 6 };
/**
 * The expected number of replications with an unlucky placement that a run must reach before it may stop. A
 * shorter run might see no such placement and stop early on an unreliable sample variance.
 */
export const UNLUCKY_PLACEMENTS_PER_RUN = 10;
/** The minimum number of replications from which the variance between replications is estimated. */
export const VARIANCE_REPLICATIONS_MIN = 12;
/**
 * How many scale factors (1, 1/2 and so on down to 1/32) are tried when deciding whether importance sampling
 * should inject fewer failures than planned.
 */
export const BRANCH_FRACTION_CANDIDATE_COUNT = 6;

// pilot-statistics.ts
/** A service's outages count as rare if their mean number per replication is below this limit. */
export const RARE_OUTAGES_PER_REPLICATION = 0.3;

// plan-forecast.ts
/** The default minimum number of replications in a run with a precision goal. */
export const REPLICATIONS_MIN = 30;
/** The relative variance (variance / mean^2) of a run's mean downtime at the default precision of ±5 %. */
export const DEFAULT_TARGET_VARIANCE = 0.0006;
/**
 * The relative variance of the mean downtime that the importance sampling plan of each design in a sweep aims
 * for. It corresponds to a precision of ±10 %.
 */
export const SWEEP_TARGET_VARIANCE = 4 * DEFAULT_TARGET_VARIANCE;
/**
 * The largest fraction of the full branch budget (`BRANCH_EVENT_BUDGET`) that one design of a sweep may use
 * for its own plan, or for an extra round of its pilot.
 */
export const SWEEP_BRANCH_BUDGET_SHARE = 0.4;
/**
 * The assumed factor by which systematic (evenly spaced) sampling reduces the variance. The predicted
 * variance assumes independent samples, so it is divided by this factor. Measured factors on the bundled
 * scenarios range from 2 to 13.
 */
export const SYSTEMATIC_SAMPLING_GAIN = 3;
/**
 * Limits how far a branch plan is scaled down. A smaller plan saves needless work in a run with a loose
 * precision goal. The scaled plan must reach the default precision within these limits:
 * - `cost`: the maximum cost of the run, as a multiple of its cost with the cheapest plan size.
 * - `replications`: the maximum number of replications.
 * - `withUnknowns`: replaces `replications` if parameters are uncertain. It leaves a margin so that the first
 *   pass of `PARAMETER_SAMPLE_HALF_COUNT` replications suffices.
 */
export const PLAN_SCALE_DOWN_LIMITS = {
  cost: 1.2,
  replications: 300,
  withUnknowns: 0.6 * PARAMETER_SAMPLE_HALF_COUNT,
};
/**
 * A plan is never scaled down below this many branch events per replication, so that rare causes still
 * appear.
 */
export const BRANCH_EVENTS_MIN = 2000;
/**
 * A lower limit for scaling down a replication's branches: their cost as a fraction of the cost of the
 * nominal path. This limit applies in a sweep, or when the downtime is negligible. Otherwise the limit is 1.
 */
export const RELAXED_BRANCH_COST_SHARE_MIN = 0.5;
/** The factor by which a branch plan's rates are multiplied at each step of the search for a smaller plan. */
export const PLAN_SCALE_DOWN_STEP = 0.8;
/** A plan that needs many replications may grow until its branches cost this many times the nominal path. */
export const GROWN_BRANCH_COST_RATIO_MAX = 8;

// probes.ts
/**
 * A probe injects its failure within this initial fraction of the observed time, which leaves time for the
 * effect to show.
 */
export const PROBE_INJECTION_TIME_SHARE = 0.1;
/** The first value of the quasi-random sequences that choose which component a probe fails, and when. */
export const PROBE_SEQUENCE_START = 0.25;
/**
 * A probe's effect counts as real if its mean square exceeds this multiple of the variance between the same
 * replications without the added failure (the baselines).
 */
export const PROBE_SIGNAL_TO_NOISE_MIN = 100;
/**
 * The minimum number of baseline replications needed to estimate the variance between them. Probes are
 * compared with these replications.
 */
export const PROBE_BASELINES_MIN = 3;

// regular-causes.ts

/**
 * The failure probability p above which treating failures as a Poisson process causes a noticeable error.
 * That approximation misstates the chance of a failure by a relative error of about p / 2.
 */
export const POISSON_CHANCE_MAX = 0.04;

// relevance/
/**
 * A redundant group is small if it has at most `members` members, or their clusters at most that many hosts.
 * A group other than a datastore is also small if it can lose at most `tolerance` members.
 */
export const SMALL_GROUP_MAX = { members: 9, tolerance: 2 };
/** A large group counts as weakened once its margin is at most this many times its lost members. */
export const WEAKENED_MARGIN_RATIO = 3;
/**
 * In a group with more members than this, the lost members get the relevance of the others. Telling them
 * apart would take a pass over the group for each change.
 */
export const TRACKED_GROUP_MEMBERS_MAX = 64;

// scheduled-outages.ts

/**
 * Sets the lead time, which is the period before a scripted event that already counts as a scheduled outage.
 * The lead time and `most` are in seconds.
 * lead time = min(`repairs` * typical repair time, `most`)
 */
export const SCRIPTED_EVENT_LEAD_TIME = { repairs: 3, most: 7 * DAY };
/**
 * The largest lead time of planned work, as a share of its interval. A failure that lasts longer meets the
 * work often enough by chance.
 */
export const WORK_LEAD_TIME_SHARE_MAX = 0.02;

// similar-services.ts
/** The fewest services of one sector that are pooled. A pilot can measure fewer than these one by one. */
export const POOLED_NEIGHBORS_MIN = 4;

// source-classes.ts
/**
 * A failure source gets a separate class if a similar source fails more than this many times as often. This
 * ensures that probes test the rare source too.
 */
export const SEPARATE_CLASS_RATE_RATIO = 10;
/**
 * The assumed cost of a mass outage, which is an outage of at least `sectors` whole sectors. The formula's
 * last factor, in parentheses, is the cost of attributing the downtime:
 * events = `perInstance` * affected instances * (affected sectors / `sectors`)
 */
export const MASS_OUTAGE_COST_MODEL = { sectors: 8, perInstance: 2 };
/**
 * Hosts that form a quorum, or that a service requires, get their own class if they make up less than this
 * share of their cluster. Otherwise the probes for lasting effects would hardly ever pick one.
 */
export const SEPARATE_CLASS_HOST_FRACTION = 1 / 6;
/**
 * Importance sampling injects a rollout failure only if its natural probability per rollout is at most this
 * value. The yearly statistics treat injected failures as a Poisson process. That turns a probability p into
 * 1 - exp(-p), which is accurate only for small p.
 */
export const FORCED_ROLLOUT_FAILURE_CHANCE_MAX = 0.1;

// strata.ts
/**
 * The maximum number of values, at 8 bytes each, in pilot statistics with deep strata. A model that would
 * need more does not use deep strata.
 */
export const DEEP_STRATA_VALUE_COUNT_MAX = 2_000_000;

// stuck-starts.ts
/**
 * Limits the instances for which importance sampling forces stuck starts. If all such instances of a sector
 * restart at once, the expected number of stuck starts must not exceed this value.
 */
export const EXPECTED_STUCK_STARTS_MAX = 0.3;

// unforced-effects.ts

/**
 * A probe raises the probability of a failure on demand until this many such failures are expected in the
 * probe.
 */
export const EXPECTED_FAILURES_PER_PROBE = 3;

// unlucky-placements.ts
/**
 * Limits the number of placements that are screened. The lowest of three caps applies:
 * - `placements`
 * - `components` / (hosts + instances)
 * - max(`least`, `perPairOfHosts` * hosts^2), because with few hosts no placement is very rare.
 */
export const PLACEMENT_SCREENING_LIMITS = {
  placements: 2000,
  components: 500_000,
  perPairOfHosts: 5,
  least: 100,
};
/**
 * Placements with at least this probability do not count as unlucky, because an ordinary pilot is likely to
 * sample them.
 */
export const COMMON_PLACEMENT_PROBABILITY = 1 / 6;
/** The rarest placements are ignored if together they account for less than this share of the downtime. */
export const NEGLIGIBLE_PLACEMENT_SHARE = 0.02;
/** The pilot run examines the unlucky placements of at most this many services. */
export const UNLUCKY_PLACEMENT_SERVICES_MAX = 3;
/**
 * The number of unlucky placements that the pilot run simulates for each service that it examines (see
 * `UNLUCKY_PLACEMENT_SERVICES_MAX`).
 */
export const UNLUCKY_PLACEMENT_EXAMPLES = 3;
