/** Checks that the gaps of an import reach the services that they touch, and close when they should. */

import { expect, test } from "vitest";
import { scenarioAndOutageLogTexts } from "../../../src/analysis/designs/scenario-files.ts";
import { estateValueLookup } from "../../../src/scenario/load/imported-values.ts";
import { importGapWarnings, unknownGapWarnings } from "../../../src/warnings/import-gaps.ts";
import { uncertainCallWarnings } from "../../../src/warnings/uncertain-calls.ts";
import { app, DB, front, SECRET, useApplications } from "./applications.ts";
import { exportOf, hostsOf, vmsOn } from "./vsphere-export.ts";

const estateOf = useApplications();
const CLAIM = { pod: { volumes: [{ name: "v", persistentVolumeClaim: { claimName: "data" } }] } };
const ITEMS = [
  front(SECRET),
  app("shop/db", CLAIM),
  front({ ...CLAIM, env: { DB_HOST: "sql.example.org" } }, "wiki/pages"),
  app("data/redis"),
  app("data/api"),
];

test.each([
  ["assumed-calls", "", "web-lb"],
  ["assumed-calls", "services: {mine: {needs: web-lb}}", "web-lb mine"],
  ["assumed-calls", "services: {web-lb: {calls: {db: optional}}}", undefined],
  ["assumed-calls", "services: {web: none}", undefined],
  ["settings-in-secrets", "gaps: {assumed-calls: accepted, long-gone: accepted}", "web-lb web"],
  ["settings-in-secrets", "gaps: {settings-in-secrets: accepted}", undefined],
  ["settings-in-secrets", "services: {web: {calls: {db: optional}}}", "web-lb web"],
  ["settings-in-secrets", "services: {web: {calls: {db: required}}}", undefined],
  ["hidden-calls", "services: {api: {role: entry}}", "api"],
  ["outside-stores", "", "pages-lb pages"],
  ["unreached-stores", "", "web-lb pages-lb"],
  ["unreached-stores", "services: {web: {calls: {redis: optional}}}", undefined],
  [
    "volume-storage",
    "clusters: {metal: {instances: {db: {storage: shared}, pages: {start: 9s}}}}",
    "pages-lb pages",
  ],
  ["missing-switches", "", ""],
  ["missing-switches", "domains: {core: {kind: switch}}", ""],
  ["missing-switches", "domains: {core: {kind: switch}}\nservices: {net: {needs: core}}", undefined],
  ["assumed-calls", "services: {web: {calls: {db: required}}}", undefined],
  ["missing-claims", "clusters: {metal: {instances: {db: {storage: shared}}}}", "pages-lb pages"],
  ["missing-dns", "services: {web-lb: {calls: {redis: required}}}", "web-lb pages-lb"],
  ["missing-dns", "services: {dns: {needs: api}, web-lb: {calls: {dns: required}}}", "pages-lb"],
])("the gap %s with the overlay %j touches %j", async (gap, overlay, services) => {
  const { resolved, model } = (await estateOf(ITEMS)).overlaid(overlay);
  expect(
    importGapWarnings(resolved, model)
      .find(({ figures }) => figures.gap === gap)
      ?.parts.join(" "),
  ).toBe(services);
});

const HOSTS = hostsOf("prod", ["a", "a", "b", "b"], { "# Memory": undefined });
const RULE = { "Cluster rule(s)": "Anti Affinity", "Cluster rule name(s)": "pair" };
const inProd = (keys) => `clusters: {prod: {${keys}}}`;
const links = (...names) => `domains: {${names.map((name) => `${name}-link: {count: 2}`)}}`;

