/**
 * Simulates histories off which branches leave: copies of the state as it is, in which something is made to fail, followed
 * until all is well again. So what is rare is seen often, and counts as seldom as it comes. See docs/methods/rare-events.md.
 */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { type Extension, Simulation, type SimulationOptions } from "../simulation.ts";
import { type Beginning, BranchClock } from "./branch-clock.ts";
import { EvenNumbers } from "./even-numbers.ts";
import { type Findings, noFindings } from "./findings.ts";
import { type BranchPlan, EVENTS_OF_A_COPY, firstPlan } from "./plan.ts";
import { Sources } from "./sources.ts";
import { type Departure, depart, type Way } from "./way.ts";

/** A moment that is early enough for what then happens not to have happened, s. */
const JUST_BEFORE = 1e-6;

/**
 * Events in the branches of a replication, ten times what is planned: so many, and so many times those of its ordinary history. Where
 * something is nearly always broken branches do not end, and would multiply.
 */
const EVENTS_MOST = { anyway: 500_000, times: 10 };

export class BranchingSimulation {
  private readonly model: Model;
  private readonly simulation: Simulation;
  private readonly sources: Sources;
  private readonly even: EvenNumbers;
  private readonly clock: BranchClock;
  /** Of the replication under way. */
  private plan: BranchPlan;
  private seed = "";
  private replication = 0;
  private branches = 0;
  private events = 0;
  private ordinaryEvents = 0;
  private findings: Findings;
  /** Of the branches under way; and the branch that is looked for, with the way into it once it is over. */
  private readonly departures: Departure[] = [];
  private wanted = NONE;
  private way: Way | undefined;
  /** By depth, then figure: squares of what branches off the path there have found, summed. */
  private readonly squares: Float64Array[] = [];
  /** The same: what had been counted when the path there began. */
  private readonly before: Float64Array[] = [];

  constructor(model: Model, options: SimulationOptions = {}) {
    this.model = model;
    const parts: { sources?: Sources; even?: EvenNumbers; clock?: BranchClock } = {};
    const extension: SimulationOptions["extension"] = (context, mechanisms): Extension => {
      const { quorums, volumes, failures, commonCauses, flaws, mistakes } = mechanisms;
      const isSettled = () =>
        quorums.areWhole &&
        volumes.areWhole &&
        !failures.isAnyLate &&
        !commonCauses.isSpreading &&
        !flaws.isAnyPending &&
        !mistakes.isAnyPending;
      const sources = new Sources(context, mechanisms);
      const even = new EvenNumbers(sources.classes);
      const clock = new BranchClock(context, sources, even, isSettled);
      Object.assign(parts, { sources, even, clock });
      return { listeners: [clock.episode, clock], isStopped: () => clock.isDue || clock.isOver };
    };
    this.simulation = new Simulation(model, { ...options, extension });
    this.sources = parts.sources as Sources;
    this.even = parts.even as EvenNumbers;
    this.clock = parts.clock as BranchClock;
    this.plan = firstPlan(this.sources.classes, model.horizon);
    this.findings = noFindings(model.services.length, this.sources.classes.length);
  }

  /** Simulates one replication by a plan, the first one unless given; returns the number of events, branches included. */
  run(seed: string, replication: number, plan?: BranchPlan): number {
    this.plan = plan ?? firstPlan(this.sources.classes, this.model.horizon);
    this.seed = seed;
    this.replication = replication;
    this.branches = 0;
    this.events = 0;
    this.squares[0] = new Float64Array(this.findings.figures.length);
    this.simulation.begin(seed, replication);
    this.even.begin(seed, replication, []);
    this.clock.begin(this.plan);
    const ordinary = this.follow(0);
    this.clock.settle();
    this.simulation.end(this.events);
    this.findings.histories++;
    this.findings.ordinaryEvents += ordinary;
    this.findings.events += this.events;
    this.findings.exposure.forEach((_, cell, all) => {
      all[cell] += this.clock.exposure[cell];
    });
    this.simulation.counted().forEach((value, figure) => {
      this.findings.figures[figure] += value;
    });
    return this.events;
  }

