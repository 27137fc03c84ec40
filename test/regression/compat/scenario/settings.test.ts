/**
 * Every key of 0.1.0 either compiles as it did in 0.1.0 or is rejected by name, and `convert` either carries
 * it over or lists it as lost.
 */
import { expect, test } from "vitest";
import { CASES, labelOf } from "./cases.ts";
import { expectAsRecorded, expectCarriedOrNamed, isRefused, modelOf, recorded } from "./expected.ts";

const LABELLED = CASES.map((testCase) => [labelOf(testCase), testCase] as const);

test("the cases set every key of 0.1.0", () => {
  const pathsIn = (value: unknown, at: string): string[] => {
    if (Array.isArray(value)) return [at, ...value.flatMap((item) => pathsIn(item, at))];
    const inner = typeof value === "object" && value !== null ? Object.entries(value) : [];
    return [at, ...inner.flatMap(([key, child]) => pathsIn(child, `${at}.${key}`))];
  };
  const paths = CASES.flatMap(({ path, value }) => pathsIn(value, path));
  const missing = recorded.keys.filter((key) => {
    const pattern = new RegExp(`^${key.replaceAll(".", "\\.").replaceAll("*", "[^.]+")}(\\.|$)`);
    return !paths.some((path) => pattern.test(path));
  });
  expect(recorded.keys.length).toBeGreaterThan(400);
  // open.test.ts covers variants. Hosts cannot all join later, so `joins` is valid only in a group.
  expect(missing).toEqual(["clusters.*.hosts.joins", "variants"]);
  expect(Object.keys(recorded.cases)).toEqual(CASES.map(labelOf));
});

// Host groups and hosted control planes repeat the keys of hosts and instances, so only
// test/slow/old-settings.test.ts checks those cases.
const REPEATED = /\.groups\.right\.(?!joins|clock|in:)|tenant\.(etcd|api)\.(?!members|count)/;

test.each(LABELLED.filter(([label, testCase]) => !isRefused(testCase) && !REPEATED.test(label)))(
  "%s is compiled as in 0.1.0",
  (_, testCase) => expectAsRecorded(testCase, modelOf(testCase)),
);

test.each(LABELLED.filter(([, testCase]) => isRefused(testCase)))(
  "%s is rejected with an error that names the key",
  (_, testCase) => {
    const problem = {
      path: expect.stringContaining(testCase.path.replace(/\.cpu$/, "")),
      message: expect.stringMatching(/no longer simulated: .+; remove/),
    };
    expect(() => modelOf(testCase)).toThrow(
      expect.objectContaining({ problems: [expect.objectContaining(problem)] }),
    );
  },
);

// This test converts every 24th case, and test/slow/old-settings.test.ts converts all of them.
test.each(LABELLED.filter((_, i) => i % 24 === 0))(
  "%s is either carried over by convert or listed as lost",
  (_, testCase) => {
    expectCarriedOrNamed(testCase);
  },
);
