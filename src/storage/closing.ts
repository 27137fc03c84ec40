/**
 * Runs `work` and then closes `resource`, even if `work` fails. If both throw, the error of `work` is
 * reported.
 */
export async function closing<T>(resource: { close(): void }, work: () => Promise<T>): Promise<T> {
  const done = await work().catch((error) => {
    try {
      resource.close();
    } catch {}
    throw error;
  });
  resource.close();
  return done;
}
