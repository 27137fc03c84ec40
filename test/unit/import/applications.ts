/** Builds and imports small applications. */
import { parse } from "yaml";
import { list } from "../../../bench/inputs/site.ts";
import { compile, loadScenario } from "../../../src/scenario/index.ts";
import { useImport } from "./imported.ts";
import { deployment, labeled, NODES, service, withEnv } from "./manifests.ts";

/** Returns a workload with one replica, and its Service. */
export function app(name, { image = "example.org/app", env = {}, release, type, container, pod } = {}) {
  const labels = { app: name.split("/").at(-1), ...(release && { "app.kubernetes.io/instance": release }) };
  return [
    deployment(name, {}, labeled(labels, { ...withEnv(env, { image, ...container }), ...pod })),
    service(name, { type }),
  ];
}

export const front = (options = {}, name = "shop/web") => app(name, { type: "LoadBalancer", ...options });
export const DB = app("shop/db", { image: "postgres:16" });
export const SECRET = { container: { envFrom: [{ secretRef: { name: "settings" } }] } };

export function useApplications() {
  const { imported, write, inFolder } = useImport();
  return async (items, files = {}, isAnonymous = false) => {
    const estate = await imported(
      { "cluster.json": list([...NODES, ...items.flat()]), ...files },
      isAnonymous,
    );
    const overlaid = (overlay = "", text = estate.text) => {
      write({ "estate.yaml": text, "scenario.yaml": `include: estate.yaml\n${overlay}` });
      const resolved = loadScenario(inFolder("scenario.yaml"));
      return { resolved, model: compile(resolved) };
    };
    return { ...parse(estate.text), text: estate.text, checks: estate.checks.join("\n"), overlaid };
  };
}
