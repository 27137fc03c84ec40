/** Failures that something else sets off: `{chance: 10%, when: feed, after: 5m}`. */
import { mean } from "../../kernel/distributions.ts";
import type { Trigger } from "../../model/common-causes.ts";
import type { Path } from "../paths.ts";
import type { Name } from "../schema/reference.ts";
import { type Compilation, NEVER } from "./compilation.ts";
import { around, nearOnes } from "./domains.ts";
import type { Found, PartKind } from "./names.ts";
import { positionsBy } from "./positions-by.ts";
import { ownersOf } from "./shared-failures.ts";
import { withWords } from "./unknown-names.ts";

/** Adds common causes for each; those that a change sets off are its mistakes. Failure processes must be complete. */
export function addTriggers(compilation: Compilation): void {
  for (const { path, cause, processes, given } of compilation.processGroups.values()) {
    const { trigger } = given;
    if (trigger === undefined) continue;
    const { when, chance, after } = trigger;
    if (Object.hasOwn(compilation.scenario.changes ?? {}, when.name)) continue;
    const ownOf = processes.map((process) => perService(compilation, process, when.name));
    const found = ownOf[0].length > 0 ? { kind: "instance", indices: [] } : setOffBy(compilation, when);
    if (found === undefined) continue;
    if (trigger.hitsAnother)
      compilation.report([...path, "hits"], '"another" applies only if "when" names a change');
    const takesTime = after !== undefined && mean(after) > 0;
    // Two parts that set each other off and are repaired in no time would do so for ever, without time going on.
    if (!takesTime && processes.some((process) => mean(compilation.processes[process].repair) === 0))
      compilation.report(
        path,
        'a triggered failure cannot have both zero delay and zero repair time; specify a longer "repair" or "after"',
      );
    const owner = found.kind as Trigger["owner"];
    const subjectsOf = processes.map((process, i) =>
      owner === "domain"
        ? nearTo(compilation, process, found.indices, path)
        : [...found.indices, ...ownOf[i]],
    );
    // Those that the same things set off fail together.
    const groups = [...positionsBy(subjectsOf, String).values()];
    for (const group of groups) {
      const subjects = subjectsOf[group[0]];
      const which =
        groups.length === 1 ? [when.name] : subjects.map((subject) => compilation.nameOf(owner, subject));
      compilation.addCommonCause(path, {
        name: `${ownersOf(compilation, path)} ${cause} after ${which.join(" or ")}`,
        cause: compilation.cause(`${cause} after ${when.name}`),
        interval: NEVER,
        processes: group.map((i) => processes[i]),
        probability: chance,
        ...(after && { spread: after }),
        trigger: { owner, subjects },
      });
    }
  }
}

/** Domains and hosts are meant before instances. */
function setOffBy(compilation: Compilation, when: Name): Found | undefined {
  const { names, scenario } = compilation;
  const isHardware = names.has(when.name, ["domain", "host"]);
  const words = "domain, host, host group, instance, cluster or change";
  const kinds: PartKind[] = isHardware ? ["domain", "host"] : ["domain", "host", "instance"];
  if (names.has(when.name, kinds)) return names.find(when, kinds, words);
  const changes = Object.keys(scenario.changes ?? {});
  compilation.reportUnknown(when.path, words, when.name, () => withWords(changes, names.candidates(kinds)));
  return undefined;
}

/** The instances of a name that are `per` the service whose process this is. */
function perService(
  { names, processes, services }: Compilation,
  process: number,
  name: string,
): readonly number[] {
  const { owner, subject } = processes[process];
  return owner === "service" ? names.indicesOf(`${services[subject].name}-${name}`, ["instance"]) : [];
}

/**
 * Of these domains those that the one which fails is in or needs; if it has none, the nearest. A domain among them counts,
 * too, so that alike ones, which set off each other, are one group.
 */
function nearTo(
  compilation: Compilation,
  process: number,
  all: readonly number[],
  path: Path,
): readonly number[] {
  const { owner, subject } = compilation.processes[process];
  const itself = owner === "domain" ? [subject] : [];
  const requirements = owner === "host" ? compilation.hosts[subject].requirements : [];
  const places = around(compilation, [...itself, ...requirements.flatMap(({ domains }) => domains)]);
  const others = all.filter((domain) => !itself.includes(domain));
  const own = others.filter((domain) => places.includes(domain));
  const near = own.length > 0 ? own : nearOnes(compilation, others, places, path);
  return all.filter((domain) => near.includes(domain) || itself.includes(domain));
}
