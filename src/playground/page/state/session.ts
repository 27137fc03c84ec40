/**
 * Holds the state of a playground session: the user's choices, edits and injected faults, and the resulting
 * simulations (one `DisplayedSimulation` each).
 */
import { batch, computed, effect, signal } from "@preact/signals";
import {
  endOfFault,
  type InjectedFault,
  nextUnusedActionTimeMs,
  scriptSecondsFromMilliseconds,
  type UserAction,
  withInjectedFault,
} from "../../../analysis/interactive/injected-faults.ts";
import type { Problem } from "../../../scenario/load/problems.ts";
import type { PlaygroundDesign } from "../../simulator.ts";
import { designOf, hasEdits, initialChoicesOf, type SessionChoices, sideLabelsOf } from "./choices.ts";
import { PlaybackClock } from "./clock.ts";
import { LongRunEstimator } from "./long-run.ts";
import { savedWork, saveWork, type UndoStep } from "./saved-work.ts";
import { DisplayedSimulation } from "./site.ts";
import { editInWorker, InvalidDesignError, PAGE_DATA, startSimulationWorker } from "./thread.ts";

const NO_PROBLEMS: readonly Problem[] = [];

class PlaygroundSession {
  readonly choices = signal(initialChoicesOf(PAGE_DATA.openings[0]));
  readonly sites = signal<readonly DisplayedSimulation[]>([]);
  readonly clock = new PlaybackClock(this.sites);
  readonly faults = signal<readonly InjectedFault[]>([]);
  /** The user's latest choices while their simulations are still being set up, and otherwise undefined. */
  readonly pending = signal<SessionChoices | undefined>(undefined);
  /** The error message to display, or an empty string if there is none. */
  readonly problem = signal("");
  /** The text in the YAML editor, which may not have been applied. */
  readonly draft = signal(this.choices.value.text);
  /** The warnings about the fairness of the comparison on display. */
  readonly comparisonWarnings = signal<readonly string[]>([]);
  /** The problems of the text in the YAML editor, if the user has tried to apply that very text. */
  readonly draftProblems = computed(() => {
    const { text, problems } = this.#rejected.value;
    return text === this.draft.value ? problems : NO_PROBLEMS;
  });
  /** Whether an edit or a choice has not reached the simulations yet. */
  readonly isBusy = computed(() => this.pending.value !== undefined || this.#openFieldEdits.value > 0);
  readonly #openFieldEdits = signal(0);
  readonly #rejected = signal({ text: "", problems: NO_PROBLEMS });
  readonly #undoSteps = signal<readonly UndoStep[]>([]);
  /** The latest edit of a field. Each starts from the text that the previous one has left. */
  #fieldEdit: Promise<unknown> = Promise.resolve();
  readonly #longRuns = new Map<string, LongRunEstimator>();
  #shown = new AbortController();
  #coming: AbortController | undefined;

  /**
   * The background estimate of long-term availability for the scenario without the user's edits, if one has
   * been created.
   */
  get originalLongRun(): LongRunEstimator | undefined {
    const choices = initialChoicesOf(this.choices.value.opening);
    return this.#longRuns.get(keyOf(designOf(choices), choices));
  }

  /** Whether choosing another scenario would discard edits, typed text or injected faults. */
  get hasWork(): boolean {
    const choices = this.choices.value;
    return hasEdits(choices) || this.draft.value !== choices.text || this.faults.value.length > 0;
  }

  /** Opens the first scenario, or the work from before a reload, and saves all later work. */
  async start(): Promise<void> {
    const saved = await savedWork();
    await this.choose(saved?.choices ?? {});
    batch(() => {
      this.draft.value = saved?.draft ?? this.draft.value;
      this.#undoSteps.value = saved?.undoSteps ?? [];
      if (saved?.faults.length) this.#setFaults(saved.faults);
    });
    effect(() =>
      saveWork({
        choices: this.choices.value,
        draft: this.draft.value,
        faults: this.faults.value,
        undoSteps: this.#undoSteps.value,
      }),
    );
  }

  /** Applies a choice, and shows any error above the page. */
  async choose(updates: Partial<SessionChoices>): Promise<void> {
    this.problem.value = (await this.#rebuild(updates))?.message ?? "";
  }

  /** Simulates the text in the YAML editor, with all edits of fields. Returns whether it is valid. */
  async applyDraft(): Promise<boolean> {
    await this.#fieldEdit;
    const isShown = this.draft.value === this.choices.value.text && this.pending.value === undefined;
    return isShown || (await this.#simulateDraft());
  }

  async #simulateDraft(): Promise<boolean> {
    const text = this.draft.value;
    const error = await this.#rebuild({ text });
    const problems = error instanceof InvalidDesignError ? error.problems : NO_PROBLEMS;
    if (error !== undefined && problems.length === 0) this.problem.value = error.message;
    this.#rejected.value = { text, problems };
    return error === undefined;
  }

  /** Writes `value` at `path` into the text and applies it, or returns the problems that this would cause. */
  setField(path: string, value: unknown): Promise<readonly Problem[]> {
    const edit = async (): Promise<readonly Problem[]> => {
      const text = this.draft.value;
      const outcome = await editInWorker(designOf({ ...this.choices.value, text }), { [path]: value });
      if (this.draft.value !== text) return edit();
      if ("problems" in outcome) return outcome.problems;
      this.draft.value = outcome.text;
      void this.#simulateDraft();
      return NO_PROBLEMS;
    };
    this.#openFieldEdits.value++;
    const done = this.#fieldEdit.then(edit, edit).finally(() => this.#openFieldEdits.value--);
    this.#fieldEdit = done;
    return done;
  }

  discardEdits(): void {
    this.draft.value = initialChoicesOf(this.choices.value.opening).text;
    void this.applyDraft();
  }

  /**
   * Applies `updates` to the user's choices and rebuilds the simulations. The previous simulations stay on
   * display until the new ones are ready. If rebuilding fails, they remain, and the error is returned.
   */
  async #rebuild(updates: Partial<SessionChoices>): Promise<Error | undefined> {
    const choices = { ...(this.pending.value ?? this.choices.value), ...updates };
    const design = designOf(choices);
    const designs = choices.beside === undefined ? [design] : [design, { ...design, ...choices.beside }];
    this.#coming?.abort();
    const coming = new AbortController();
    this.#coming = coming;
    this.pending.value = choices;
    this.problem.value = "";
    try {
      const sites = await Promise.all(
        designs.map((siteDesign) => this.#open(siteDesign, choices, coming.signal)),
      );
      const labels = sideLabelsOf(choices, sites[0].begun.platform);
      const warnings = await sites[0].thread.comparisonWarnings(
        sites.map(({ begun }, i) => ({ run: { ...begun.equipment, scenario: { name: labels[i] } } })),
      );
      batch(() => {
        this.comparisonWarnings.value = warnings;
        this.#show(choices, sites, coming);
      });
      return undefined;
    } catch (error) {
      coming.abort();
      return error instanceof Error ? error : new Error(String(error));
    } finally {
      this.#coming = undefined;
      this.pending.value = undefined;
    }
  }

  /** Returns the injected fault that keeps the component named `part` failed at the current time, if any. */
  activeFault(part: string): InjectedFault | undefined {
    const time = this.clock.time.value;
    return this.faults.value.find(
      (fault) =>
        fault.verb === "fail" &&
        fault.part === part &&
        scriptSecondsFromMilliseconds(fault.at) <= time &&
        time < endOfFault(fault),
    );
  }

  /**
   * Applies `action` to every simulation on the page at the current time. Playback continues if `plays` is
   * true, and otherwise pauses so that the user can inject more faults.
   */
  inject(action: UserAction, plays: boolean): void {
    const at = nextUnusedActionTimeMs(this.clock.time.value, this.faults.value);
    batch(() => {
      this.#change(withInjectedFault(this.faults.value, { ...action, at }));
      this.clock.watch(scriptSecondsFromMilliseconds(at), scriptSecondsFromMilliseconds(at));
      if (!plays) this.clock.pause();
    });
  }

  repair(fault: InjectedFault): void {
    const repairedAfter = nextUnusedActionTimeMs(this.clock.time.value, this.faults.value) - fault.at;
    const repaired = repairedAfter < (fault.lasts ?? Infinity) ? { ...fault, repairedAfter } : fault;
    batch(() => {
      this.#change(this.faults.value.map((existing) => (existing === fault ? repaired : existing)));
      this.clock.watch(scriptSecondsFromMilliseconds(fault.at), endOfFault(repaired));
    });
  }

  /** Undoes the most recent action and moves to the time just before it. */
  undo(): void {
    const before = this.#undoSteps.value.at(-1);
    if (before === undefined) return;
    batch(() => {
      this.#undoSteps.value = this.#undoSteps.value.slice(0, -1);
      this.#setFaults(before.faults);
      this.clock.seek(before.time);
    });
  }

  #change(faults: readonly InjectedFault[]): void {
    const step = { faults: this.faults.value, time: this.clock.time.value };
    this.#undoSteps.value = [...this.#undoSteps.value, step];
    this.#setFaults(faults);
  }

  #setFaults(faults: readonly InjectedFault[]): void {
    this.faults.value = faults;
    for (const site of this.sites.value) site.setFaults(faults);
  }

