/**
 * Applies the outage traces of a 0.1.0 scenario. Unlike the current format, that format can combine several
 * traces with a script.
 */
import { crashFlagFor } from "../../../model/failures.ts";
import type { OutageTrace } from "../../../model/traces.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import { DAY } from "../../../text/units.ts";
import type { OldOutageTrace } from "../grammar/scenario.ts";
import { withoutFloatNoise } from "../old.ts";
import { markAsOldPath } from "../positions.ts";
import type { OutageLogContents } from "../tables.ts";
import type { LegacyCompileContext } from "./context.ts";

export function outageTracesOf(
  context: LegacyCompileContext,
  recordings: ReadonlyMap<string, OutageLogContents>,
): OutageTrace[] {
  return Object.entries(context.old.traces ?? {}).flatMap(([name, spec]) => {
    const recording = recordings.get(name);
    return recording === undefined ? [] : [traceOf(context, name, spec, recording)];
  });
}

function traceOf(
  context: LegacyCompileContext,
  name: string,
  spec: OldOutageTrace,
  { length, outages }: OutageLogContents,
): OutageTrace {
  const { compilation } = context;
  const path = ["traces", name];
  const block = spec.mode === "bootstrap" ? (spec.block ?? 7 * DAY) : Infinity;
  const covers = `the log covers ${withoutFloatNoise(Math.round((10 * length) / DAY) / 10)} days`;
  if (block === Infinity && length < compilation.scenario.horizon)
    context.report(
      path,
      `${covers}, less than the horizon; shorten the horizon, specify "until", or use mode: bootstrap`,
      true,
    );
  if (block < Infinity && length < block)
    context.report([...path, "block"], `${covers}, less than a block; shorten the block`);
  const cause = compilation.cause(`trace ${name}`);
  const byPart = new Map<string, number>();
  const byComponent = new Map<string, number>();
  for (const { component, line } of outages) {
    if (byComponent.has(component)) continue;
    const part = partOf(context, spec, component, line, path);
    byComponent.set(component, -1);
    if (part === undefined) continue;
    // Two names in the outage trace may refer to the same component. Their outages then replay through one
    // failure mode of that component.
    const called = `${compilation.nameOf(part.owner, part.subject)} trace ${name}`;
    const process =
      byPart.get(called) ??
      compilation.addProcess(markAsOldPath(path), {
        name: called,
        ...part,
        cause,
        ...crashFlagFor(part.owner, name),
      });
    byPart.set(called, process);
    byComponent.set(component, process);
  }
  return {
    name,
    cause,
    length,
    block,
    starts: Float64Array.from(outages, ({ start }) => start),
    durations: Float64Array.from(outages, ({ duration }) => duration),
    processes: Int32Array.from(outages, ({ component }) => byComponent.get(component) ?? -1),
  };
}

function partOf(
  context: LegacyCompileContext,
  { file, map = {} }: OldOutageTrace,
  component: string,
  line: number,
  path: KeyPath,
): { owner: "host" | "domain"; subject: number } | undefined {
  const isMapped = Object.hasOwn(map, component);
  const name = isMapped ? map[component] : component;
  const [hosts, domains] = [context.hosts.get(name) ?? [], context.domains.get(name) ?? []];
  if (hosts.length + domains.length === 1)
    return hosts.length === 1
      ? { owner: "host", subject: hosts[0] }
      : { owner: "domain", subject: domains[0] };
  const problem = `${JSON.stringify(name)} is not a single host (prod/host-01) or domain`;
  if (isMapped) context.report([...path, "map", component], problem);
  else context.report([...path, "file"], `${file}:${line}: ${problem}; add it to "map"`);
  return undefined;
}
