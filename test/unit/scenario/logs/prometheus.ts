/** Builds responses of the Prometheus range query API for tests. */

/** The start of every series, 2026-03-01 00:00 UTC, in seconds since the Unix epoch. */
export const MARCH = Date.UTC(2026, 2, 1) / 1000;

/**
 * Returns a time series with one sample every `step` seconds. Each character of `samples` is a digit, or a
 * dot for a missing sample.
 */
export function series(metric: Readonly<Record<string, string>>, samples: string, step = 60) {
  return {
    metric,
    values: [...samples].flatMap((sample, i) => (sample === "." ? [] : [[MARCH + i * step, sample]])),
  };
}

export function rangeResponse(...result: readonly unknown[]): string {
  return JSON.stringify({ status: "success", data: { resultType: "matrix", result } });
}

/** Returns a response with the `up` metric of each instance. `instances` maps an instance to its samples. */
export function range(instances: Readonly<Record<string, string>>, step = 60): string {
  const entries = Object.entries(instances);
  return rangeResponse(
    ...entries.map(([instance, samples]) => series({ __name__: "up", job: "node", instance }, samples, step)),
  );
}
