import { expect, test } from "vitest";
import { NOISE_SERIES_HOURS, noiseSeriesOf } from "../../../../../src/engine/mechanisms/demand/noise.ts";
import { DemandProfiles } from "../../../../../src/engine/mechanisms/demand/profiles.ts";
import { TinySimulation, tinyModel } from "../tiny-model.ts";

test.each([0, 0.6, 0.9])(
  "the circular noise series with correlation %d has the moments of an AR(1) process",
  (correlation) => {
    const x = Array.from(noiseSeriesOf({ noise: 0.2, correlation }), (factor) => (factor - 1) / 0.2);
    const meanOf = (value: (hour: number) => number) =>
      x.reduce((sum, _, hour) => sum + value(hour), 0) / NOISE_SERIES_HOURS;
    const later = (hour: number, lag: number) => x[(hour + lag) % NOISE_SERIES_HOURS];
    expect(meanOf((hour) => x[hour])).toBe(0);
    expect(meanOf((hour) => x[hour] ** 2)).toBeCloseTo(1, 4);
    // By Bartlett's formula, the sample correlation of n values has a variance below (1 + r^2) / (1 - r^2) /
    // n. Only half of the series is drawn independently.
    const error = Math.sqrt((1 + correlation ** 2) / (1 - correlation ** 2) / (NOISE_SERIES_HOURS / 2));
    for (const lag of [1, 5, 24])
      expect(Math.abs(meanOf((hour) => x[hour] * later(hour, lag)) - correlation ** lag)).toBeLessThan(
        3 * error,
      );
    // No innovation exceeds the bound of the uniform distribution, not even where the two halves meet.
    const steps = x.map((value, hour) => Math.abs(later(hour, 1) - correlation * value));
    expect(Math.max(...steps)).toBeLessThan(1.03 * Math.sqrt(3 * (1 - correlation ** 2)));
  },
);

test("the daily sums over many instances equal the hourly values bit for bit, around the whole series", () => {
  const noisy = { daily: 0.3, peak: 50_400, noise: 0.2, correlation: 0.9 };
  const groups = [
    { count: 2, cpu: 4, demand: { ...noisy, mean: 0.3 } },
    { count: 2, cpu: 0.7, demand: { ...noisy, mean: 0.7 } },
    { count: 1, cpu: 3, demand: { mean: 0.1 } },
  ];
  const simulation = new TinySimulation(tinyModel({ hosts: [{ cores: 100 }], groups }));
  const profiles = new DemandProfiles(simulation.context);
  simulation.seal([0, 0, 0, 0, 0]);
  profiles.start();
  const instances = Int32Array.of(4, 2, 0, 3, 1);
  const sums = new Float64Array(24);
  let [wrong, capped] = [0, 0];
  for (let day = 0; day < NOISE_SERIES_HOURS + 24; day += 24) {
    profiles.sumDay(instances.slice(), instances.length, day, sums, 0);
    sums.forEach((sum, hour) => {
      if (sum !== instances.reduce((total, instance) => total + profiles.at(instance, day + hour), 0))
        wrong++;
      if (Math.abs(profiles.at(2, day + hour) - 0.7) < 1e-9) capped++;
    });
    for (const instance of instances) profiles.addRestOfDay(instance, day + 5, -1, sums, 0);
    if (sums[4] === 0 || sums.subarray(5).some((sum) => sum !== 0)) wrong++;
  }
  expect(wrong).toBe(0);
  expect(capped).toBeGreaterThan(1000);
});
