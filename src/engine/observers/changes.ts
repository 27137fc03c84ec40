/** Parts of which something has changed since they were last taken; or all. */
import { NONE } from "../../kernel/none.ts";

export class Changes {
  private readonly parts: Int32Array;
  private readonly isAmong: Uint8Array;
  private count = 0;
  private isAll = true;

  constructor(parts: number) {
    this.parts = new Int32Array(parts);
    this.isAmong = new Uint8Array(parts);
  }

  add(part: number): void {
    if (this.isAll || this.isAmong[part] === 1) return;
    this.isAmong[part] = 1;
    this.parts[this.count++] = part;
  }

  addAll(): void {
    this.isAll = true;
  }

  /** Whether all may have changed since this was last asked. */
  takeAll(): boolean {
    const isAll = this.isAll;
    this.isAll = false;
    return isAll;
  }

  /** One of the parts, or -1. */
  take(): number {
    if (this.count === 0) return NONE;
    const part = this.parts[--this.count];
    this.isAmong[part] = 0;
    return part;
  }
}
