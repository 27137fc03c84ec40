/** A trie of small sets of numbers, which finds the smallest stored subset of a given set. */
import { entryIn } from "../../kernel/entry-in.ts";

interface Node<Value> {
  children?: Map<number, Node<Value>>;
  value?: Value;
}

/** Every set is given as a list of at most 30 distinct numbers, and all lists use the same order. */
export class SubsetIndex<Value> {
  readonly #root: Node<Value> = {};

  add(members: readonly number[], value: Value): void {
    let node = this.#root;
    for (const member of members) {
      node.children ??= new Map();
      const child = entryIn(node.children, member, () => ({}));
      node = child;
    }
    node.value = value;
  }

  /**
   * Returns the value of the smallest stored subset of `members` that is not empty. Among subsets of one
   * size, the first in colexicographic order wins.
   */
  smallestWithin(members: readonly number[]): Value | undefined {
    let best: { size: number; mask: number; value?: Value } = { size: Infinity, mask: 0 };
    // `mask` has a bit for each position in `members` that is on the path to `children`.
    const search = ({ children }: Node<Value>, from: number, size: number, mask: number): void => {
      for (let at = from; children !== undefined && at < members.length && size <= best.size; at++) {
        const child = children.get(members[at]);
        if (child === undefined) continue;
        const chosen = mask | (1 << at);
        if (child.value !== undefined && (size < best.size || chosen < best.mask))
          best = { size, mask: chosen, value: child.value };
        search(child, at + 1, size + 1, chosen);
      }
    };
    search(this.#root, 0, 1, 0);
    return best.value;
  }
}
