/** The one way to the terminal: whoever writes to stdout or stderr, a command or a library, writes through this. */
import { forTerminal } from "../../report/terminal/own-codes.ts";

const guards = new WeakSet<object>();

/** From now on no control character or change of direction leaves by these streams, other than our colours and repainting. */
export function guardOutput(...streams: NodeJS.WriteStream[]): void {
  for (const stream of streams) {
    if (guards.has(stream.write)) continue;
    const write = stream.write.bind(stream);
    stream.write = (chunk: string | Uint8Array, ...rest: never[]) =>
      write(forTerminal(typeof chunk === "string" ? chunk : Buffer.from(chunk).toString()), ...rest);
    guards.add(stream.write);
  }
}
