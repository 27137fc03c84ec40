/**
 * Reads and writes the answer in the header of each scenario file: the estimated availability of its
 * services.
 *
 *     # Answer (95 % intervals of quorate run):
 *     #   kubernetes-api: available 99.9985 % (99.9921 to 99.9997 %)
 *
 * `npm run docs:update scenarios` regenerates the answers.
 */
import type { ServiceEstimates } from "../../../src/metrics/estimates/result.ts";
import type { Model } from "../../../src/model/model.ts";
import type { Interval } from "../../../src/statistics/interval.ts";

export interface Answer {
  readonly service: string;
  /** The bounds of the availability interval, as fractions from 0 to 1. */
  readonly lower: number;
  readonly upper: number;
}

const HEADING = /^# Answer\b.*$/m;
const LINE = /^# {3}(?<service>\S+): available.*?\((?<lower>[\d.]+) to (?<upper>[\d.]+) %\)$/;

/** Returns the label of a service in the header: its name, or `variant/service` in a variant. */
export function serviceLabel(variant: string | undefined, service: string): string {
  return variant === undefined ? service : `${variant}/${service}`;
}

/**
 * Returns whether the header lists the service `name`. The first of a set of identical tenants represents
 * them all.
 */
export function isShown({ services }: Model, name: string): boolean {
  const { oneOf } = services.find((service) => service.name === name) ?? {};
  return oneOf === undefined || services.find((service) => service.oneOf === oneOf)?.name === name;
}

/** Returns the answers in the header of a scenario, or an empty list if it has none. */
export function answersIn(text: string): Answer[] {
  return headerLines(text).flatMap((line) => {
    const { service, lower, upper } = LINE.exec(line)?.groups ?? {};
    if (service === undefined) return [];
    return [{ service, lower: Number(lower) / 100, upper: Number(upper) / 100 }];
  });
}

/** Returns `text` with its answer block replaced. Any other text on the block's heading line is lost. */
export function withAnswers(text: string, services: readonly ServiceEstimates[]): string {
  const lines = text.split("\n");
  const start = lines.findIndex((line) => HEADING.test(line));
  if (start < 0) throw new Error("the scenario has no line that begins with # Answer");
  let end = start + 1;
  while (lines[end].startsWith("#   ")) end++;
  const answer = [
    "# Answer (95 % intervals of quorate run):",
    ...services.flatMap(
      ({ name, metrics: { availability, availability_infrastructure: infrastructure } }) => [
        `#   ${name}: available${formatInterval(availability)}`,
        ...(infrastructure === undefined ||
        infrastructure.estimate === 1 ||
        formatInterval(infrastructure) === formatInterval(availability)
          ? []
          : [`#     infrastructure only${formatInterval(infrastructure)}`]),
      ],
    ),
  ];
  return [...lines.slice(0, start), ...answer, ...lines.slice(end)].join("\n");
}

function headerLines(text: string): string[] {
  const lines = text.split("\n");
  return lines.slice(
    0,
    lines.findIndex((line) => line !== "" && !line.startsWith("#")),
  );
}

function formatInterval({ estimate, lower, upper }: Interval): string {
  // Show two significant digits of the interval's width, which is the bound on the unavailability if nothing
  // failed.
  const width = Math.max(upper - lower, 1e-12);
  const digits = Math.min(10, Math.max(1, Math.ceil(-Math.log10(width)) - 1));
  const percent = (share: number) => (100 * share).toFixed(digits);
  const estimateText = estimate === 1 ? ", no outage seen" : ` ${percent(estimate)} %`;
  return `${estimateText} (${percent(lower)} to ${percent(upper)} %)`;
}
