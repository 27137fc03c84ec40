/** The user's command line is invalid. The message explains the correct usage, and the exit code is 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}
