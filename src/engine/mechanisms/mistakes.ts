/**
 * Operator error during maintenance: the host that was worked on does not come back, or the work hits the wrong one, and
 * something else fails when it begins: another host, or a domain. Each mistake is an incident of its own.
 */
import { sample } from "../../kernel/distributions.ts";
import { NONE } from "../../kernel/none.ts";
import type { FailureProcess } from "../../model/failures.ts";
import { flatten } from "../../model/lists.ts";
import type { Mistake } from "../../model/policies/maintenance.ts";
import { HOST_UP } from "../state/state.ts";
import type { Context } from "./context.ts";
import type { Dependencies } from "./failures/dependencies.ts";
import type { Failures } from "./failures/failures.ts";
import { isHit } from "./is-hit.ts";

export class Mistakes {
  readonly #context: Context;
  readonly #failures: Failures;
  readonly #dependencies: Dependencies;
  /** Of all clusters, one after the other; those of a cluster from #first[cluster] to #first[cluster + 1]. */
  readonly #mistakes: readonly Mistake[];
  readonly #first: Int32Array;
  /** By mistake and host: a timer, and whether it is made. */
  readonly #timer: number;
  readonly #hostStream: Int32Array;
  /** By mistake and process: which of several is hit. */
  readonly #hitStreams: readonly Int32Array[];

  constructor(context: Context, failures: Failures, dependencies: Dependencies) {
    this.#context = context;
    this.#failures = failures;
    this.#dependencies = dependencies;
    const { model, engine } = context;
    const { clusters, hosts, processes } = model;
    this.#mistakes = clusters.flatMap(({ maintenance }) => maintenance.mistakes);
    this.#first = flatten(clusters.map(({ maintenance }) => [...maintenance.mistakes.keys()])).start;
    this.#timer = engine.timers.block(this.#mistakes.length * hosts.length, (at) => this.#happen(at));
    this.#hostStream = new Int32Array(this.#mistakes.length * hosts.length).fill(NONE);
    this.#hitStreams = clusters.flatMap(({ name, maintenance }) =>
      maintenance.mistakes.map(({ of, processes: hit }) =>
        Int32Array.from(of === "another" ? hit : [], (process) =>
          engine.stream(`${name}|mistake|${processes[process].name}`),
        ),
      ),
    );
    clusters.forEach(({ hosts: own }, cluster) => {
      for (let mistake = this.#first[cluster]; mistake < this.#first[cluster + 1]; mistake++) {
        const { name } = processes[this.#mistakes[mistake].processes[0]];
        for (const host of own)
          this.#hostStream[mistake * hosts.length + host] = engine.stream(
            `${hosts[host].name}|mistake|${name}`,
          );
      }
    });
  }

  /** A host has been taken out of service to be worked on. */
  workBegan(host: number): void {
    this.#draw(host, "another");
  }

  /** A host is being put back; what it does by itself at this instant comes after the mistake. */
  workDone(host: number): void {
    this.#draw(host, "host");
  }

  #draw(host: number, of: Mistake["of"]): void {
    const { model, engine, sources } = this.#context;
    const { queue, streams } = engine;
    const { cluster } = model.hosts[host];
    for (let mistake = this.#first[cluster]; mistake < this.#first[cluster + 1]; mistake++) {
      const { of: hit, probability } = this.#mistakes[mistake];
      if (hit !== of) continue;
      const at = mistake * model.hosts.length + host;
      const drawn = streams.uniform(this.#hostStream[at]);
      const isMade = isHit(this.#context, sources.firstMistake + at, probability, drawn);
      const delay = this.#delay(at);
      if (isMade) queue.schedule(this.#timer + at, queue.now + delay);
    }
  }

  /** From the work to what fails by a mistake with a host, s. */
  #delay(at: number): number {
    const { model, engine } = this.#context;
    const { after } = this.#mistakes[Math.floor(at / model.hosts.length)];
    return after === undefined ? 0 : sample(after, engine.streams, this.#hostStream[at]);
  }

  /** Makes a mistake with a host now. What fails at once does so before anything else at this instant. */
  make(at: number): void {
    const { queue } = this.#context.engine;
    const delay = this.#delay(at);
    if (delay === 0) this.#happen(at);
    else queue.schedule(this.#timer + at, queue.now + delay);
  }

  /** Whether a mistake was made from which nothing has failed yet. */
  get isAnyPending(): boolean {
    const { queue } = this.#context.engine;
    return this.#hostStream.some((_, at) => queue.isPending(this.#timer + at));
  }

  #happen(at: number): void {
    const { model, parts, events } = this.#context;
    const mistake = this.#mistakes[Math.floor(at / model.hosts.length)];
    const process = this.#choose(mistake, at % model.hosts.length);
    if (process === NONE) return;
    events.incidentOpened(mistake.cause, parts.ownerOf(model.processes[process]));
    this.#failures.strike(process);
  }

  /** The host's own process; or one of those whose owners are up, any of them alike: the one with the least draw. */
  #choose(mistake: Mistake, host: number): number {
    const { model, engine } = this.#context;
    const { of, processes } = mistake;
    if (of === "host") return processes.find((process) => model.processes[process].subject === host) ?? NONE;
    const streams = this.#hitStreams[this.#mistakes.indexOf(mistake)];
    let chosen = NONE;
    let least = 1;
    for (let i = 0; i < processes.length; i++) {
      const { owner, subject } = model.processes[processes[i]];
      const drawn = engine.streams.uniform(streams[i]);
      // The host that is worked on is not up.
      if (drawn >= least || !this.#isUp(owner, subject)) continue;
      least = drawn;
      chosen = processes[i];
    }
    return chosen;
  }

  #isUp(owner: FailureProcess["owner"], subject: number): boolean {
    return owner === "host"
      ? this.#context.state.hostPhase[subject] === HOST_UP
      : this.#dependencies.isUp(subject);
  }
}
