/**
 * Runs tasks concurrently and yields their results in task order. At most `ahead` tasks are started but not
 * yet yielded, which bounds memory when a task or the consumer is slow.
 *
 * `next` returns the next task, or undefined when there are no more. If a task fails, the generator throws
 * its error after yielding the results of all earlier tasks.
 */
export async function* runConcurrentlyInOrder<Task, Result>(
  next: () => Task | undefined,
  run: (task: Task) => Promise<Result>,
  ahead: number,
): AsyncGenerator<Result, void, void> {
  const started: Promise<Result>[] = [];
  for (;;) {
    while (started.length < ahead) {
      const task = next();
      if (task === undefined) break;
      started.push(markAsHandled(run(task)));
    }
    const first = started.shift();
    if (first === undefined) return;
    yield await first;
  }
}

/**
 * Marks `promise` as handled and returns it, so that a rejection before it is awaited is not reported as
 * unhandled.
 */
export function markAsHandled<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}
