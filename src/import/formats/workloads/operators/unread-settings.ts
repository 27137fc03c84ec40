/** Reports the settings of operators' resources that the import neither reads nor knows to be irrelevant. */

import type { z } from "zod";
import { type RawMap, valueAt } from "../../../../scenario/paths.ts";
import { trimmedTextOrEmpty } from "../../../../text/json/values.ts";
import { recordReadAndUnreadFields } from "../../../files/unread-fields.ts";
import { addNote } from "../../../notes/add.ts";
import type { WorkloadNoteRecorder } from "../objects.ts";
import type { OperatorReader } from "./operator.ts";

/** The fields that are irrelevant wherever they occur. */
const IRRELEVANT = `metadata annotations labels image imageName imagePullPolicy imagePullSecrets version env envFrom
  securityContext serviceAccount serviceAccountName automountServiceAccountToken logLevel logFormat logging weight
  apiVersion kind status protocol subPath emptyDir volumeMode ephemeral-storage`;

export function noteUnreadSettings(
  { irrelevant }: OperatorReader,
  resource: RawMap,
  schema: z.ZodType,
  notes: WorkloadNoteRecorder,
): void {
  const paths = { read: new Set<string>(), unread: new Set<string>() };
  recordReadAndUnreadFields({ spec: resource.spec }, [schema], paths);
  // Each irrelevant field is matched against the end of a field path, with "*" as a wildcard.
  const endings = `${IRRELEVANT} ${irrelevant}`
    .trim()
    .replaceAll(".", "\\.")
    .replaceAll("*", ".*")
    .split(/\s+/);
  const isIrrelevant = new RegExp(`\\.(${endings.join("|")})$`);
  const name = trimmedTextOrEmpty(valueAt(resource, ["metadata", "name"]));
  addNote(
    notes,
    "operator-settings",
    [...paths.unread].flatMap((path) =>
      isIrrelevant.test(path) ? [] : { name: `${path.slice("spec.".length)} of ${name}` },
    ),
  );
}
