/** Runs the catalog's commands for built-in kinds on a real API server, and checks all that they change. */
import { rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { CHANGE_CATALOG } from "../../../src/analysis/advise/catalog/index.ts";
import { catalogViewOf } from "../../../src/analysis/advise/catalog/site.ts";
import { PatchedDesign } from "../../../src/analysis/advise/design.ts";
import { loadScenario } from "../../../src/scenario/index.ts";
import { quorate } from "../../end-to-end/quorate.ts";
import { ControlPlane } from "../../recording/control-plane.ts";
import { installKubernetes } from "../../recording/install.ts";
import { spawnSync } from "../../support/processes.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { hasProgram } from "../../support/tools.ts";
import { CUSTOM_OBJECTS, DEFINITIONS, NAMESPACES, NODES, OBJECTS, RACKS, revisionsOf } from "./objects.ts";

const inFolder = useTemporaryFolder();
let plane: ControlPlane;

const run = (script: string) =>
  spawnSync("/bin/sh", ["-c", script], { env: plane.environment, encoding: "utf8" });

function succeed(script: string): string {
  const { status, stdout, stderr } = run(script);
  expect(status, `${script}\n${stderr}`).toBe(0);
  return stdout;
}

const exported = () => succeed("kubectl get nodes,deploy,sts,pdb -A -o json");

/** Returns a line for each value in the cluster. An item of a list is one value, wherever it stands. */
function facts(listing: string): string[] {
  const linesOf = (value, path: string): string[] => {
    if (Array.isArray(value)) return value.map((item) => `${path}=${JSON.stringify(item)}`);
    if (Object(value) !== value) return [`${path}=${value}`];
    return Object.entries(value).flatMap(([key, inner]) => linesOf(inner, `${path}.${key}`));
  };
  return JSON.parse(listing).items.flatMap(
    ({ kind, metadata: { namespace = "", name, labels = {}, annotations = {} }, spec }) =>
      linesOf({ labels, annotations, spec }, `${kind} ${namespace}/${name} `),
  );
}

/** Imports `listing`. Each workload needs three replicas and has releases, so that every entry applies. */
async function imported(listing: string, keepsNames = true): Promise<PatchedDesign> {
  rmSync(inFolder("site"), { recursive: true, force: true });
  writeFileSync(inFolder("cluster.json"), listing);
  writeFileSync(inFolder("racks.csv"), RACKS);
  const { code, stderr } = await quorate(
    ["import", "cluster.json", "racks.csv", "-o", "site/s.yaml"],
    inFolder(),
  );
  expect(code, stderr).toBe(0);
  if (!keepsNames) rmSync(inFolder("site/estate-names.json"));
  const design = PatchedDesign.baseline(loadScenario(inFolder("site/s.yaml")));
  const names = design.model.groups.filter(({ workload }) => workload).map(({ name }) => name);
  return design.with({
    "services.everything": { needs: names.map((name) => `3 of ${name}`) },
    // The import takes its replicas for shards, which neither a budget nor a spread would help.
    "services.queue.needs": "3 of metal/queue",
    changes: { releases: { to: names, every: "7d" } },
    // Its strategy is Recreate, so it gets commands only on its owner's word.
    "clusters.metal.instances.pay.replicable": true,
  })!;
}

async function reset(): Promise<string> {
  succeed("kubectl delete nodes,deploy,sts,pdb -A --all --wait=false");
  await plane.create([...NODES, ...OBJECTS]);
  return exported();
}

const proposalsOf = (design: PatchedDesign, id: string) =>
  CHANGE_CATALOG.find((entry) => entry.id === id)!.propose(catalogViewOf(design));

/** The import calls a label `rack-label`, because `rack` denotes the failure domains. */
const workloadsIn = ({ resolved: { written } }: PatchedDesign) =>
  Object.entries(written.clusters.metal.instances).map(
    ([name, { spread = [], strategy = "RollingUpdate", ...others }]) => ({
      name,
      strategy,
      spread: [spread].flat().map((rule) => (rule === "rack-label" ? "rack" : rule)),
      ...others,
    }),
  );

const NOTHING = /^$/;
const SPREAD = /^Node .*\.labels\.rack=r\d$|\.topologySpreadConstraints=/;

/** Each case has an entry, its option, the workloads that it changes, and the values that may come and go. */
const CASES = [
  ["tolerations", undefined, 6, /\.tolerations=.*"tolerationSeconds":30\}/, /"tolerationSeconds":600/],
  [
    "disruption-budget",
    undefined,
    5,
    /^PodDisruptionBudget \S+ \.spec\.(minAvailable=3|selector)/,
    /Budget shop\/(cart|web-pdb) \.spec\.(minAvailable|maxUnavailable)=/,
  ],
  ["pod-spread", "zone", 7, /\.topologySpreadConstraints=/, NOTHING],
  ["pod-spread", "rack", 7, SPREAD, NOTHING],
  ["pod-spread", "host", 6, /\.topologySpreadConstraints=/, NOTHING],
  ["pod-replicas", undefined, 6, /\.spec\.replicas=5/, /\.spec\.replicas=4/],
  ["rolling-update", undefined, 6, /\.spec\.strategy\./, /\.spec\.strategy\./],
] as const;

