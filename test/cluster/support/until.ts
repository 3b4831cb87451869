import { setTimeout } from 'node:timers/promises';

/** Many attempts start a program, so the pause between them grows from the first value to the second, in milliseconds. */
const [FIRST_PAUSE, LONGEST_PAUSE] = [20, 150];

/** Polls `ask` until it returns a value. `what` describes the condition in the timeout error. */
export async function until<T>(
  what: string,
  ask: () => Promise<T | undefined> | T | undefined,
  timeout = 30_000,
): Promise<T> {
  const end = performance.now() + timeout;
  for (let pause = FIRST_PAUSE; ; pause = Math.min(pause * 1.3, LONGEST_PAUSE)) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    if (performance.now() > end) throw new Error(`${what}: not within ${timeout / 1000} s`);
    await setTimeout(pause);
  }
}
