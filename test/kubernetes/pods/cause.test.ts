import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { causeText } from '#kubernetes/pods/cause.ts';
import { namesDeadline } from '#kubernetes/pods/limit-causes.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';
import { causeKey, commonText } from '#kubernetes/pods/same-cause.ts';

test.each([
  ['BackoffLimitExceeded: Job has reached the specified backoff limit', 'job'],
  [
    'BackoffLimitExceeded; container main exited with 137 (OOMKilled); its memory limit is 1Gi',
    'job exit text',
  ],
  ['BackoffLimitExceeded: container a exited with 1: no; see kubectl logs -n a b -c a', 'job exit logs'],
  ['an earlier attempt failed: container a exited with 2 and was restarted: no', 'exit'],
  ['container a exited with 1: the pod was stopped: by me', 'exit'],
  ['the pod was stopped: Evicted: container a exited with 1', 'stop'],
  ['DeadlineExceeded; activeDeadlineSeconds is 60, and deletes the pod; raise it', 'job deadline'],
  ['a deleted pod reported BackOff: Back-off restarting; its pod is gone: a; b', 'lastEvent gone'],
  ['BackoffLimitExceeded; container main exi', 'job text'],
])('the stored text %j has the parts %j', (text, kinds) => {
  const cause = parseCause(text);
  expect(cause.map(({ kind }) => kind).join(' ')).toBe(kinds);
  expect(causeText(cause)).toBe(text);
});

test('reading a stored text loses nothing', async () => {
  const word = fc.constantFrom(
    ...['; ', ': ', ' ', 'x', '\n', '0', '1', '-', ' (OOMKilled)', ' and was restarted', 'DeadlineExceeded'],
    ...['container a exited with ', 'the pod was stopped: ', 'a deleted pod reported ', 'its pod is gone: '],
    ...['activeDeadlineSeconds is ', '; see kubectl logs -n a b -c c'],
  );
  const text = fc.array(word, { minLength: 1, maxLength: 8 }).map((words) => words.join(''));
  await fc.assert(
    fc.property(text, (stored) => causeText(parseCause(stored)) === stored),
    { seed: 1, numRuns: 3000 },
  );
});

test("a program's own DeadlineExceeded is not the Job's deadline", () => {
  expect(namesDeadline(parseCause('container a exited with 1: rpc error: code = DeadlineExceeded'))).toBe(
    false,
  );
});

const isSame = (a: string, b: string) => causeKey(parseCause(a)) === causeKey(parseCause(b));

test.each([
  ['container a exited with 1: no', 'container b exited with 1 and was restarted: no'],
  ['pods "dump-29932020-x7k2p" is forbidden', 'pods "dump-29932025-q2m8z" is forbidden'],
  ['read tcp 10.1.0.7:40112->10.96.0.5:5432', 'read tcp 10.1.3.9:51873->10.96.0.5:5432'],
  ['no pg_hba.conf entry for host "10.1.0.7"', 'no pg_hba.conf entry for host "10.1.3.9"'],
  ['2027-03-01T03:00:01Z [4711] timed out after 30s', '2027-03-01T03:07:59.1Z [12] timed out after 31.5s'],
  ['0/3 nodes are available', '0/12 nodes are available'],
  [
    'request f81d4fae-7dec-11d0-a765-00a0c91e6bf6 failed',
    'request 081d4fae-adec-b1d0-1765-f0a0c91e6bf6 failed',
  ],
  ['cannot start: ErrImagePull: not found', 'cannot start: ImagePullBackOff: Back-off pulling image "a"'],
])('%j and %j are the same cause', (a, b) => {
  expect(isSame(a, b)).toBe(true);
});

test.each([
  ['container a exited with 1', 'container a exited with 2'],
  ['dial tcp 10.96.4.17:5432: refused', 'dial tcp 10.96.4.18:5432: refused'],
  ['dial tcp db:5432: refused', 'dial tcp db:6379: refused'],
  ['dial tcp [fd00::1]:5432: refused', 'dial tcp [fd00::2]:5432: refused'],
  ['server at "db", port 5432 failed', 'server at "db", port 5433 failed'],
  ['no such host db-1', 'no such host db-2'],
  ['no such host db-users', 'no such host db-cache'],
  ['the server returned 403', 'the server returned 503'],
])('%j and %j are different causes', (a, b) => {
  expect(isSame(a, b)).toBe(false);
});

test.each([
  [['at 03:00:01 job-a failed', 'at 03:00:02 job-b failed'], 'at … … failed'],
  [['late for 2 h; wait', 'late for 2 h 5 min; wait'], 'late for 2 h…; wait'],
  [['same', 'same'], 'same'],
])('the texts %j have %j in common', (texts, common) => {
  expect(commonText(texts)).toBe(common);
});
