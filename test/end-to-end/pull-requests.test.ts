/** Runs the recipes of docs/guides/ci.md for `compare --against` in a temporary repository. */

import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { installHelm } from "../recording/install.ts";
import { spawnSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { hasProgram } from "../support/tools.ts";
import { PROGRAM, quorate, REPOSITORY } from "./quorate.ts";

const inFolder = useTemporaryFolder();
const RECIPES = [
  ...readFileSync(`${REPOSITORY}/docs/guides/ci.md`, "utf8").matchAll(/```sh\n(.*?)```/gs),
].map(([, text]) => text);
const GIT = "git -c user.name=test -c user.email=test@example.com -c protocol.file.allow=always";
const shell = (script) =>
  spawnSync(
    "bash",
    ["-ec", script.replaceAll("npx quorate", `node "${PROGRAM}"`).replace("--quiet", "--quiet -n 20")],
    { cwd: inFolder(), encoding: "utf8", env: { ...process.env, TMPDIR: inFolder(".git") } },
  );
const commit = () =>
  shell(`git init -q; git add -A; ${GIT} commit -qm base; git update-ref refs/remotes/origin/main HEAD`);
const gate = (flags = "", file = "site.yaml") =>
  quorate(`compare ${file} --against origin/main -q -n 20${flags}`.split(" "), inFolder());

function write(name, text) {
  mkdirSync(dirname(inFolder(name)), { recursive: true });
  writeFileSync(inFolder(name), text);
}

/** The feed costs 1 h a year, and the SLO allows 4.4 h. */
const ESTATE = `domains: {feed: {failures: {outage: {mtbf: 1y, repair: 1h}}}}
clusters: {c: {platform: plain, hosts: {ingress: {count: 2, needs: feed}}}}
services: {shop: {needs: 1 of ingress, objective: 99.95%}}`;

function propose(from, to) {
  write("site.yaml", "include: estate.yaml");
  write("estate.yaml", ESTATE);
  commit();
  write("estate.yaml", ESTATE.replace(from, to));
}

test.each([
  ["1h}", "2h}", "", 99, /rose by more than 60.s.*repair changed from 1h to 2h/s],
  ["1h}", "2h}", " --tolerate 2h", 0, /passes/],
  ["1h}", "6h}", " --tolerate 1d", 99, /shop now misses its SLO/],
  ["1h}", "10min}", "", 0, /−/],
  ["ingress: {count: 2", "ingress:  {count: 2", "", 0, /has not changed/],
])("a change from %s to %s%s exits with %d", async (from, to, flags, code, output) => {
  propose(from, to);
  expect(await gate(flags)).toMatchObject({ code, stdout: expect.stringMatching(output) });
});

test("the old revision reaches outside the folder only with --allow-folder, also through a link", async () => {
  write("other/estate.yaml", ESTATE);
  write("model/site.yaml", "include: link/estate.yaml");
  symlinkSync("../other", inFolder("model/link"));
  commit();
  write("model/site.yaml", ESTATE);
  expect(await gate("", "model/site.yaml")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("--allow-folder"),
  });
  expect((await gate(" --allow-folder other", "model/site.yaml")).code).toBe(0);
  expect((await gate(" --against nowhere", "model/site.yaml")).stderr).toContain("there is no revision");
});

test("the recipe for a scenario fails a single ingress", () => {
  propose("count: 2", "count: 1");
  expect(shell(RECIPES[0])).toMatchObject({
    status: 99,
    stdout: expect.stringMatching(/one host is now a single point of failure for shop.*ingress/s),
  });
});

test.runIf(hasProgram("micromamba"))(
  "the recipe for Helm accepts a new workload, and fails a single replica",
  async () => {
    const size = { cpu: "8", memory: "32Gi", pods: "110" };
    const items = [1, 2, 3].map((i) => ({
      apiVersion: "v1",
      kind: "Node",
      metadata: { name: `n${i}` },
      status: { capacity: size, allocatable: size },
    }));
    const deployment = (name) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}, namespace: edge}
spec: {replicas: {{ .Values.replicas }}, selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: c, image: i}]}}}`;
    write("nodes.json", JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    write("model/scenario.yaml", "include: estate.yaml\n");
    write("chart/Chart.yaml", "apiVersion: v2\nname: shop\nversion: 1.0.0");
    write("chart/values.yaml", "replicas: 3");
    write("chart/templates/ingress.yaml", deployment("ingress"));
    commit();
    const recipe = `PATH="${await installHelm(process.env)}:$PATH"\n${RECIPES[1].trimEnd()}${PLAIN}`;
    write("chart/templates/cart.yaml", deployment("cart"));
    write("model/scenario.yaml", "include: estate.yaml\nservices: {orders: {needs: cart}}");
    const index = shell("git add -A; git write-tree").stdout;
    expect(shell(recipe)).toMatchObject({ status: 0, stdout: expect.stringMatching(/New.*cart and orders/) });
    expect(shell("git write-tree").stdout).toBe(index);
    write("chart/values.yaml", "replicas: 1");
    const { status, stdout, stderr } = shell(recipe);
    expect(status, stderr).toBe(99);
    expect(stdout).toMatch(/single point of failure for ingress.*count changed from 3/s);
  },
);

const PLAIN = " --method plain -n 200";
const WORSE = ESTATE.replace("1h}", "3h}");
const outcome = (code, pattern) => ({ code, stdout: expect.stringMatching(pattern) });
const site = (services, mttr = "4h") => `clusters:
  c: {platform: plain, hosts: {a: {count: 2, failures: {f: {mtbf: 60d, mttr: ${mttr}}}}, b: 1}}
