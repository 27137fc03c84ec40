/** Which part of a scenario a name in a log means. */
import { hostFinder } from "../host-names.ts";

/**
 * What finds a name's place among `names`, which may have their cluster before them (prod/esx-07). All spellings of a host are
 * found, and failing that ESX07 as esx-07 and "Kubernetes API" as kubernetes-api. Undefined for what is none of them, or several.
 */
export function partFinder(names: readonly string[]): (name: string) => number | undefined {
  const [exactly, loosely] = [(name: string) => name, loose].map((spelled) => {
    const places = new Map<string, number[]>();
    for (const [place, name] of names.entries()) {
      for (const one of new Set([name, name.slice(name.indexOf("/") + 1)].map(spelled)))
        if (places.get(one)?.push(place) === undefined) places.set(one, [place]);
    }
    const find = hostFinder(places.keys());
    return (name: string) =>
      find(spelled(name))
        .slice(0, 2)
        .flatMap((one) => places.get(one)?.slice(0, 2) ?? []);
  });
  return (name) => {
    const exact = exactly(name);
    const found = exact.length > 0 ? exact : loosely(name);
    return found.length === 1 ? found[0] : undefined;
  };
}

function loose(name: string): string {
  const [first, ...domain] = name.replaceAll(/[\s_-]+/g, "-").split(".");
  const numbered = first.replace(/-?(?<!\d)(\d+)$/, (_, digits: string) => `-${digits.replace(/^0+/, "")}`);
  return [numbered, ...domain].join(".");
}

/** Finds the names of a log that a person has said something of, in whatever spelling; all others stay as they are. */
export function renaming(names: Readonly<Record<string, string>>): (name: string) => string {
  const find = hostFinder(Object.keys(names));
  return (name) => {
    const found = find(name);
    return found.length === 1 ? names[found[0]] : name;
  };
}
