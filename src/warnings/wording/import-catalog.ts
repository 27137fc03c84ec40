/**
 * Defines the wording of the warnings about information that an import could not read, or had to infer or
 * assume.
 */
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { DURATION_UNIT_SCALE, formatRoughValue } from "../../text/format/rough.ts";

export interface ImportGapFigures {
  readonly gap: string;
  readonly text: string;
  readonly remedy?: string;
  readonly objects: string;
}

export const IMPORT_WARNINGS = {
  "import-gap": {
    description: "An import could not read something, or assumed it.",
    message: (services: readonly string[], { gap, text, remedy }: ImportGapFigures): string =>
      [
        `${gap}: ${text}`,
        services.length > 0 && `This affects ${formatAbridgedNameList(services, 3, " and ")}.`,
        remedy,
      ]
        .filter(Boolean)
        .join(" "),
  },
  "assumed-downtime": {
    description: "Part of a service's downtime rests on assumed calls.",
    message: (
      [service]: readonly string[],
      { share_min, share_max }: { share_min: number; share_max: number },
    ): string => {
      const [least, most] = [share_min, share_max].map((share) => Math.round(100 * share));
      const percent = most === 0 ? "less than 1" : least === most ? most : `${least} to ${most}`;
      return `Assumed calls cause ${percent} % of the downtime of ${service}.`;
    },
  },
  "costliest-call": {
    description: "The inferred or assumed call that adds most downtime, apart from one to the only database.",
    message: (
      [service, callee]: readonly string[],
      figures: { evidence: string; downtime_s_per_year: number; line: string; database?: string },
    ): string =>
      `${figures.database ? `Apart from that to the database ${figures.database}, the` : "The"} costliest ${figures.evidence} call behind ${service} is to ${callee}, which is down ${formatRoughValue(figures.downtime_s_per_year, DURATION_UNIT_SCALE)} a year. ` +
      `If it is optional, write ${figures.line}.`,
  },
};