services: {kept: {needs: b}, ${services}}`;
const SHOP = "shop: {needs: 1 of a}";
const database = (replication) => site(`db: {primary: a, replication: ${replication}}`);
const UNCERTAIN = "\nsiteFactors: {rates: {unknown: 0.4x..2.5x}, times: {unknown: 0.5x..2x}}";

test.each([
  [
    "a renamed and worse service",
    site(SHOP),
    site("store: {needs: 2 of a}"),
    " -o out",
    99,
    /failure for store.*store rose.*store: needs changed from 1 of a to 2 of a/s,
  ],
  ["a pure rename", site(SHOP), site("store: {needs: 1 of a}"), "", 0, /former name, shop/],
  [
    "a renamed set",
    site("x: {count: 2, needs: a}"),
    site("y: {count: 3, needs: a}", "8h"),
    " -o out",
    99,
    /^(?!.*disappeared).*y-1 rose/s,
  ],
  ["a removal", site(SHOP), site(""), "", 0, /Removed.*shop/],
  ["an unmatched service", site(SHOP), site("mail: {needs: b}"), "", 99, /--renamed.*--accept-unmatched/],
  ["an accepted one", site(SHOP), site("mail: {needs: b}"), " --accept-unmatched", 0, /Removed.*New/s],
  ["a mapped one", site(SHOP), site("mail: {needs: b}"), " --renamed shop=mail", 99, /failure for mail/],
  ["more data loss", database("synchronous"), database("{every: 1d}"), "", 99, /data loss of db rose/],
  [
    "accepted data loss",
    database("synchronous"),
    database("{every: 1d}"),
    " --accept-data-loss",
    0,
    /lost writes/,
  ],
  [
    "data that is no longer modeled",
    database("synchronous"),
    site("db: {needs: 1 of a}"),
    "",
    99,
    /no longer simulated/,
  ],
  [
    "fourfold downtime at uncertain rates",
    site(SHOP) + UNCERTAIN,
    site(SHOP, "8h") + UNCERTAIN,
    " -n 1000",
    99,
    /shop rose/,
  ],
  [
    "a run that is too short",
    site("s: {needs: a}"),
    site("s: {needs: a}", "8h"),
    " -n 3",
    0,
    /may have risen/,
  ],
])("the gate judges %s", async (_, before, after, flags, code, pattern) => {
  write("site.yaml", before);
  commit();
  write("site.yaml", after);
  expect(await gate(PLAIN + flags)).toMatchObject(outcome(code, pattern));
});

test("a new scenario must meet its SLO, a moved one is compared, and an ignored one is refused", async () => {
  write("site.yaml", ESTATE);
  write(".gitignore", "ignored.yaml");
  commit();
  for (const name of ["new.yaml", "ignored.yaml"]) write(name, WORSE);
  expect(await gate(`${PLAIN} -o out`, "new.yaml")).toMatchObject(outcome(0, /only its SLOs/));
  write("new.yaml", ESTATE.replace("1h}", "9h}"));
  expect(await gate(PLAIN, "new.yaml")).toMatchObject(outcome(99, /misses its SLO/));
  expect((await gate(PLAIN, "ignored.yaml")).stderr).toContain("Git ignores");
  shell("git mv site.yaml moved.yaml");
  write("moved.yaml", WORSE);
  expect(await gate(PLAIN, "moved.yaml")).toMatchObject(outcome(99, /shop rose/));
});

test("the recipe ignores later commits on main, also in a hook of a linked worktree", async () => {
  write("model/site.yaml", WORSE);
  write(".gitignore", "work");
  commit();
  shell("git worktree add -q work");
  write("model/site.yaml", ESTATE);
  commit();
  const hook = `#!/bin/sh\n${RECIPES[0].replace("site.yaml", "model/site.yaml").replace("npx quorate", `node "${PROGRAM}"`)}`;
  writeFileSync(inFolder(".git/hooks/pre-commit"), hook, { mode: 0o755 });
  expect(shell(`${GIT} -C work commit --allow-empty -m nothing`)).toMatchObject({
    status: 0,
    stderr: expect.stringContaining("has not changed"),
  });
  expect(await gate(PLAIN, "work/model/site.yaml")).toMatchObject(outcome(99, /git merge-base/));
});

test.each(["site.yaml", "shared/estate.yaml"])(
  "%s is compared with the submodule's earlier commit",
  async (file) => {
    write("shared/estate.yaml", ESTATE);
    write("site.yaml", "include: shared/estate.yaml");
    const commitInside = `(cd shared; git init -q; git add -A; ${GIT} commit -qm estate; git update-ref refs/remotes/origin/main HEAD)`;
    expect(shell(`git init -q; ${commitInside}; ${GIT} submodule add ./shared shared`).status).toBe(0);
    commit();
    write("shared/estate.yaml", WORSE);
    shell(commitInside);
    expect(await gate(PLAIN, file)).toMatchObject(outcome(99, /shop rose/));
  },
);
