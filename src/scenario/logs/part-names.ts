/** Matches the names in a log to the components of a scenario. */
import { hostNameMatcher } from "../../text/host-names.ts";

/**
 * Returns a function that finds the index of a name in `names`, whose entries may have a cluster prefix
 * (prod/esx-07). It first matches host names regardless of case and DNS domain, and then tries loose matches
 * such as ESX07 for esx-07 and "Kubernetes API" for kubernetes-api. It returns undefined unless exactly one
 * entry matches.
 */
export function componentIndexFinder(names: readonly string[]): (name: string) => number | undefined {
  const [exactly, loosely] = [(name: string) => name, looseSpelling].map((normalize) => {
    const indices = new Map<string, number[]>();
    for (const [index, name] of names.entries()) {
      for (const spelling of new Set([name, name.slice(name.indexOf("/") + 1)].map(normalize)))
        if (indices.get(spelling)?.push(index) === undefined) indices.set(spelling, [index]);
    }
    const find = hostNameMatcher(indices.keys());
    return (name: string) =>
      find(normalize(name))
        .slice(0, 2)
        .flatMap((spelling) => indices.get(spelling)?.slice(0, 2) ?? []);
  });
  return (name) => {
    const exact = exactly(name);
    const found = exact.length > 0 ? exact : loosely(name);
    return found.length === 1 ? found[0] : undefined;
  };
}

function looseSpelling(name: string): string {
  const [first, ...domain] = name.replaceAll(/[\s_-]+/g, "-").split(".");
  const numbered = first.replace(/-?(?<!\d)(\d+)$/, (_, digits: string) => `-${digits.replace(/^0+/, "")}`);
  return [numbered, ...domain].join(".");
}

/**
 * Returns a function that translates a name in a log through the user's mapping `names`. Keys match as host
 * names, so case and an omitted DNS domain do not matter. Other names are returned unchanged.
 */
export function outageLogNameTranslator(names: Readonly<Record<string, string>>): (name: string) => string {
  const find = hostNameMatcher(Object.keys(names));
  return (name) => {
    const found = find(name);
    return found.length === 1 ? names[found[0]] : name;
  };
}