  async #open(
    design: PlaygroundDesign,
    choices: SessionChoices,
    ended: AbortSignal,
  ): Promise<DisplayedSimulation> {
    const { history, isQuiet } = choices;
    const thread = await startSimulationWorker({ ...design, isQuiet }, ended);
    const begun = await thread.begin(history);
    const key = keyOf(design, choices);
    const longRun = this.#longRuns.get(key) ?? new LongRunEstimator(design, history.seed, this.clock);
    this.#longRuns.set(key, longRun);
    return new DisplayedSimulation(thread, begun, this.clock, longRun);
  }

  #show(choices: SessionChoices, sites: readonly DisplayedSimulation[], life: AbortController): void {
    const isNew = this.sites.value.length === 0 || choices.opening !== this.choices.value.opening;
    this.#shown.abort();
    this.#shown = life;
    this.choices.value = choices;
    this.sites.value = sites;
    if (isNew) this.#undoSteps.value = [];
    if (isNew) this.draft.value = choices.text;
    this.#setFaults(isNew ? [] : this.faults.value);
    this.clock.seek(isNew ? choices.opening.at : this.clock.time.value);
    const needed = [this.originalLongRun, ...sites.map(({ longRun }) => longRun)];
    for (const longRun of this.#longRuns.values()) if (!needed.includes(longRun)) longRun.stop();
    for (const site of sites) {
      site.work(life.signal);
      // Estimating availability is slow with hundreds of hosts (the "folded" scale), so at that scale the
      // estimate starts only on request.
      if (site.plan.scale !== "folded") void site.longRun.start();
    }
  }
}

function keyOf(design: PlaygroundDesign, { history }: SessionChoices): string {
  return JSON.stringify([design, history.seed]);
}

/** The single session of the playground page. */
export const session = new PlaygroundSession();
export const { clock } = session;
