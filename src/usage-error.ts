import { InputError } from "./input-error.ts";

/** The user's command line is invalid. The message explains the correct usage, and the exit code is 2. */
export class UsageError extends InputError {
  override readonly name = "UsageError";
}
