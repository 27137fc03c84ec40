import { describe, expect, test } from "vitest";
import type { DesignSummary } from "../../../../src/analysis/study/design-summary.ts";
import { createDesignSelector } from "../../../../src/analysis/sweep/selection/selection.ts";
import type { DesignSelector } from "../../../../src/analysis/sweep/selection/selector.ts";
import { ciTest } from "../../../support/cases.ts";
import { downtimeFraction, meanDowntimeFraction, uniforms } from "../../statistics/random.ts";

const YEAR = 8760 * 3600;

/**
 * A design's cost and, for each service, its objective and the MTBF and MTTR in hours of the unit that it
 * depends on.
 */
interface TestDesign {
  readonly cost?: number;
  readonly isOverloaded?: boolean;
  readonly services: readonly { readonly objective: number; readonly mtbf: number; readonly mttr: number }[];
}

const candidateOf = ({ cost, services }: TestDesign): DesignSummary => ({
  services: services.map(({ objective }, i) => ({ name: `s${i}`, objective })),
  ...(cost !== undefined && { cost: { total: cost, currency: "EUR", period: YEAR } }),
});

/** Runs a selection to its end. All designs get the same uniform variates, as with common random numbers. */
function run(
  designs: readonly TestDesign[],
  seed: string,
  indifference?: number,
  maximum = 5000,
): DesignSelector {
  const watched = designs[0].services.map((_, i) => `s${i}`);
  const options = { confidence: 0.9, maximum, indifference };
  const shares = designs.map(({ services }) => services.map((): number[] => []));
  const observations = shares.map((byService) => ({
    get replications() {
      return byService[0].length;
    },
    unavailabilities: (service: number) => Float64Array.from(byService[service]),
    sloValues: (service: number) => Float64Array.from(byService[service]),
  }));
  const eligible = [...designs.keys()].filter((design) => !designs[design].isOverloaded);
  const selector = createDesignSelector(
    { summaries: designs.map(candidateOf), services: watched, eligible, observations },
    options,
  );
  for (let wanted = selector.wanted(); wanted.length > 0; wanted = selector.wanted()) {
    for (const { design, count } of wanted) {
      for (const [service, { mtbf, mttr }] of designs[design].services.entries()) {
        const values = shares[design][service];
        for (let i = 0; i < count; i++)
          values.push(downtimeFraction(uniforms(`${seed} ${service} ${values.length}`), mtbf, mttr));
      }
    }
    selector.update();
  }
  return selector;
}

describe("selecting the cheapest design that meets its objectives", () => {
  // Unavailability is about MTTR / MTBF: 5 h in 500 h is 1 %.
  const unit = (mttr: number, objective = 0.985) => ({ objective, mtbf: 500, mttr });

  test("finds it for one service in an unsorted list, and drops more expensive designs", () => {
    const designs = [
      { cost: 30, services: [unit(3)] },
      { cost: 10, services: [unit(12)] },
      { cost: 20, services: [unit(5)] },
      { cost: 20, services: [unit(5)] },
    ];
    const choice = run(designs, "one").choice();
    expect(choice).toMatchObject({ goal: "cheapest", services: ["s0"], selected: 2, isDecided: true });
    expect(choice.statuses).toEqual(["dropped", "misses", "meets", "dropped"]);
    expect(choice.indifference[0]).toBeCloseTo(0.1 * 0.015 * YEAR, 6);
  });

  test("requires both objectives of two services to be met", () => {
    const designs = [
      { cost: 1, services: [unit(3), unit(20)] },
      { cost: 2, services: [unit(20), unit(3)] },
      { cost: 3, services: [unit(3), unit(20)] },
      { cost: 4, services: [unit(3), unit(4)] },
      { cost: 5, services: [unit(2), unit(2)] },
    ];
    const choice = run(designs, "two").choice();
    expect(choice).toMatchObject({ selected: 3, isDecided: true });
    expect(choice.statuses).toEqual(["misses", "misses", "misses", "meets", "dropped"]);
  });

  test("passes over an overloaded design, and selects nothing if all are", () => {
    const [small, large] = [1, 2].map((cost) => ({ cost, services: [unit(3)] }));
    const overloaded = { ...small, isOverloaded: true };
    expect(run([overloaded, large], "small").choice()).toMatchObject({
      selected: 1,
      statuses: ["overloaded", "meets"],
    });
    expect(run([overloaded, overloaded], "all").choice()).toMatchObject({
      selected: undefined,
      isDecided: true,
    });
  });

  test("accepts a design without any downtime once the rule of three allows it", () => {
    // With 0.05 as each design's error probability, n zeros bound the unavailability by about 3 / n.
    const never = (objective: number) =>
      [1, 2].map((cost) => ({ cost, services: [{ objective, mtbf: 1e15, mttr: 1 }] }));
    expect(run(never(0.99), "zeros", undefined, 350).choice()).toMatchObject({
      selected: 0,
      isDecided: true,
    });
    expect(run(never(0.99), "zeros", undefined, 250).choice().isDecided).toBe(false);
  });

  test("applies each design's own objectives", () => {
    const designs = [
      { cost: 1, services: [unit(10, 0.99)] },
      { cost: 2, services: [unit(10, 0.9)] },
    ];
    expect(run(designs, "objective").choice()).toMatchObject({ selected: 1, isDecided: true });
  });

  test("selects nothing if all designs miss, and is undecided if the replication limit is too low", () => {
    const none = run(
      [1, 2].map((cost) => ({ cost, services: [unit(30), unit(3)] })),
      "none",
    ).choice();
    expect(none).toMatchObject({ selected: undefined, isDecided: true, statuses: ["misses", "misses"] });
    const near = run(
      [1, 2].map((cost) => ({ cost, services: [unit(7.7)] })),
      "near",
      60,
      100,
    ).choice();
    expect(near).toMatchObject({ selected: undefined, isDecided: false });
  });

  ciTest(
    "is correct in at least 90 of 100 runs at 90 % confidence, with two services outside the indifference zone",
    () => {
      const mean = (mttr: number) => meanDowntimeFraction(500, mttr) / 0.015;
      expect(mean(9.2)).toBeGreaterThan(1.1);
      expect(mean(6.4)).toBeLessThan(0.9);
      const designs = [
        { cost: 1, services: [unit(6.4), unit(9.2)] },
        { cost: 2, services: [unit(9.2), unit(6.4)] },
        { cost: 3, services: [unit(6.4), unit(6.4)] },
      ];
      let right = 0;
      for (let i = 0; i < 100; i++) if (run(designs, `promise ${i}`).choice().selected === 2) right++;
      expect(right).toBeGreaterThanOrEqual(90);
    },
  );
});

