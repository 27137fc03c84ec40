import { expect, test } from "vitest";
import { dependentHostsByDomain } from "../../../src/model/dependent-hosts.ts";

const needing = (...alternatives) => ({ requirements: alternatives.map((domains) => ({ domains })) });

test("a host is listed once under each domain that it needs, also indirectly or redundantly", () => {
  // Domains 1 and 2 both need domain 0, and nothing needs domain 4.
  const domains = [needing(), needing([0]), needing([0]), needing(), needing([3])];
  const hosts = [needing([1, 2]), needing(), needing([2], [3])];
  expect(dependentHostsByDomain({ hosts, domains })).toEqual([[0, 2], [0], [0, 2], [2], []]);
});
