/**
 * Returns the nodes `from` and all nodes that are reachable from them through `next`, in breadth-first order.
 */
export function reachableFrom<T>(from: Iterable<T>, next: (node: T) => Iterable<T>): Set<T> {
  const found = new Set(from);
  for (const node of found) for (const successor of next(node)) found.add(successor);
  return found;
}
