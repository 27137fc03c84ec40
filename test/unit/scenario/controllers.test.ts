/** Which hosts carry a platform's own control plane, and which hosts take instances. */
import { expect, test } from "vitest";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

/** Voters of the platform's own service, and the hosts the VM may be on, by their names without the cluster's. */
function rolesIn(platform: string, hosts: string, more = "") {
  const text = `
clusters: {c: {platform: ${platform}, hosts: {${hosts}}, instances: {vm: {cpu: 1, memory: 1GB}}${more}}}
services: {s: {needs: vm}}
`;
  const { hosts: all, quorums, rules } = compile(parseScenario(text, "s.yaml"));
  const names = all.map(({ name }) => name.slice(2));
  const pin = rules.find(({ kind }) => kind === "pin");
  return {
    carry: quorums[0]?.members.map(({ index }) => names[index]),
    take: names.filter((_, host) => pin === undefined || pin.allowed[host] === 1),
  };
}

const FIVE = ["n-01", "n-02", "n-03", "n-04", "n-05"];

test.each(["controller", "controllers", "control-plane", "Masters", "rack1_control"])(
  "hosts called %s are the controllers, and no others",
  (name) => {
    const controllers = [1, 2, 3].map((n) => `${name}-0${n}`);
    for (const platform of ["openstack", "kubevirt"])
      expect(rolesIn(platform, `n: {count: 5}, ${name}: {count: 3}`)).toEqual({
        carry: controllers,
        take: FIVE,
      });
  },
);

test("a name that only holds the letters means nothing", () => {
  expect(rolesIn("kubevirt", "uncontrolled: {count: 1}, n: {count: 5}").carry).toEqual([
    "uncontrolled-01",
    "n-02",
    "n-04",
  ]);
});

test("otherwise three hosts are, if that leaves two for instances", () => {
  const carry = ["n-01", "n-02", "n-04"];
  expect(rolesIn("kubevirt", "n: {count: 5}")).toEqual({ carry, take: ["n-03", "n-05"] });
  const four = FIVE.slice(0, 4);
  expect(rolesIn("kubevirt", "n: {count: 4}")).toEqual({ carry: ["n-01", "n-02", "n-03"], take: four });
  expect(rolesIn("openstack", "n: {count: 1}")).toEqual({ carry: ["n-01"], take: ["n-01"] });
});

test("one other host is enough beside controllers that are called so, and without any they take all", () => {
  const master = ["master-01", "master-02", "master-03"];
  expect(rolesIn("openstack", "master: {count: 3}, n: {count: 1}").take).toEqual(["n-01"]);
  expect(rolesIn("openstack", "master: {count: 3}")).toEqual({ carry: master, take: master });
});

test("hosts that join later cannot have carried it from the beginning", () => {
  const { carry } = rolesIn("kubevirt", "new: {count: 2, joins: 30d}, n: {count: 5}");
  expect(carry).toEqual(["n-01", "n-02", "n-04"]);
});

test("on Harvester they take instances too, and a cluster with a management of its own spares no host", () => {
  expect(rolesIn("harvester", "master: {count: 3}, n: {count: 5}").take).toHaveLength(8);
  expect(rolesIn("kubevirt", "master: {count: 3}, n: {count: 5}", ", management: none").take).toHaveLength(8);
});

test("what a person calls galera is meant before the database of OpenStack's own control plane", () => {
  const needed = (instances: string) => {
    const text = `
clusters: {c: {platform: openstack, hosts: {n: {count: 5}}, instances: {${instances}: {count: 3, cpu: 1, memory: 1GB}}}}
services: {s: {needs: galera}}
`;
    return compile(parseScenario(text, "s.yaml")).services[0].terms.map(({ need, parts }) => [
      need,
      parts[0].kind,
    ]);
  };
  expect(needed("galera")).toEqual([[3, "instance"]]);
  expect(needed("web")).toEqual([[1, "quorum"]]);
});
