/**
 * The base class of errors that are caused by the user's input or environment, and not by a bug. The command
 * line prints only their message, and exits with code 2.
 */
export abstract class InputError extends Error {}
