import { type Document, text, warningToneLine } from "../document/document.ts";

/** The output of a command that was interrupted before it had any result to write to `folder`. */
export function interruptedRunDocument(title: string, folder: string): Document {
  return {
    title,
    blocks: text(warningToneLine(`Interrupted before any replication finished. ${folder} is unchanged.`)),
  };
}
