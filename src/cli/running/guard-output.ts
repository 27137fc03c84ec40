/** Sanitizes everything that commands and libraries write to stdout and stderr. */
import { sanitizeForTerminal } from "../../report/terminal/trusted-codes.ts";

const guards = new WeakSet<object>();

/**
 * Patches `streams` so that they escape control characters and bidirectional overrides. The program's own
 * codes for color and for redrawing a line pass through.
 */
export function sanitizeOutputStreams(...streams: NodeJS.WriteStream[]): void {
  for (const stream of streams) {
    if (guards.has(stream.write)) continue;
    const write = stream.write.bind(stream);
    stream.write = (chunk: string | Uint8Array, ...rest: never[]) =>
      write(sanitizeForTerminal(typeof chunk === "string" ? chunk : Buffer.from(chunk).toString()), ...rest);
    guards.add(stream.write);
  }
}
