/** Closes something when the work is over, however it ends; of two errors the first is told. */
export async function closing<T>(thing: { close(): void }, work: () => Promise<T>): Promise<T> {
  const done = await work().catch((error) => {
    try {
      thing.close();
    } catch {}
    throw error;
  });
  thing.close();
  return done;
}
