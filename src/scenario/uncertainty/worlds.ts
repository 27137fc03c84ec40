/** The models of the worlds that may be true. */
import type { Model } from "../../model/model.ts";
import { levelsOfInput } from "../../model/unknowns.ts";
import { worldOf } from "../../statistics/uncertainty/worlds.ts";
import { compileAsRead } from "../compile/compile.ts";
import { readScenario } from "../load/load.ts";

/** The model that a replication is of, in which all is known: the one given, unless that has ranges. */
export function modelIn(model: Model, seed: string, replication: number): Model {
  if (model.unknowns === undefined) return model;
  const levelOf = (input: string) => levelsOfInput(seed, input)[worldOf(replication)];
  return compileAsRead(readScenario(model.unknowns.written, { levelOf }));
}
