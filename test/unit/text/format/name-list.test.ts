import { describe, expect, it } from "vitest";
import { formatAbridgedNameList } from "../../../../src/text/format/name-list.ts";

describe("formatAbridgedNameList", () => {
  it.each([
    [["etcd"], "etcd"],
    [["prod/host-03"], "prod/host-03"],
    [["prod/host-03", "prod/host-04"], "prod/host-03, host-04"],
    [["host-2", "host-1", "host-3"], "host-1 to host-3"],
    [["host-9", "host-10", "host-11", "host-20"], "host-9 to host-11, host-20"],
    [["host-1", "host-1"], "host-1"],
    [["prod/host-1", "prod/vm-1", "dev/vm-2"], "prod/host-1, vm-1, dev/vm-2"],
    [["rack1", "rack2", "rack3"], "rack1 to rack3"],
    [["a", "a-1"], "a, a-1"],
    // These suffixes are too large to be safe integers, so they form no range.
    [["x-99999999999999999998", "x-99999999999999999999"], "x-99999999999999999998, x-99999999999999999999"],
    [["__proto__", "constructor"], "__proto__, constructor"],
    [["two\nlines-1", "two\nlines-2"], "two\nlines-1, two\nlines-2"],
  ])("abbreviates %j as expected", (names, text) => {
    expect(formatAbridgedNameList(names, 8)).toBe(text);
  });

  it("counts the names that exceed the limit", () => {
    const names = ["a", "b", "c", "vm-1", "vm-2", "vm-3", "z"];
    expect(formatAbridgedNameList(names, 3)).toBe("a, b, c and 4 others");
    expect(formatAbridgedNameList(names, 4)).toBe("a, b, c, vm-1 to vm-3, z");
  });

  it("either lists or counts every distinct name", () => {
    const names = Array.from({ length: 100 }, (_, i) => `vm-${i * (i % 7)}`);
    const text = formatAbridgedNameList(names, 5);
    const [, others] = /and (\d+) others$/.exec(text) ?? [];
    expect(Number(others)).toBe(new Set(names).size - 5);
  });
});
