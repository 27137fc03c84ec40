/** piscina loads this file in every thread. The thread's argument names a bundle. */
import { loadBundle } from "../src/bundle-loader.ts";

export default (loadBundle(process.argv[2]) as { default: unknown }).default;
