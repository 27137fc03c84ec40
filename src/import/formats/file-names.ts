/** Derives cluster names from the paths of exports, and tells which exports were saved together. */
import { basename, dirname, resolve, sep } from "node:path";

const DATE = /\d{4}-?\d\d-?\d\d/g;
/** The folders that support bundles create for a kind of object, which say nothing about the cluster. */
const GENERIC_FOLDER = /^(nodes?|core|v1|cluster|yamls|cluster-(scoped-)?resources|vmi?s?)$/i;

/**
 * Derives a cluster name from a file name, such as `prod` from prod-nodes-2026-01-31.json. The date is
 * removed so that the name is the same in every nightly import.
 */
export function clusterNameOfFile(file: string): string {
  return basename(file).replace(/\.\w+$|\d{4}-?\d\d-?\d\d|nodes|resources/gi, "");
}

/** Derives a cluster name from a folder, such as `prod` from prod/2026-01-31/nodes. */
export function clusterNameOfFolder(folder: string): string {
  const names = folder.split(sep).filter((name) => !GENERIC_FOLDER.test(name));
  return names.map((name) => name.replace(DATE, "")).findLast((name) => /[\p{L}\p{N}]/u.test(name)) ?? "";
}

export function folderOf({ file }: { readonly file: string }): string {
  return dirname(resolve(file));
}

/** Returns the `candidates` that are nearest to `folder` in the directory tree. */
export function nearestInFolderTree<T extends { readonly folder: string }>(
  folder: string,
  candidates: readonly T[],
): T[] {
  const steps = [...folder.split(sep), ""];
  const closeness = candidates.map((candidate) => {
    const others = [...candidate.folder.split(sep), ""];
    const fork = steps.findIndex((step, i) => step !== others[i]);
    return fork < 0 ? steps.length : fork;
  });
  const best = closeness.reduce((a, b) => Math.max(a, b), 0);
  return candidates.filter((_, i) => closeness[i] === best);
}
