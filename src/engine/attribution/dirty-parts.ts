/** A dirty set of the components that changed since they were last read, with a flag for "all changed". */
import { NONE } from "../../kernel/none.ts";

export class DirtyParts {
  private readonly parts: Int32Array;
  private readonly isDirty: Uint8Array;
  private count = 0;
  private isAllDirty = true;

  constructor(parts: number) {
    this.parts = new Int32Array(parts);
    this.isDirty = new Uint8Array(parts);
  }

  add(part: number): void {
    if (this.isAllDirty || this.isDirty[part] === 1) return;
    this.isDirty[part] = 1;
    this.parts[this.count++] = part;
  }

  addAll(): void {
    this.isAllDirty = true;
  }

  /**
   * Returns whether all components have been marked as changed (by `addAll`) since the previous call, and
   * clears that mark. The first call returns true.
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
