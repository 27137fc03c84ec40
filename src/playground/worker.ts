/** What each thread of the page runs: a classic script, since a page opened from a file can start no other. */
import { expose } from "comlink";
import { Simulator } from "./simulator.ts";

expose(Simulator);
