/** Reads the command of the README's study, which tests run in a folder with a link to `scenarios`. */
import { readFileSync } from "node:fs";
import { REPOSITORY } from "../end-to-end/quorate.ts";
import { consoleBlocksIn } from "./console-blocks.ts";

export const [STUDY_BLOCK] = consoleBlocksIn(readFileSync(`${REPOSITORY}/README.md`, "utf8"));
export const STUDY_ARGUMENTS = STUDY_BLOCK.args;
export const STUDY_FOLDER = STUDY_ARGUMENTS[STUDY_ARGUMENTS.indexOf("--out") + 1];
