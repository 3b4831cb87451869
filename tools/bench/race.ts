import { spawnSync } from 'node:child_process';
import { preload, WITH_PEAK } from '#test/support/preload.ts';
import { takeTurns } from './turns.ts';

/** A command to start repeatedly. */
export interface TimedCommand {
  readonly program: string;
  readonly args: readonly string[];
}

export interface Race {
  readonly racers: readonly TimedCommand[];
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly runs: number;
}

const UNMEASURED = 3;

/**
 * Times the processes in turn from start to exit, so that they share the machine's noise. They write to
 * pipes, as containers do. Returns the milliseconds of each run for each process.
 */
export async function race({ racers, environment, runs }: Race): Promise<number[][]> {
  const results = await takeTurns(racers, runs + UNMEASURED, ({ program, args }) => {
    const start = performance.now();
    const { status, stderr } = spawnSync(program, args, { env: { ...environment } });
    const took = performance.now() - start;
    if (status !== 0) throw new Error(`${program} ${args.join(' ')} ended with ${status}: ${stderr}`);
    return took;
  });
  return results.map(([, times]) => times.slice(UNMEASURED));
}

const TELL = preload(`${WITH_PEAK}
  process.on('exit', () => writeSync(3, String(peak())));
`);

/** The peak memory of a Node process in megabytes. This run is not timed, because reporting adds overhead. */
export function peakMemory({ program, args }: TimedCommand, environment: Race['environment']): number {
  const { status, output } = spawnSync(program, [...TELL, ...args], {
    env: { ...environment },
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  if (status !== 0) throw new Error(`${args.join(' ')} ended with ${status}`);
  return (Number(output[3]) * 1024) / 1e6;
}