test.each([
  [
    "missing-host-sizes",
    inProd("hosts: {host-24x512: {cpu: 32}}"),
    inProd("hosts: {host-24x512: {memory: 1TiB}}"),
  ],
  ["soft-rules", inProd("instances: {pair: {cpu: 2}}"), inProd("instances: {pair: {spread: host}}")],
  [
    "single-links",
    links("site-a-site-b"),
    links("site-a-site-b", "site-a-prod-witness", "site-b-prod-witness"),
  ],
  [
    "adaptive-quorum",
    inProd("storage: {vsan: {preferred: site-b}}"),
    inProd("storage: {vsan: {adaptiveQuorum: true}}"),
  ],
])("the gap %s stays open with %j, and closes with %j", async (gap, ...overlays) => {
  const { overlaid } = await estateOf([], exportOf(HOSTS, { vInfo: vmsOn(HOSTS, RULE) }));
  const areOpen = overlays
    .map((overlay) => overlaid(overlay))
    .map(({ resolved, model }) =>
      importGapWarnings(resolved, model).some(({ figures }) => figures.gap === gap),
    );
  expect(areOpen).toEqual([true, false]);
});

test("accepting a gap that the estate lacks gets a warning", async () => {
  const { resolved } = (await estateOf(ITEMS)).overlaid(
    "gaps: {missing-dns: accepted, missing-dsn: accepted}",
  );
  expect(unknownGapWarnings(resolved).map(({ path }) => path)).toEqual([["gaps", "missing-dsn"]]);
});

test("a scenario that is written as one file keeps only its open gaps", async () => {
  const { resolved } = (await estateOf(ITEMS)).overlaid("services: {web: {calls: {db: required}}}");
  const text = scenarioAndOutageLogTexts(resolved, {}, [], { scenario: "one", log: "" }).get("one");
  expect([text.includes("missing-dns:"), text.includes("settings-in-secrets:")]).toEqual([true, false]);
});

test("every gap has a remedy, and an anonymous one has no real name", async () => {
  const { gaps } = await estateOf(ITEMS, {}, true);
  expect(Object.keys(gaps)).toEqual(Object.keys((await estateOf(ITEMS)).gaps));
  expect(Object.values(gaps).filter(({ remedy }) => !remedy)).toEqual([]);
  expect(JSON.stringify(gaps)).not.toMatch(/shop|wiki|redis|example/);
});

test.each(["yes", "{accepted: true}"])("a gap cannot be accepted with %s", async (value) => {
  const { overlaid } = await estateOf(ITEMS);
  expect(() => overlaid(`gaps: {missing-dns: ${value}}`)).toThrow(/scenario.yaml:2:\d+ .*NAME: accepted/);
});

const LIFT_ADS = "services: {web-lb: {calls: {ads: optional}}}";

test.each([
  ["mysql", "", "services: {cart: {calls: {db: optional}}}"],
  ["mysql", "services: {cart: {calls: {db: required}}}", LIFT_ADS],
  // Beside a cache or a server, db is the only database.
  ["redis", "", LIFT_ADS],
  ["other", "", LIFT_ADS],
])("beside %s and with the overlay %j, the costliest call is lifted by %s", async (other, overlay, line) => {
  const items = [
    front({ env: { X: "cart:1" } }),
    app("shop/cart", { env: { X: "db:1", Y: `${other}:1` } }),
    app(`shop/${other}`, { image: other }),
    DB,
    app("shop/ads"),
  ];
  const { resolved, model } = (await estateOf(items)).overlaid(overlay);
  const names = model.services.map(({ name }) => name);
  const downtimes = names.map(
    (name) => ({ db: 600, cart: 700, web: 750, ads: 250, "web-lb": 1000 })[name] ?? 0,
  );
  const warnings = uncertainCallWarnings(
    model,
    downtimes,
    [names.indexOf("web-lb")],
    estateValueLookup(resolved),
  );
  expect(warnings.map(({ figures }) => figures)).toMatchObject([
    { share_min: 0.25, share_max: 0.25 },
    { line },
  ]);
  expect(warnings[1].figures.database).toBe(other === "mysql" ? undefined : "db");
});
