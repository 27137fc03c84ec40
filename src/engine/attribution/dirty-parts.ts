/** A dirty set of the components that changed since they were last read, with a flag for "all changed". */
import { NONE } from "../../kernel/none.ts";

export class DirtyComponentSet {
  private readonly parts: Int32Array;
  private readonly isDirty: Uint8Array;
  private count = 0;
  private isAllDirty = true;
  /**
   * The components that have changed since the oldest savepoint that is still open (see `mark`). An entry of
   * -1 means that all components changed.
   */
  private readonly log: number[] = [];
  /** For each open savepoint, the index in `log` of the first change made after it. */
  private readonly marks: number[] = [];

  constructor(parts: number) {
    this.parts = new Int32Array(parts);
    this.isDirty = new Uint8Array(parts);
  }

  add(part: number): void {
    if (this.marks.length > 0) this.log.push(part);
    this.setDirty(part);
  }

  addAll(): void {
    if (this.marks.length > 0) this.log.push(NONE);
    this.isAllDirty = true;
  }

  /**
   * Opens a savepoint, so that `rollBack` can tell which components changed after it. Savepoints can be
   * nested.
   */
  mark(): void {
    this.marks.push(this.log.length);
  }

  /**
   * Removes the latest mark (savepoint). The components that have changed since that mark become dirty again,
   * because the rollback restores their earlier state.
   */
  rollBack(): void {
    const first = this.marks.pop() ?? 0;
    while (this.log.length > first) {
      const part = this.log.pop() ?? NONE;
      if (part === NONE) this.isAllDirty = true;
      else this.setDirty(part);
    }
  }

  private setDirty(part: number): void {
    if (this.isAllDirty || this.isDirty[part] === 1) return;
    this.isDirty[part] = 1;
    this.parts[this.count++] = part;
    // Beyond this many changes, it is cheaper to treat all components as changed and rebuild cached data on
    // demand than to update each component.
    if (this.count > 64 + this.parts.length / 16) this.isAllDirty = true;
  }

  /**
   * Returns whether all components count as changed, and clears that flag. The flag starts out set. It is set
   * again by `addAll`, by rolling back an `addAll`, and when too many individual components have changed.
   */
  takeAll(): boolean {
    const isAllDirty = this.isAllDirty;
    this.isAllDirty = false;
    return isAllDirty;
  }

  /** Removes and returns one changed component, or returns -1 if there is none. */
  take(): number {
    if (this.count === 0) return NONE;
    const part = this.parts[--this.count];
    this.isDirty[part] = 0;
    return part;
  }
}
