/** Runs the steps of the class files on a directory, without a cluster or a storage. */

import { existsSync, readFileSync } from 'node:fs';
import { chmod, copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { PATH, UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { allScripts } from '#tools/gen/scripts.ts';

/** The user of a pod whose application may be root. */
export const LIMITED_ROOT = [
  'setpriv',
  '--inh-caps=-all',
  '--bounding-set=-all,+chown,+dac_override,+fowner,+fsetid',
];

/**
 * Loaded into each program. It runs the shell command ACTION before a call of a function of `node:fs`: the one with the
 * number AT among those in CALLS, or each one without AT. FRAME is the pod's first process. IS_HURRIED lets
 * a minute of waiting pass at once.
 */
const HOOK = `
const fs = require('node:fs');
const { ACTION, AT, CALLS, COUNTER, IS_HURRIED } = process.env;
let clock = 0;
if (IS_HURRIED) performance.now = () => (clock += 20000);
for (const name of CALLS.split(' ')) {
  const call = fs[name];
  fs[name] = (...words) => {
    fs.appendFileSync(COUNTER, '.');
    if (!AT || fs.statSync(COUNTER).size === Number(AT)) require('node:child_process').execSync(ACTION, { env: { ...process.env, NODE_OPTIONS: '' } });
    return call(...words);
  };
}
require('node:module').syncBuiltinESMExports();`;

export interface Disturbance {
  readonly calls: string;
  readonly at?: number;
  readonly action: string;
}

const CHANGES = 'renameSync chmodSync mkdirSync unlinkSync rmdirSync rmSync';
export const killAt = (at: number): Disturbance => ({ calls: CHANGES, at, action: 'kill -KILL -$FRAME' });
export const cancelAt = (at: number): Disturbance => ({
  calls: CHANGES,
  at,
  action: 'kill -TERM $FRAME; until [ -e "$RESTORE_STATE/cancelled" ]; do sleep 0.01; done; sleep 0.1',
});

interface Options {
  readonly env?: Record<string, string>;
  readonly user?: readonly string[];
  readonly disturbance?: Disturbance;
  /** The pod's work volume. */
  readonly work?: string;
}

export async function filesSteps(directory: () => Promise<string>) {
  const scripts = await directory();
  for (const [name, text] of Object.entries({ ...allScripts(), 'test/hook.cjs': HOOK })) {
    await mkdir(join(scripts, name, '..'), { recursive: true });
    await writeFile(join(scripts, name), text);
  }

  async function run(step: string, claim: string, dump: string | undefined, options: Options = {}) {
    const { env, user = UNPRIVILEGED, disturbance, work = await directory() } = options;
    const [log, counter] = [join(work, 'log'), join(work, 'counter')];
    if (dump) await copyFile(dump, join(work, 'dump')).then(() => chmod(join(work, 'dump'), 0o644));
    const words = ['sh', `${scripts}/command/${step}.sh`, `${scripts}/files/${step}.sh`];
    const { exitCode = 137, all } = await execa(
      'env',
      [...user, 'sh', '-c', 'FRAME=$$ exec "$@"', 'sh', ...words],
      {
        cwd: work,
        env: {
          PATH,
          TERMINATION_LOG: log,
          ...{ FORMAT: 'files', DATA_DIRECTORY: claim, DATA_CLAIM: 'data' },
          ...(disturbance && {
            NODE_OPTIONS: `--require ${scripts}/test/hook.cjs`,
            ...{
              CALLS: disturbance.calls,
              AT: `${disturbance.at ?? ''}`,
              ACTION: disturbance.action,
              COUNTER: counter,
            },
          }),
          ...env,
        },
        extendEnv: false,
        reject: false,
        all: true,
        detached: true,
        stdin: 'ignore',
      },
    );
    const text = (name: string) =>
      existsSync(join(work, name)) ? readFileSync(join(work, name), 'utf8') : '';
    return {
      exitCode,
      message: text('log') || all,
      outcome: /^outcome: (.*)/m.exec(text('log'))?.[1],
      contents: text('contents'),
      dump: join(work, 'dump'),
      calls: text('counter').length,
    };
  }

  return {
    backUp: (claim: string, options?: Options) => run('dump', claim, undefined, options),
    test: (dump: string, options?: Options) => run('test', '', dump, options),
    restore: (dump: string, claim: string, options?: Options) => run('restore', claim, dump, options),
  };
}
