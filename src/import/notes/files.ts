/** Defines the notes on the input files and on location tables. */
import type { NoteDefinitions } from "./definition.ts";

export const FILE_NOTES = {
  "empty-files": {
    gapName: "no-entries",
    kind: "check",
    objects: "file",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    isListedLate: true,
    text: (subject) => `Found no entries in ${subject}.`,
    remedy: null,
  },
  "split-location-values": {
    gapName: "split-location-table-into",
    kind: "check",
    objects: "other",
    noun: "value",
    affects: ["estimate", "sizing"],
    verdict: { premise: "supplies" },
    isListedLate: true,
    text: (subject) => `Split ${subject} of the location table into redundant switches or feeds.`,
    remedy: "If a value is one name, end it with a semicolon.",
  },
  "similar-location-names": {
    gapName: "location-table-nearly-same",
    kind: "check",
    objects: "other",
    noun: "name",
    affects: ["estimate", "sizing"],
    verdict: { touches: "domains", isWaivable: true },
    isListedLate: true,
    text: (subject) =>
      `The location table has ${subject} with nearly the same spelling. They count as different locations.`,
    remedy: null,
  },
  "ignored-power-column": {
    gapName: "ignored-column-power-if",
    kind: "check",
    objects: "other",
    noun: "value",
    affects: ["estimate", "sizing"],
    verdict: "irrelevant",
    isListedLate: true,
    text: (subject) => `Ignored ${subject} in the column "Power".`,
    remedy: 'If it names power feeds, rename it to "Feed".',
  },
  "unreadable-files": {
    kind: "check",
    objects: "file",
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject) => `Skipped ${subject} that could not be read.`,
    remedy: "Import such a file by name to see the error.",
  },
  "missing-pages": {
    kind: "check",
    objects: "file",
    noun: null,
    affects: ["estimate", "sizing"],
    verdict: { touches: "objects" },
    text: (subject, { format, count, total }: { format: string; count?: number; total?: number }) =>
      `The ${format} export${subject} ${total === undefined ? "is incomplete" : `has only ${count} of ${total} entries`}.`,
    remedy: "Add the remaining pages.",
  },
} satisfies NoteDefinitions;