describe("selecting the design with the least downtime", () => {
  const unit = (mttr: number, objective = Number.NaN) => ({ objective, mtbf: 500, mttr });

  test("uses the first service with an objective when there are no costs", () => {
    const designs = [{ services: [unit(1), unit(9, 0.99)] }, { services: [unit(9), unit(3, 0.99)] }];
    const choice = run(designs, "objective").choice();
    expect(choice).toMatchObject({ goal: "least-downtime", services: ["s1"], selected: 1, isDecided: true });
    expect(choice.statuses).toEqual(["eliminated", "standing"]);
  });

  test("sets the indifference zone to a tenth of the pilot's least downtime, and at least 5 min", () => {
    const days = run([{ services: [unit(5)] }, { services: [unit(50)] }], "days").choice();
    expect(days).toMatchObject({ selected: 0, isDecided: true });
    const pilot = Array.from({ length: 100 }, (_, i) => downtimeFraction(uniforms(`days 0 ${i}`), 500, 5));
    expect(days.indifference[0]).toBeCloseTo((0.1 * YEAR * pilot.reduce((a, b) => a + b, 0)) / 100, 3);
    const rare = [1, 2].map((mttr) => ({ services: [{ objective: Number.NaN, mtbf: 1e7, mttr }] }));
    expect(run(rare, "rare", undefined, 200).choice().indifference).toEqual([300]);
  });

  test("passes over the winner if it misses the SLO of another service", () => {
    const designs = [
      { services: [unit(1, 0.9), unit(30, 0.99)] },
      { services: [unit(9, 0.9), unit(1, 0.99)] },
      { services: [unit(2, 0.9), unit(30, 0.99)] },
      { services: [unit(4, 0.9), unit(1, 0.99)] },
    ];
    expect(run(designs, "other").choice()).toMatchObject({
      selected: 3,
      isDecided: true,
      statuses: ["misses", "eliminated", "misses", "standing"],
    });
    expect(run([designs[0], designs[2]], "other").choice()).toMatchObject({
      selected: undefined,
      isDecided: true,
    });
  });

  test("passes over an overloaded design", () => {
    const designs = [{ services: [unit(1)], isOverloaded: true }, { services: [unit(9)] }];
    expect(run(designs, "small").choice()).toMatchObject({ selected: 1, isDecided: true });
  });

  test("ends when the remaining designs are identical", () => {
    const choice = run([{ services: [unit(5)] }, { services: [unit(5)] }, { services: [unit(50)] }], "alike");
    expect(choice.choice()).toMatchObject({
      selected: 0,
      isDecided: true,
      statuses: ["standing", "alike", "eliminated"],
    });
  });

  test("is the goal when designs have costs but no objectives", () => {
    const priced = [1, 2].map((cost) => ({ cost, services: [unit(5 * cost)] }));
    expect(run(priced, "priced", 1e5).choice().goal).toBe("least-downtime");
  });
});
