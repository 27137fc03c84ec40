/**
 * Determines which host names refer to the same host. Two names match if they are equal apart from case and
 * additional DNS domain labels at the end of one name, as with esx07, ESX07, esx07.corp and
 * esx07.corp.example.com. The time taken is linear in the total length of the names.
 */
import { entryIn } from "../kernel/entry-in.ts";

/** A node in a trie of DNS labels, which holds the names that begin with the same labels. */
interface LabelNode {
  /**
   * `here` lists the host names that consist of exactly the labels leading to this node, such as `esx07`.
   * `below` lists those that continue, such as `esx07.example.com`.
   */
  readonly here: string[];
  readonly below: string[];
  readonly next: Map<string, LabelNode>;
}

/**
 * Returns a function that looks up a host name in `known`. It returns several matches if the name is
 * ambiguous, as with an esx07 at each of two sites. Only the closest matches are returned, in this order of
 * preference: exact, differing only in case, more fully qualified (`esx07.example.com` for `esx07`), and less
 * fully qualified.
 */
export function hostNameMatcher(known: Iterable<string>): (name: string) => readonly string[] {
  const names = new Set(known);
  const root = treeOf(names);
  return (name) => {
    if (names.has(name)) return [name];
    let node = root;
    let shorter: readonly string[] = [];
    for (const label of labelsOf(name)) {
      const next = node.next.get(label);
      if (next === undefined) return shorter;
      node = next;
      if (node.here.length > 0) shorter = node.here;
    }
    return node.here.length > 0 ? node.here : node.below;
  };
}

/**
 * Maps each of `names` to one canonical spelling per host, the most fully qualified one. For example, esx07
 * and esx07.example.com both map to esx07.example.com. If spellings tie, the earliest in `names` wins. An
 * ambiguous name (esx07 next to esx07.site-a and esx07.site-b) remains a separate host.
 */
export function canonicalHostNames(names: Iterable<string>): Map<string, string> {
  const spellings = new Map<string, string>();
  const waiting = [treeOf(new Set(names))];
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    const chain = [node];
    while (node.next.size === 1) {
      [node] = node.next.values();
      chain.push(node);
    }
    const same = chain.map(({ here }) => here).filter((here) => here.length > 0);
    for (const name of same.flat()) spellings.set(name, same[same.length - 1][0]);
    for (const next of node.next.values()) waiting.push(next);
  }
  return spellings;
}

function treeOf(names: ReadonlySet<string>): LabelNode {
  const empty = (): LabelNode => ({ here: [], below: [], next: new Map() });
  const root = empty();
  for (const name of names) {
    let node = root;
    for (const label of labelsOf(name)) {
      node.below.push(name);
      const next = entryIn(node.next, label, () => empty());
      node = next;
    }
    node.here.push(name);
  }
  return root;
}

/**
 * Splits a host name at its dots into lowercase DNS labels. Anything that is not a valid DNS name is returned
 * as a single label. That includes IPv4 addresses, because the last label of a DNS name is never a number
 * (RFC 1123, section 2.1).
 */
function labelsOf(name: string): string[] {
  const plain = name.trim().toLowerCase().replace(/\.$/, "");
  const labels = plain.split(".");
  const isDomain =
    labels.every((label) => /^[\w-]+$/.test(label)) && !/^\d+$/.test(labels[labels.length - 1]);
  return isDomain ? labels : [plain];
}
