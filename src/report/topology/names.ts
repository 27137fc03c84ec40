/** Names as a picture writes them: without the cluster where that is clear, and as a few letters. */
import { formatCount } from "../../text/format/format.ts";

/** What follows the cluster in `prod/host-01`, unless a name of another cluster ends like one of that cluster. */
export function shortNames(names: readonly string[]): string[] {
  const clustersOf = new Map<string, Set<string>>();
  for (const name of names) {
    const clusters = clustersOf.get(endOf(name)) ?? new Set();
    clustersOf.set(endOf(name), clusters.add(clusterOf(name)));
  }
  const clear = new Set(names.map(clusterOf));
  for (const clusters of clustersOf.values()) {
    if (clusters.size > 1) for (const cluster of clusters) clear.delete(cluster);
  }
  return names.map((name) => (clear.has(clusterOf(name)) ? endOf(name) : name));
}

/** "host-01" of `prod/host-01`. */
export function endOf(name: string): string {
  return name.slice(name.indexOf("/") + 1);
}

function clusterOf(name: string): string {
  return name.slice(0, Math.max(0, name.indexOf("/")));
}

/** What stands for each name, a different one for each: "K" of kubernetes-api, "T3" of tenant-3. */
export function lettersFor(names: readonly string[]): string[] {
  const taken = new Set<string>();
  return names.map((name, index) => {
    const number = /-0*(\d+)$/.exec(name)?.[1] ?? "";
    const initials = name.match(/(?<!\p{L})\p{L}/gu) ?? [];
    const wanted = [...initials, ...(name.match(/\p{L}/gu) ?? [])].map(
      (letter) => letter.toUpperCase() + number,
    );
    const letter = wanted.find((one) => !taken.has(one)) ?? String(index + 1);
    taken.add(letter);
    return letter;
  });
}

/** "cp2" of `prod/control-plane-2`, "vc1" of `prod/vcenter-1`. */
export function abbreviated(name: string): string {
  const words = endOf(name).match(/\p{L}+/gu) ?? [];
  const letters = words.length === 1 ? [...words[0]] : words.map(([letter]) => letter);
  return letters.slice(0, 2).join("") + (/\d+$/.exec(name)?.[0] ?? "");
}

/** "1 host", "2,500 hosts". */
export function counted(count: number, word: string): string {
  return `${formatCount(count)} ${word}${count === 1 ? "" : "s"}`;
}