  /** Simulates a replication to find the way into one of its branches; undefined when it has no such branch. */
  wayInto(branch: number, seed: string, replication: number, plan: BranchPlan): Way | undefined {
    this.wanted = branch;
    this.way = undefined;
    this.run(seed, replication, plan);
    this.wanted = NONE;
    return this.way;
  }

  /** The rows of all replications since the last call. */
  take(): ColumnBatch[] {
    return this.simulation.take();
  }

  /** What was found in the replications since the last call. */
  takeFindings(): Findings {
    const findings = this.findings;
    this.findings = noFindings(this.model.services.length, this.sources.classes.length);
    return findings;
  }

  /** Of what is made to fail. */
  get classes(): Sources["classes"] {
    return this.sources.classes;
  }

  /** Simulates a path until it is over, with all branches off it; returns its own events. */
  private follow(depth: number): number {
    let events = 0;
    for (;;) {
      if (this.isSpent()) this.clock.spent();
      const more = this.simulation.advance(this.model.horizon);
      events += more;
      this.events += more;
      if (depth === 0) this.ordinaryEvents = events;
      const due = this.clock.takeDue();
      if (due.length === 0) break;
      for (const beginning of due) this.branchOff(depth, beginning);
    }
    return events;
  }

  private isSpent(): boolean {
    const events = this.events + EVENTS_OF_A_COPY * this.branches;
    return this.clock.isSpent || events > EVENTS_MOST.anyway + EVENTS_MOST.times * this.ordinaryEvents;
  }

  private branchOff(depth: number, beginning: Beginning): void {
    const weight = beginning.weight * this.sources.readiness(beginning.source);
    if (weight === 0) return;
    this.simulation.aside(() => this.branch(depth + 1, { ...beginning, weight }));
    this.clock.leave();
  }

  private branch(depth: number, beginning: Beginning): void {
    const { one, count, source, repair, weight } = beginning;
    const { context } = this.simulation;
    const { queue } = context.engine;
    const counted = this.simulation.counted();
    this.before[depth] ??= new Float64Array(counted.length);
    this.squares[depth] ??= new Float64Array(counted.length);
    this.before[depth].set(counted);
    this.squares[depth].fill(0);
    const what = this.sources.classes[one].name;
    const departure = { time: queue.now, branch: this.branches++, what, count, source, repair };
    this.departures.push(departure);
    depart(context, this.departures, this.seed, this.replication);
    this.even.begin(this.seed, this.replication, this.departures);
    this.clock.beginBranch(one, weight * this.sources.drawRepair(source, repair));
    this.sources.fail(source);
    queue.incident = NONE;
    const events = this.follow(depth);
    this.clock.settle();
    this.simulation.cutOff();
    if (departure.branch === this.wanted) this.way = this.wayHere();
    this.departures.pop();
    this.learn(depth, beginning, events, queue.now - departure.time);
  }

  private wayHere(): Way {
    const end = Math.min(this.simulation.context.engine.queue.now, this.clock.idleSince - JUST_BEFORE);
    return { number: this.wanted, departures: [...this.departures], end };
  }

  /**
   * What a branch found: the squares of its figures, less those of the branches off it. That is on average the square of what it
   * would find with ever more of these.
   */
  private learn(depth: number, { situation, one, weight }: Beginning, events: number, seconds: number): void {
    const cell = situation * this.sources.classes.length + one;
    this.findings.branches[cell]++;
    this.findings.branchEvents[cell] += events;
    this.findings.branchSeconds[cell] += seconds;
    this.simulation.counted().forEach((value, figure) => {
      const square = (value - this.before[depth][figure]) ** 2;
      this.findings.squares[figure][cell] += (square - this.squares[depth][figure]) / (weight * weight);
      this.squares[depth - 1][figure] += square;
    });
  }
}