describe.runIf(hasProgram("micromamba"))("on a real API server", () => {
  beforeAll(async () => {
    plane = new ControlPlane(await installKubernetes(process.env));
    await plane.startApi();
    await plane.create(NAMESPACES);
  }, 600_000);
  afterAll(() => plane?.stop());

  test("the cases cover every kubectl command of the catalog for this cluster", async () => {
    const design = await imported(await reset());
    const printed = CHANGE_CATALOG.flatMap(({ id }) =>
      proposalsOf(design, id).flatMap(({ setting, option }) =>
        setting.text.includes("kubectl") ? `${id} ${option}` : [],
      ),
    );
    expect(new Set(printed)).toEqual(
      new Set(
        [...CASES, ["machine-health-check"], ["out-of-service"]].map(([id, option]) => `${id} ${option}`),
      ),
    );
  });

  test("the out-of-service taint joins a node's other taints, and a minus sign removes it", async () => {
    const listing = await reset();
    const [{ setting }] = proposalsOf(await imported(listing), "out-of-service");
    expect(run(setting.text).status).not.toBe(0);
    const command = setting.text.replace("LOST_NODE", "n8.example.com");
    succeed(command);
    expect(facts(exported()).filter((fact) => !facts(listing).includes(fact))).toEqual([
      expect.stringMatching(/n8.*taints=.*NoExecute.*node.kubernetes.io\/out-of-service/),
    ]);
    succeed(command.replace("NoExecute", "NoExecute-"));
    expect(facts(exported()).sort()).toEqual(facts(listing).sort());
  });

  test("a rollback restores the previous image", async () => {
    const releases = { to: "metal/cart", every: "7d", failures: "software-default" };
    const design = (await imported(await reset())).with({ changes: { releases } });
    const cart = () => JSON.parse(succeed("kubectl -n shop get deployment/cart -o json"));
    await plane.create(revisionsOf(cart(), ["app:0", "app:1"]));
    succeed(proposalsOf(design, "fast-rollback")[0].setting.text);
    expect(cart().spec.template.spec.containers[0].image).toBe("app:0");
  });

  test("the commands for medik8s and Longhorn fail without those products, and work with them", async () => {
    const design = (await imported(await reset())).with({
      "clusters.metal.instances.cart.storage": "longhorn",
    });
    const commands = ["machine-health-check", "longhorn-pod-deletion"].map((id) =>
      proposalsOf(design, id)[0]
        .setting.text.replaceAll("OPERATOR_NAMESPACE", "shop")
        .replaceAll("TEMPLATE", "ipmi"),
    );
    for (const command of commands) expect(run(command).status).not.toBe(0);
    await plane.create(DEFINITIONS);
    succeed("kubectl wait --for condition=established crd --all");
    await plane.create(CUSTOM_OBJECTS);
    commands.forEach(succeed);
    expect(succeed("kubectl get nodehealthcheck nodes -o jsonpath={.spec.remediationTemplate.name}")).toBe(
      "ipmi",
    );
    expect(succeed("kubectl get settings.longhorn.io -A -o jsonpath={..value}")).toBe(
      "delete-both-statefulset-and-deployment-pod",
    );
  });

  test.each(CASES)(
    "%s (%s) changes only its fields, and imports as advised",
    async (id, option, count, comes, goes) => {
      let listing = await reset();
      let design = await imported(listing);
      const proposals = proposalsOf(design, id).filter((proposal) => proposal.option === option);
      expect(proposals).toHaveLength(count);
      for (const { setting, patch } of proposals) {
        const before = facts(listing);
        succeed(setting.text);
        listing = exported();
        const after = facts(listing);
        expect(after.filter((fact) => !before.includes(fact) && !comes.test(fact))).toEqual([]);
        expect(before.filter((fact) => !after.includes(fact) && !goes.test(fact))).toEqual([]);
        design = design.with(patch)!;
        expect(workloadsIn(await imported(listing))).toEqual(workloadsIn(design));
      }
    },
  );

  test("without real names, each command fails until its placeholders are filled, and keeps what exists", async () => {
    const listing = await reset();
    const design = await imported(listing, false);
    const textOf = (id: string, name: string, option?: string) =>
      proposalsOf(design, id).find((each) => each.subject === name && each.option === option)!.setting.text;
    const named = (text: string) =>
      text.replaceAll("NAMESPACE", "shop").replaceAll("NAME_OF_", "").replace("BUDGET_NAME", "new");
    for (const [id, option] of CASES) expect(run(textOf(id, "pay", option)).status, id).not.toBe(0);
    // These two still lack their selector.
    for (const text of [textOf("pod-spread", "pay", "host"), textOf("disruption-budget", "pay")])
      expect(run(named(text)).stderr).toContain("<POD_LABEL>");
    expect(facts(exported())).toEqual(facts(listing));
    for (const name of ["pay", "cart"]) succeed(named(textOf("tolerations", name)));
    const after = facts(exported());
    expect(after).toEqual(expect.arrayContaining(facts(listing)));
    expect(after).toHaveLength(facts(listing).length + 4);
  });

  test("a command fails instead of overwriting what was changed after the export", async () => {
    const design = await imported(await reset());
    const change = {
      spec: { replicas: 9, template: { spec: { tolerations: [{ key: "gpu", operator: "Exists" }] } } },
    };
    succeed(`kubectl -n shop patch deployment/cart -p '${JSON.stringify(change)}'`);
    const before = facts(exported());
    for (const id of ["tolerations", "pod-replicas"])
      expect(
        run(proposalsOf(design, id).find(({ subject }) => subject === "cart")!.setting.text).status,
      ).not.toBe(0);
    expect(facts(exported())).toEqual(before);
  });
});
