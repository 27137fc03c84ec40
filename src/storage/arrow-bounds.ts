/**
 * Importing this module patches the Arrow library to reject a metadata list whose stated length exceeds the
 * size of its IPC message. Unpatched, the library trusts the length and reads zeros past the end, so a few
 * damaged bytes can claim two billion columns and exhaust memory.
 */
import { Field } from "apache-arrow/fb/field";
import { Footer } from "apache-arrow/fb/footer";
import { Message } from "apache-arrow/fb/message";
import { RecordBatch } from "apache-arrow/fb/record-batch";
import { Schema } from "apache-arrow/fb/schema";

for (const { prototype } of [Field, Footer, Message, RecordBatch, Schema]) {
  for (const name of Object.getOwnPropertyNames(prototype)) {
    // `bodyLength` is exempt from the bounds check, because an Arrow message's body is stored after the
    // metadata buffer and not inside it.
    if (!name.endsWith("Length") || name === "bodyLength") continue;
    const claimed = Reflect.get(prototype, name);
    Reflect.set(prototype, name, function (this: typeof prototype): number {
      const length = claimed.call(this);
      if (length > (this.bb?.capacity() ?? 0)) throw new RangeError(`${name} is beyond the end`);
      return length;
    });
  }
}
