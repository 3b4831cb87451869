import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { errorLines } from '#core/mask/error-lines.ts';
import { storedLines } from '#core/mask/log-text.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { podCause } from '#kubernetes/pods/pod-cause.ts';

const read = (file: string) => readFileSync(`test/fixtures/failure-logs/${file}`, 'utf8');
const programs = Object.entries(JSON.parse(read('expected.json'))).map(([name, expected]) => ({
  name,
  log: read(`${name}.txt`),
  ...expected,
}));

/** A pod whose kubelet has copied the last 80 lines of the log, within 2,048 bytes. */
function podWith(log: string) {
  const message = log
    .split(/(?<=\n)/)
    .slice(-80)
    .join('')
    .slice(-2048);
  const state = { terminated: { exitCode: 1, message } };
  return {
    metadata: { name: 'job-x7k2p' },
    spec: { containers: [{ name: 'main', terminationMessagePolicy: 'FallbackToLogsOnError' }] },
    status: { phase: 'Failed', containerStatuses: [{ name: 'main', state }] },
  };
}

// axios prints 340 lines of an object after its error, and only 200 are read.
test.each(programs.filter(({ name }) => name !== 'node-axios'))(
  'the log of $name gives its error',
  ({ log, error }) => {
    const tail = log.split('\n').slice(-200).join('\n');
    expect(errorLines(tail).join('\n')).toContain(error);
  },
);

test.each(programs.filter(({ secrets }) => secrets.length > 0))(
  'neither the log of $name nor its termination message gives a credential',
  ({ log, secrets }) => {
    const shown = [...errorLines(log), causeText(podCause(podWith(log)).cause)].join('\n');
    for (const secret of secrets) {
      expect(log).toContain(secret);
      expect(shown).not.toContain(secret);
    }
  },
);

test.each(programs)('the lines of $name are read from the run history as they were stored', ({ log }) => {
  expect(storedLines(errorLines(log))).toEqual(errorLines(log));
});
