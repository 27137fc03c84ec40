/**
 * How a plan is learned: in rounds of a few replications, each by the plan that all before have led to. Their sizes are fixed, so
 * that the plan depends on the model and the seed alone.
 */
import type { Model } from "../../model/model.ts";
import { bestPart } from "./effort.ts";
import { addFindings, type Findings, isMostlyBroken, noFindings } from "./findings.ts";
import {
  type BranchPlan,
  eventsOfDemand,
  firstPlan,
  nextPlan,
  scaled,
  timeOfEvents,
  variancesBy,
} from "./plan.ts";
import { type SourceClass, sourceClasses } from "./source-classes.ts";

/** Replications of each round. The last one's plan is as good as final: it tells as well how many replications a run needs. */
const ROUNDS: readonly number[] = [2, 4, 12];

/**
 * Events in branches: as many as in the ordinary history they leave, and at least so many. They leave it so evenly that many of one
 * history tell more than as many of several.
 */
const EVENTS_LEAST = 50_000;

/** Part of them spent on all alike while learning, and afterwards. */
const AROUND_AT_FIRST = 0.5;
const AROUND = 0.1;

/**
 * Where instances can be left in a worse place, perhaps in one history of ten, a dozen may not show it. So before the last round many
 * are simulated with a small part of the branches, if that takes no longer than so many of the others.
 */
const SURVEY = { replications: 48, part: 1 / 32, worth: 6 };

/** What models alike have led to. */
export interface Known {
  readonly plan: BranchPlan;
  readonly part: number;
}

export class Learning {
  private readonly model: Model;
  private readonly sources: readonly SourceClass[];
  private readonly findings: Findings;
  private mayBeLess: boolean;
  /** Of the usual events in branches, so much is worth while. */
  part: number;
  /** Replications of the rounds still to come. */
  left: readonly number[];
  plan: BranchPlan;

  /** With what is `known` the last round is enough. */
  constructor(model: Model, known?: Known) {
    this.model = model;
    this.sources = sourceClasses(model);
    this.findings = noFindings(model.services.length, this.sources.length);
    this.mayBeLess = known === undefined;
    this.part = known?.part ?? 1;
    this.plan = known?.plan ?? firstPlan(this.sources, model.horizon);
    this.left = known === undefined ? ROUNDS : ROUNDS.slice(-1);
  }

  get isMostlyBroken(): boolean {
    return isMostlyBroken(this.findings, this.model.horizon);
  }

  /** What the replications of a round have found, one after the other. */
  add(round: readonly Findings[]): void {
    for (const found of round) addFindings(this.findings, found);
    const wasSurvey = this.left[0] === SURVEY.replications;
    this.left = this.left.slice(1);
    const ordinary = this.findings.ordinaryEvents / this.findings.histories + eventsOfDemand(this.model);
    const events = Math.max(EVENTS_LEAST / timeOfEvents(this.model), ordinary);
    if (this.mayBeLess && (wasSurvey || this.left.length === 0)) this.spendLess(round, ordinary, events);
    const around = this.left.length > 0 && this.part === 1 ? AROUND_AT_FIRST : AROUND;
    this.plan = nextPlan(this.sources, this.findings, this.part * events, around);
    if (this.mayBeLess && !wasSurvey && this.left.length === 1 && this.isWorthASurvey(ordinary, events)) {
      this.left = [SURVEY.replications, ...this.left];
      this.plan = scaled(this.plan, SURVEY.part);
    }
  }

  private isWorthASurvey(ordinary: number, events: number): boolean {
    const { replications, part, worth } = SURVEY;
    return (
      this.model.instances.length > 0 &&
      !this.isMostlyBroken &&
      replications * (ordinary + part * events) <= worth * (ordinary + events)
    );
  }

  /** Where fewer branches off more histories tell more, the last round has as few. */
  private spendLess(round: readonly Findings[], ordinary: number, events: number): void {
    const variances = (plan: BranchPlan) => variancesBy(this.sources, this.findings, plan);
    const usual = nextPlan(this.sources, this.findings, events, AROUND);
    this.part = bestPart(round, variances(this.plan), variances(usual), ordinary, events);
    if (this.part === 1) return;
    this.mayBeLess = false;
    this.left = ROUNDS.slice(-1);
  }
}
