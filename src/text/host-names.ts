/**
 * The spellings of a host's name. Two are of one host if, whatever their case, one is the other with more of its domain:
 * esx07, ESX07, esx07.corp and esx07.corp.example.com. Time is linear in the length of all names.
 */

/** The names that begin with the same labels. */
interface Branch {
  /** Those that end here, and those that go on. */
  readonly here: string[];
  readonly below: string[];
  readonly next: Map<string, Branch>;
}

/**
 * What finds, for a name, those of `known` that it may mean: none, one, or several if it does not say which (esx07 of two
 * sites). The nearest spelling wins: the same letters, then another case, then more of the domain, then less.
 */
export function hostFinder(known: Iterable<string>): (name: string) => readonly string[] {
  const names = new Set(known);
  const root = treeOf(names);
  return (name) => {
    if (names.has(name)) return [name];
    let branch = root;
    let shorter: readonly string[] = [];
    for (const label of labelsOf(name)) {
      const next = branch.next.get(label);
      if (next === undefined) return shorter;
      branch = next;
      if (branch.here.length > 0) shorter = branch.here;
    }
    return branch.here.length > 0 ? branch.here : branch.below;
  };
}

/**
 * For each of `names` the one spelling that stands for its host: the first of those with most of the domain. A name that
 * may be either of two hosts (esx07 beside esx07.site-a and esx07.site-b) stays a host of its own.
 */
export function hostSpellings(names: Iterable<string>): Map<string, string> {
  const spellings = new Map<string, string>();
  const waiting = [treeOf(new Set(names))];
  for (let branch = waiting.pop(); branch !== undefined; branch = waiting.pop()) {
    const chain = [branch];
    while (branch.next.size === 1) {
      [branch] = branch.next.values();
      chain.push(branch);
    }
    const same = chain.map(({ here }) => here).filter((here) => here.length > 0);
    for (const name of same.flat()) spellings.set(name, same[same.length - 1][0]);
    for (const next of branch.next.values()) waiting.push(next);
  }
  return spellings;
}

function treeOf(names: ReadonlySet<string>): Branch {
  const empty = (): Branch => ({ here: [], below: [], next: new Map() });
  const root = empty();
  for (const name of names) {
    let branch = root;
    for (const label of labelsOf(name)) {
      branch.below.push(name);
      const next = branch.next.get(label) ?? empty();
      branch.next.set(label, next);
      branch = next;
    }
    branch.here.push(name);
  }
  return root;
}

/** In lower case. No domain ends in a number (RFC 1123, 2.1): an IP address is one label, as is what is no name of DNS. */
function labelsOf(name: string): string[] {
  const plain = name.trim().toLowerCase().replace(/\.$/, "");
  const labels = plain.split(".");
  const isDomain =
    labels.every((label) => /^[\w-]+$/.test(label)) && !/^\d+$/.test(labels[labels.length - 1]);
  return isDomain ? labels : [plain];
}
