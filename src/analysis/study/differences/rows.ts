/** Builds the rows of differences.arrow for every kind of study. */
import { groupByKey } from "../../../text/format/grouped.ts";
import type { DesignSample } from "./design-samples.ts";
import type { Difference } from "./difference.ts";

export interface Pairing {
  /** The earlier designs with which each design is compared. */
  readonly against: "all" | "first";
  /** Returns `later` minus `earlier`, as one of `comparisons` intervals that hold together. */
  readonly differenceOf: (earlier: DesignSample, later: DesignSample, comparisons: number) => Difference;
}

function byQuantity(samples: readonly DesignSample[]): DesignSample[][] {
  return groupByKey(samples, ({ quantity }) => `${quantity.metric} ${quantity.service}`).map(
    ([, same]) => same,
  );
}

/** The intervals of all rows of one service and metric hold together. */
export function differenceRows(
  samples: readonly DesignSample[],
  { against, differenceOf }: Pairing,
): Difference[] {
  return byQuantity(samples).flatMap((same) => {
    const pairs = same.flatMap((later, i) =>
      same.slice(0, against === "all" ? i : Math.min(1, i)).map((earlier) => ({ earlier, later })),
    );
    return pairs.map(({ earlier, later }) => differenceOf(earlier, later, pairs.length));
  });
}

/** Drops the samples of each service and metric that is 0 in every design. */
export function withoutUnseen(samples: readonly DesignSample[]): DesignSample[] {
  return byQuantity(samples)
    .filter((same) => same.some(({ values }) => values.some((value) => value > 0)))
    .flat();
}
