import { expect, test } from "vitest";
import { implicationTestOf } from "../../../src/model/service-implication.ts";
import type { Part, Term } from "../../../src/model/services.ts";
import { uniforms } from "../statistics/random.ts";

const hosts = (...indices: number[]): Part[] => indices.map((index) => ({ kind: "host", index }));

const SERVICES: { terms: Term[] }[] = [
  { terms: [{ need: 3, parts: hosts(0, 1, 2, 3, 4) }] },
  { terms: [{ need: 2, parts: hosts(0, 1, 2, 3, 4) }] },
  { terms: [{ need: 2, parts: hosts(0, 1, 2, 3) }] },
  {
    terms: [
      { need: 3, parts: hosts(0, 1, 2, 3, 4) },
      { need: 1, parts: [{ kind: "quorum", index: 0 }] },
    ],
  },
  { terms: [{ need: 2, parts: [3, 5].map((index) => ({ kind: "service", index })) }] },
  { terms: [{ need: 1, parts: hosts(7) }] },
];

test("less of the same, fewer terms, and what is itself needed need less", () => {
  const needsLess = implicationTestOf(SERVICES);
  const pairs = SERVICES.flatMap((_, less) =>
    SERVICES.flatMap((_, more) => (needsLess(less, more) ? [`${less}<${more}`] : [])),
  );
  // Two of four hosts are there when three of these and another one are.
  expect(pairs).toEqual(["0<3", "1<0", "1<2", "1<3", "2<0", "2<3", "3<4", "5<4"]);
});

test("a service without known needs is not compared, nor one that counts a part twice", () => {
  expect(implicationTestOf([{}, {}])(0, 1)).toBe(false);
  const twice = { terms: [{ need: 2, parts: hosts(0, 0, 1) }] };
  expect(implicationTestOf([{ terms: [{ need: 2, parts: hosts(0, 1) }] }, twice])(0, 1)).toBe(false);
});

test("what needs less is up in every state in which the other is: 2,000 random pairs, all states of six hosts", () => {
  const uniform = uniforms("needs less");
  const termOf = (): Term => {
    const parts = hosts(...[0, 1, 2, 3, 4, 5].filter(() => uniform() < 0.6));
    return { need: Math.ceil(uniform() * parts.length), parts };
  };
  const isUp = (terms: readonly Term[], state: number) =>
    terms.every(({ need, parts }) => parts.filter(({ index }) => (state >> index) & 1).length >= need);
  let found = 0;
  for (let pair = 0; pair < 2000; pair++) {
    const [less, more] = [0, 1].map(() => Array.from({ length: uniform() < 0.5 ? 1 : 2 }, termOf));
    if (!implicationTestOf([{ terms: less }, { terms: more }])(0, 1)) continue;
    found++;
    for (let state = 0; state < 64; state++) if (isUp(more, state)) expect(isUp(less, state)).toBe(true);
  }
  expect(found).toBeGreaterThan(100);
});
