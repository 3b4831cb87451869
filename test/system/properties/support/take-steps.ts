/** Runs the steps in order. Throws at the first that violates an invariant, with its number and time. */
export async function takeSteps<Step>(
  steps: readonly Step[],
  take: (step: Step) => Promise<void>,
  now: () => number,
): Promise<void> {
  for (const [index, step] of steps.entries()) {
    try {
      await take(step);
    } catch (error) {
      throw new Error(`tick ${index} at ${new Date(now() * 1000).toISOString()}: ${String(error)}`, {
        cause: error,
      });
    }
  }
}
