/** Every key of 0.1.0 does what it did in the model of 0.1.0, or is refused by name; `convert` carries it over, or names it. */
import { expect, test } from "vitest";
import { CASES, labelOf } from "./cases.ts";
import { expectAsRecorded, expectCarriedOrNamed, isRefused, modelOf, recorded } from "./expected.ts";

const LABELLED = CASES.map((one) => [labelOf(one), one] as const);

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

// Groups of hosts and hosted control planes repeat the keys of hosts and instances. test/slow/old-settings.test.ts has them too.
const REPEATED = /\.groups\.right\.(?!joins|clock|in:)|tenant\.(etcd|api)\.(?!members|count)/;

test.each(LABELLED.filter(([label, one]) => !isRefused(one) && !REPEATED.test(label)))(
  "%s is compiled as in 0.1.0",
  (_, one) => expectAsRecorded(one, modelOf(one)),
);

test.each(LABELLED.filter(([, one]) => isRefused(one)))("%s is refused by name", (_, one) => {
  const problem = {
    path: expect.stringContaining(one.path.replace(/\.cpu$/, "")),
    message: expect.stringMatching(/no longer simulated: .+; remove/),
  };
  expect(() => modelOf(one)).toThrow(
    expect.objectContaining({ problems: [expect.objectContaining(problem)] }),
  );
});

// test/slow/old-settings.test.ts converts all of them.
test.each(LABELLED.filter((_, i) => i % 24 === 0))("%s is carried over by convert, or named", (_, one) => {
  expectCarriedOrNamed(one);
});
