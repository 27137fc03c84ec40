/**
 * Encodes why a component is degraded as one integer, called a shortage: the resource that is lacking and the
 * incident that is to blame. A component that is not degraded has the shortage -1.
 */
import { OVERLOAD_RESOURCES } from "../../../model/overload.ts";

/** The codes of the resources, which are indexes into `OVERLOAD_RESOURCES`. */
export const CPU_RESOURCE = 0;
export const MEMORY_RESOURCE = 1;

/**
 * Returns the integer that encodes an incident and the lacking resource (`CPU_RESOURCE` or
 * `MEMORY_RESOURCE`).
 */
export function encodeShortage(incident: number, resource: number): number {
  return incident * OVERLOAD_RESOURCES.length + resource;
}

export function incidentOfShortage(shortage: number): number {
  return Math.floor(shortage / OVERLOAD_RESOURCES.length);
}

export function resourceOfShortage(shortage: number): number {
  return shortage % OVERLOAD_RESOURCES.length;
}
