/** What a person has chosen, changed and broken, and the sites that follow from it. */
import { batch, signal } from "@preact/signals";
import {
  type Act,
  type Deed,
  endOfAct,
  instantAfter,
  secondsOf,
  withAct,
} from "../../../analysis/live/acts.ts";
import type { History } from "../../../analysis/replay/history.ts";
import type { Opening } from "../../contents.ts";
import type { Design } from "../../simulator.ts";
import { Clock } from "./clock.ts";
import { LongRun } from "./long-run.ts";
import { Site } from "./site.ts";
import { CONTENTS, startThread } from "./thread.ts";

export interface Choices {
  readonly opening: Opening;
  readonly text: string;
  /** By path, as in a variant. */
  readonly changes: Readonly<Record<string, unknown>>;
  readonly history: History;
  /** Nothing fails by chance, or by the script of the scenario. */
  readonly isQuiet: boolean;
  /** In what the site beside it differs. */
  readonly beside: Pick<Design, "platform" | "variant"> | undefined;
}

/** As the command wrote it. */
export function choicesOf(opening: Opening): Choices {
  return {
    opening,
    text: opening.written.text,
    changes: {},
    history: opening.history,
    isQuiet: false,
    beside: undefined,
  };
}

export class Session {
  readonly choices = signal(choicesOf(CONTENTS.openings[0]));
  readonly sites = signal<readonly Site[]>([]);
  readonly clock = new Clock(this.sites);
  readonly acts = signal<readonly Act[]>([]);
  /** Choices whose sites are being set up. */
  readonly wanted = signal<Choices | undefined>(undefined);
  /** What could not be done. */
  readonly problem = signal("");
  /** For each deed: the acts before it, and the time, s. */
  readonly #undone: { readonly acts: readonly Act[]; readonly time: number }[] = [];
  readonly #longRuns = new Map<string, LongRun>();
  #shown = new AbortController();
  #coming: AbortController | undefined;

  /** That of the scenario without changes. */
  get asWritten(): LongRun | undefined {
    const choices = choicesOf(this.choices.value.opening);
    return this.#longRuns.get(keyOf(designOf(choices), choices));
  }

  /** Sets the sites up anew. Until they are there, and if they cannot be, those before stay. */
  async choose(some: Partial<Choices>): Promise<void> {
    const choices = { ...(this.wanted.value ?? this.choices.value), ...some };
    const design = designOf(choices);
    const designs = choices.beside === undefined ? [design] : [design, { ...design, ...choices.beside }];
    this.#coming?.abort();
    const coming = new AbortController();
    this.#coming = coming;
    this.wanted.value = choices;
    this.problem.value = "";
    try {
      const sites = await Promise.all(designs.map((one) => this.#open(one, choices, coming.signal)));
      batch(() => this.#show(choices, sites, coming));
    } catch (error) {
      coming.abort();
      this.problem.value = error instanceof Error ? error.message : String(error);
    }
    this.#coming = undefined;
    this.wanted.value = undefined;
  }

  /** The act that keeps a part failed now. */
  holding(part: string): Act | undefined {
    const time = this.clock.time.value;
    return this.acts.value.find(
      (act) => act.verb === "fail" && act.part === part && secondsOf(act.at) <= time && time < endOfAct(act),
    );
  }

  /** Does it now, on all sites, and plays what follows unless more is to be done first. */
  do(deed: Deed, plays: boolean): void {
    const at = instantAfter(this.clock.time.value, this.acts.value);
    batch(() => {
      this.#change(withAct(this.acts.value, { ...deed, at }));
      this.clock.watch(secondsOf(at), secondsOf(at));
      if (!plays) this.clock.pause();
    });
  }

  mend(act: Act): void {
    const mendedAfter = instantAfter(this.clock.time.value, this.acts.value) - act.at;
    const mended = mendedAfter < (act.lasts ?? Infinity) ? { ...act, mendedAfter } : act;
    batch(() => {
      this.#change(this.acts.value.map((one) => (one === act ? mended : one)));
      this.clock.watch(secondsOf(act.at), endOfAct(mended));
    });
  }

  /** Takes back what was done last, and goes to just before it. */
  undo(): void {
    const before = this.#undone.pop();
    if (before === undefined) return;
    batch(() => {
      this.#setActs(before.acts);
      this.clock.seek(before.time);
    });
  }

  #change(acts: readonly Act[]): void {
    this.#undone.push({ acts: this.acts.value, time: this.clock.time.value });
    this.#setActs(acts);
  }

  #setActs(acts: readonly Act[]): void {
    this.acts.value = acts;
    for (const site of this.sites.value) site.setActs(acts);
  }

  async #open(design: Design, choices: Choices, ended: AbortSignal): Promise<Site> {
    const { history, isQuiet } = choices;
    const thread = await startThread(
      isQuiet ? { ...design, overrides: { ...design.overrides, only: "script", script: null } } : design,
      ended,
    );
    const begun = await thread.begin(history);
    const key = keyOf(design, choices);
    const longRun =
      this.#longRuns.get(key) ??
      new LongRun(
        design,
        history.seed,
        begun.model.services.map(({ name }) => name),
        this.clock,
      );
    this.#longRuns.set(key, longRun);
    return new Site(thread, begun, this.clock, longRun);
  }

  #show(choices: Choices, sites: readonly Site[], life: AbortController): void {
    const isNew = this.sites.value.length === 0 || choices.opening !== this.choices.value.opening;
    this.#shown.abort();
    this.#shown = life;
    this.choices.value = choices;
    this.sites.value = sites;
    if (isNew) this.#undone.length = 0;
    this.#setActs(isNew ? [] : this.acts.value);
    this.clock.seek(isNew ? choices.opening.at : this.clock.time.value);
    const needed = [this.asWritten, ...sites.map(({ longRun }) => longRun)];
    for (const longRun of this.#longRuns.values()) if (!needed.includes(longRun)) longRun.stop();
    for (const site of sites) {
      site.work(life.signal);
      // That of thousands of hosts takes long, and is begun on request.
      if (site.plan.scale !== "folded") void site.longRun.start();
    }
  }
}

function designOf({ opening: { written }, text, changes }: Choices): Design {
  return { ...written, text, overrides: { ...written.overrides, ...changes } };
}

function keyOf(design: Design, { history }: Choices): string {
  return JSON.stringify([design, history.seed]);
}

/** There is one on a page. */
export const session = new Session();
export const { clock } = session;
