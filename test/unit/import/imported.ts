/** Imports files that a test makes up, and tells what the estate comes to once it is compiled. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect } from "vitest";
import { importEstate } from "../../../src/import/import.ts";
import type { Model } from "../../../src/model/model.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { valueAt } from "../../../src/scenario/paths.ts";
import { simulate } from "../../support/simulate.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

/** By their names; what is neither text nor bytes is written as JSON. */
export type Files = Readonly<Record<string, string | Buffer | object>>;

const GIB = 2 ** 30;

export function useImport() {
  const inFolder = useTemporaryFolder();
  const write = (files: Files) =>
    Object.entries(files).map(([name, content]) => {
      const isRaw = typeof content === "string" || Buffer.isBuffer(content);
      mkdirSync(dirname(inFolder(name)), { recursive: true });
      writeFileSync(inFolder(name), isRaw ? content : JSON.stringify(content, undefined, 2));
      return inFolder(name);
    });
  const textOf = async (files: Files, isAnonymous = false) =>
    (await importEstate(write(files), isAnonymous)).text;
  /** It validates, all its instances find room, and a month of it runs. */
  const imported = async (files: Files, isAnonymous = false) => {
    const estate = await importEstate(write(files), isAnonymous);
    const resolved = parseScenario(estate.text, "estate.yaml", { horizon: "30d" });
    const model = compile(resolved);
    expect(simulate(model, 1).replications.downtime_s.every((downtime) => downtime < 15 * 86_400)).toBe(true);
    const at = (path: string) => valueAt(resolved.written, path.split("."));
    return { ...estate, model, at, comments: estate.text.replace(/\n#\s+(?!- )/g, " ") };
  };
  /** The message that the files are refused with, without their folder. */
  const refusal = (files: Files) =>
    importEstate(write(files)).then(
      () => "not refused",
      ({ name, message }: Error) => (name === "UsageError" ? message.replaceAll(`${inFolder()}/`, "") : name),
    );
  return { inFolder, write, textOf, imported, refusal };
}

/** What there is in all; the memory of hosts is what they have for instances, GiB. */
export function counted({ hosts, instances, groups, rules }: Model) {
  const sum = (all: readonly number[]) => all.reduce((total, one) => total + one, 0);
  const sizes = instances.map(({ group }) => groups[group]);
  return {
    hosts: hosts.length,
    cores: sum(hosts.map(({ cores }) => cores)),
    hostGib: Math.round(sum(hosts.map(({ memory }) => memory)) / GIB),
    vms: instances.length,
    vcpus: Math.round(sum(sizes.map(({ cpu }) => cpu))),
    gib: Math.round(sum(sizes.map(({ memory }) => memory)) / GIB),
    apart: rules
      .filter(({ kind }) => kind !== "pin")
      .map(({ instances, must }) => `${instances.length} ${must ? "must" : "should"}`)
      .sort()
      .reverse(),
  };
}

/** What a host is in and needs, at any depth: `a01`, `1 of feed-a + feed-b`. */
export function around({ hosts, domains }: Model, name: string): string[] {
  const host = hosts.find((one) => one.name.endsWith(`/${name}`));
  const told = (requirements: Model["domains"][number]["requirements"]): string[] =>
    requirements.flatMap(({ need, domains: some }) =>
      some.length > 1
        ? `${need} of ${some
            .map((one) => domains[one].name)
            .sort()
            .join(" + ")}`
        : [domains[some[0]].name, ...told(domains[some[0]].requirements)],
    );
  return host === undefined ? ["no such host"] : [...new Set(told(host.requirements))].sort();
}
