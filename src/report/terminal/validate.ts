/** What a scenario holds, and how much its instances can have, for a person at a terminal. */
import type { UnsaidRate } from "../../scenario/index.ts";
import type { Capacity, Loss } from "../../warnings/capacity.ts";
import { type Warning, warningLine, warningsText } from "./warnings.ts";
import { wrap } from "./wrap.ts";

export interface Contents {
  readonly file: string;
  readonly domains: number;
  readonly hosts: number;
  readonly instances: number;
  readonly services: number;
  /** Names. */
  readonly variants: readonly string[];
  readonly clusters: readonly (Capacity & { readonly without?: Loss })[];
  /** How often things fail of which the scenario says nothing. */
  readonly defaults: readonly UnsaidRate[];
  /** What else decides without being said. */
  readonly notes: readonly string[];
  readonly shared_fates: readonly string[];
  /** What is right and perhaps not meant, as it is written and in a variant. */
  readonly warnings: readonly Warning[];
}

/** `width`: characters a line may have. */
export function validText(contents: Contents, width: number): string {
  const { file, domains, hosts, instances, services, variants, clusters, defaults, notes, warnings } =
    contents;
  const counts = [
    counted(domains, "domain"),
    counted(hosts, "host"),
    counted(instances, "instance"),
    counted(services, "service"),
    ...(variants.length > 0 ? [counted(variants.length, "variant")] : []),
  ];
  const rates = defaults.map(({ cause, rate }) => `${cause} ${rate}`).join(", ");
  const unsaid = [...(rates === "" ? [] : [`by default fails: ${rates}`]), ...notes];
  const texts = [
    ...clusters.map((one) => capacityText(one, width)),
    ...unsaid.map((text) => indented(text, width)),
  ];
  return `${file}: ${counts.join(", ")}: valid\n${texts.join("")}${warningsText([...contents.shared_fates, ...warnings.map(warningLine)], width)}`;
}

function indented(text: string, width: number): string {
  return wrap(text, width - 4)
    .map((line, row) => `${row === 0 ? "  " : "    "}${line}\n`)
    .join("");
}

function capacityText(capacity: Contents["clusters"][number], width: number): string {
  const { name, platform, hosts, cores, memory_bytes, asked_vcpus, asked_memory_bytes, without } = capacity;
  const size = `${counted(hosts, "host")} with ${rounded(cores)} cores and ${inGigabytes(memory_bytes)} for instances`;
  const asked = `these have ${rounded(asked_vcpus)} vCPUs and ${rounded(asked_memory_bytes / 1e9)} GB`;
  const text = `${name} (${platform}): ${[size, ...(asked_vcpus > 0 ? [asked] : []), ...(without ? [lossText(capacity, without)] : [])].join("; ")}`;
  return indented(text, width);
}

/** Where more memory is promised than there is, instances are started all the same. */
function lossText({ memory_bytes, asked_memory_bytes }: Capacity, loss: Loss): string {
  const isShort = loss.homeless === 0 && asked_memory_bytes > memory_bytes - loss.memory_bytes;
  if (isShort) return `their memory does not fit without ${loss.host}`;
  return `all ${loss.homeless === 0 ? "" : `but ${loss.homeless} `}fit without ${loss.host}`;
}

/** With GiB in brackets, as memory is bought in either. */
function inGigabytes(bytes: number): string {
  return `${rounded(bytes / 1e9)} GB (${rounded(bytes / 1024 / 1024 / 1024)} GiB)`;
}

function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

function counted(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? "" : "s"}`;
}
