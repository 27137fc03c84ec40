/** What the command puts into the page, as JSON. */
import type { History } from "../analysis/replay/history.ts";
import type { Written } from "../model/unknowns.ts";

/** A site, and where in which history it is first seen. */
export interface Opening {
  readonly name: string;
  readonly written: Written;
  readonly history: History;
  /** s */
  readonly at: number;
  /** Why it is this history, if it is the worst of a run. */
  readonly why?: string;
  /** Says that a different engine version made the run that the page was opened from. */
  readonly warning?: string;
}

export interface Contents {
  readonly openings: readonly Opening[];
  /** The script of worker.ts. */
  readonly worker: string;
}
