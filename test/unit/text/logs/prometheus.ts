/** Answers of Prometheus for tests. */

/** 2026-03-01 00:00 UTC */
export const MARCH = Date.UTC(2026, 2, 1) / 1000;

/** A series with its samples as digits, a dot for one that is missing. */
export function series(metric: Readonly<Record<string, string>>, samples: string, step = 60) {
  return { metric, values: [...samples].flatMap((one, i) => (one === "." ? [] : [[MARCH + i * step, one]])) };
}

export function answer(...result: readonly unknown[]): string {
  return JSON.stringify({ status: "success", data: { resultType: "matrix", result } });
}

/** Of `up`, by instance. */
export function range(instances: Readonly<Record<string, string>>, step = 60): string {
  const all = Object.entries(instances);
  return answer(
    ...all.map(([instance, samples]) => series({ __name__: "up", job: "node", instance }, samples, step)),
  );
}
