/**
 * The variables with which Go programs and Node take less CPU time. vitest.config.ts and run-directory.ts set them, so
 * only a program that gets an environment of its own needs this.
 */
export function cheapSettings(): Record<string, string | undefined> {
  const { GOGC, GOMAXPROCS, NODE_COMPILE_CACHE } = process.env;
  return { GOGC, GOMAXPROCS, NODE_COMPILE_CACHE };
}
