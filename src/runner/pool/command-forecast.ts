/** Forecasts how long a command will take, from the forecasts of the designs that it has begun. */
import { sumBy } from "../../statistics/sum.ts";

/** The share of the forecast work from which the measured pace counts as much as the forecast. */
const CALIBRATION_SHARE = 0.1;

interface DesignForecast {
  /** The seconds that the design would take in total if it had all workers. */
  readonly whole: number;
  readonly left: number;
}

export class CommandForecast {
  readonly #designs: number;
  readonly #begun = new Map<number, DesignForecast>();

  /** `designs` is the number of designs in the command. */
  constructor(designs: number) {
    this.#designs = designs;
  }

  /** Records that `design` has just worked for `spent` seconds, and needs about `left` more. */
  update(design: number, spent: number, left: number): void {
    const earlier = this.#begun.get(design) ?? { whole: 0, left: 0 };
    this.#begun.set(design, { whole: earlier.whole - earlier.left + spent + left, left });
  }

  /**
   * Returns the seconds left after `elapsed` seconds, or undefined if no design has begun. A design that has
   * not begun is taken to be like the others. The more work is done, the more its real pace counts.
   */
  secondsLeft(elapsed: number): number | undefined {
    const begun = [...this.#begun.values()];
    const whole = sumBy(begun, (each) => each.whole);
    if (whole === 0) return undefined;
    const total = whole * Math.max(1, this.#designs / begun.length);
    const done = whole - sumBy(begun, ({ left }) => left);
    const prior = CALIBRATION_SHARE * total;
    return ((total - done) * (elapsed + prior)) / (done + prior);
  }
}
