/**
 * Keeps the user's work across a reload. It uses the storage of the tab, because browsers can share other
 * storage among all local files.
 */
import type { InjectedFault } from "../../../analysis/interactive/injected-faults.ts";
import type { SessionChoices } from "./choices.ts";
import { editInWorker, PAGE_DATA } from "./thread.ts";

/** The injected faults and the simulated time, in seconds, just before an action of the user. */
export interface UndoStep {
  readonly faults: readonly InjectedFault[];
  readonly time: number;
}

export interface SessionWork {
  readonly choices: SessionChoices;
  readonly draft: string;
  readonly faults: readonly InjectedFault[];
  readonly undoSteps: readonly UndoStep[];
}

/** Release 0.11.0 kept the edits of fields beside the text, by path, and no steps to undo. */
interface WorkWithFieldEdits extends Omit<SessionWork, "undoSteps"> {
  readonly choices: SessionChoices & { readonly changes: Readonly<Record<string, unknown>> };
}

const KEY = `quorate ${location.pathname}`;

export function saveWork({ choices: { opening, history, ...choices }, ...work }: SessionWork): void {
  const saved = {
    written: opening.written,
    // The opening's own timeline is recognized by its identity.
    choices: { ...choices, ...(history !== opening.history && { history }) },
    ...work,
  };
  try {
    sessionStorage.setItem(KEY, JSON.stringify(saved));
  } catch {
    // The storage is blocked or full, and the page works without it.
  }
}

/** Returns the work from before a reload, unless the page no longer has its scenario. */
export async function savedWork(): Promise<SessionWork | undefined> {
  const work = storedWork();
  return work === undefined || "undoSteps" in work ? work : await migrated(work);
}

function storedWork(): SessionWork | WorkWithFieldEdits | undefined {
  try {
    const { written, choices, ...work } = JSON.parse(sessionStorage.getItem(KEY) ?? "{}");
    const opening = PAGE_DATA.openings.find(
      (each) => JSON.stringify(each.written) === JSON.stringify(written),
    );
    return opening && { choices: { opening, history: opening.history, ...choices }, ...work };
  } catch {
    return undefined;
  }
}

/** Writes the edits of fields into both texts. A text in which they are invalid stays as it is. */
async function migrated(work: WorkWithFieldEdits): Promise<SessionWork> {
  const { changes, ...choices } = work.choices;
  const [text, draft] = await Promise.all(
    [choices.text, work.draft].map(async (before) => {
      const outcome = await editInWorker({ ...choices.opening.written, text: before }, changes);
      return "text" in outcome ? outcome.text : before;
    }),
  );
  const { faults } = work;
  const undoSteps = faults.map(({ at }, i) => ({ faults: faults.slice(0, i), time: (at - 1) / 1000 }));
  return { choices: { ...choices, text }, draft, faults, undoSteps };
}
