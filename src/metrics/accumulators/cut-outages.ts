/**
 * Detects outages that are long compared with the observed time. One that is in progress when that time
 * begins counts as a further, shorter outage, which raises the rate by the ratio of the mean length to that
 * time.
 */

/** The share of the observed time from which the length of outages distorts their rate by 5 to 10 %. */
const LENGTH_SHARE_MIN = 0.1;

export class CutOutageAccumulator {
  readonly #start: number;
  readonly #observed: number;
  #hasCut = false;
  #hasLater = false;
  #seconds = 0;
  #squares = 0;

  constructor(start: number, observed: number) {
    this.#start = start;
    this.#observed = observed;
  }

  addOutage(start: number, duration: number, weight: number): void {
    if (start > this.#start) this.#hasLater = true;
    else this.#hasCut = true;
    this.#seconds += weight * duration;
    this.#squares += weight * duration * duration;
  }

  /**
   * The mean length of the outage in progress at a random moment of downtime, in seconds. It is undefined if
   * that length distorts nothing, or if the service is only ever down from the start.
   */
  get distortingLength(): number | undefined {
    const length = this.#squares / this.#seconds;
    return this.#hasCut && this.#hasLater && length >= LENGTH_SHARE_MIN * this.#observed ? length : undefined;
  }
}
