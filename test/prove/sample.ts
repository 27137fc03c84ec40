/**
 * `SAMPLE=12 npm run prove` runs the first of every twelve tests of each file, and so some of every kind: what is run on every
 * change, where there is no time for all. Of the notebooks it runs all: most of their time is spent before the first.
 */
import { beforeEach } from "vitest";

const every = Number(process.env.SAMPLE ?? 1);
let index = 0;

beforeEach(({ skip, task }) => {
  skip(index++ % every !== 0 && !task.file.name.includes("notebooks"), "not in the sample");
});
