/**
 * Importing this makes the Arrow library refuse a list that is longer than the message it is in. It believes the length, reads zeros
 * beyond the end, and so fills the memory with the two thousand million columns that a few bytes can claim.
 */
import { Field } from "apache-arrow/fb/field";
import { Footer } from "apache-arrow/fb/footer";
import { Message } from "apache-arrow/fb/message";
import { RecordBatch } from "apache-arrow/fb/record-batch";
import { Schema } from "apache-arrow/fb/schema";

for (const { prototype } of [Field, Footer, Message, RecordBatch, Schema]) {
  for (const name of Object.getOwnPropertyNames(prototype)) {
    // A body follows its message.
    if (!name.endsWith("Length") || name === "bodyLength") continue;
    const claimed = Reflect.get(prototype, name);
    Reflect.set(prototype, name, function (this: typeof prototype): number {
      const length = claimed.call(this);
      if (length > (this.bb?.capacity() ?? 0)) throw new RangeError(`${name} is beyond the end`);
      return length;
    });
  }
}
