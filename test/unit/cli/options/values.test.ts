import { expect, test } from "vitest";
import {
  parseDurationText,
  parsePercentage,
  parseReplications,
  parseResultTableNames,
  parseSeed,
} from "../../../../src/cli/options/values.ts";

test("parses valid option values", () => {
  expect(parseReplications("1000")).toBe(1000);
  expect(parseReplications("1_000_000")).toBe(1_000_000);
  expect(parsePercentage("5%")).toBe(0.05);
  expect(parsePercentage("99.5 %")).toBe(0.995);
  expect(parseDurationText("90d")).toBe("90d");
  expect(parseSeed("Ω 7")).toBe("Ω 7");
  expect(parseResultTableNames("migrations")).toEqual(["migrations"]);
});

test.each(["0", "-1", "2.5", "1e99", "many", "", " "])("rejects %j as a number of replications", (text) => {
  expect(() => parseReplications(text)).toThrow("whole number of replications");
});

test.each([
  ["0.05", "did you mean 5%"],
  ["5", "no unit"],
  ["0%", "more than 0%"],
  ["100%", "less than 100%"],
  ["-3%", "more than 0%"],
])("rejects %j as a percentage with the message: %s", (text, problem) => {
  expect(() => parsePercentage(text)).toThrow(problem);
});

test("rejects an invalid duration, seed or table name and explains what is expected", () => {
  expect(() => parseDurationText("365")).toThrow("365 has no unit");
  expect(() => parseDurationText("0s")).toThrow("longer than 0");
  expect(() => parseSeed("")).toThrow("1 to 200 characters");
  expect(() => parseSeed("a\nb")).toThrow("one line");
  expect(() => parseResultTableNames("outages")).toThrow("migrations");
});
