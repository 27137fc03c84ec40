/**
 * A stable bucket sort of indexes by value (an argsort). It uses as many equal-width buckets as there are
 * values, followed by an insertion sort. For roughly evenly distributed values, such as host loads, it takes
 * linear time, about a tenth of that of `TypedArray.sort` with a comparator.
 */

/** The largest range for which insertion sort is faster than `TypedArray.sort` with a comparator. */
const INSERTION_SORT_MAX = 16;

/**
 * Fills `order` with the indexes 0 to `order.length` - 1, sorted by ascending `values`, which may include
 * Infinity. `scratch` is overwritten, and must be two elements longer than `order`.
 */
export function argsortInto(order: Int32Array, values: Float64Array, scratch: Int32Array): void {
  const count = order.length;
  let least = Infinity;
  let most = -Infinity;
  for (let i = 0; i < count; i++) {
    const value = values[i];
    if (value < least) least = value;
    if (value > most && value < Infinity) most = value;
  }
  const scale = (count - 1) / (most - least);
  for (let i = 0; i < count + 2; i++) scratch[i] = 0;
  for (let i = 0; i < count; i++) scratch[bucketOf(values[i], least, scale, count) + 1]++;
  for (let i = 0; i < count; i++) scratch[i + 1] += scratch[i];
  for (let i = 0; i < count; i++) order[scratch[bucketOf(values[i], least, scale, count)]++] = i;
  for (let i = 1; i < count; i++) {
    const position = order[i];
    const value = values[position];
    let at = i;
    for (; at > 0 && values[order[at - 1]] > value; at--) order[at] = order[at - 1];
    order[at] = position;
  }
}

/** Sorts the entries of `order` from `first` to before `end`. `compare` must not report ties. */
export function sortRange(
  order: Int32Array,
  first: number,
  end: number,
  compare: (a: number, b: number) => number,
): void {
  if (end - first > INSERTION_SORT_MAX) {
    order.subarray(first, end).sort(compare);
    return;
  }
  for (let i = first + 1; i < end; i++) {
    const position = order[i];
    let at = i;
    for (; at > first && compare(order[at - 1], position) > 0; at--) order[at] = order[at - 1];
    order[at] = position;
  }
}

function bucketOf(value: number, least: number, scale: number, last: number): number {
  return value < Infinity ? ((value - least) * scale) | 0 : last;
}
