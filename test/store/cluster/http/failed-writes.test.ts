import { createServer } from 'node:http';
import { expect, test } from 'vitest';
import { LEASE } from '#core/object/resource.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { onLoopback } from '#test/support/on-loopback.ts';
import { startReceiver } from '#test/support/receiver.ts';

async function failureOfCreate(url: string, options = {}, type = JOB) {
  const store = openOn(url, options);
  const { failure } = await store.create(type, {
    kind: type.kind,
    metadata: { name: 'a', namespace: 'shop' },
  });
  await store.close();
  return failure;
}

test.each([
  [429, 'Too many requests, please try again later.'],
  [503, 'no healthy upstream'],
])('a plain-text %i keeps its words: %s', async (status, text) => {
  const { url } = await startReceiver({ status, text: `${text}\n` });
  expect(await failureOfCreate(url)).toEqual({
    kind: 'transient',
    message: `the server answered ${status}: ${text}`,
  });
});

test.each([
  [0, 6],
  [10_000, 1],
])('a webhook that fails after %i ms is called %i times', async (delayMs, expected) => {
  const message = 'Internal error occurred: failed calling webhook "gate.example.test"';
  let calls = 0;
  const server = createServer((_request, response) => {
    calls += 1;
    response.writeHead(500).end(JSON.stringify({ kind: 'Status', message }));
  });
  const failure = await failureOfCreate(`http://${await onLoopback(server)}`, {
    clock: () => calls * delayMs,
  });
  expect([failure.message, calls]).toEqual([message, expected]);
});

test.each([
  { type: JOB, seconds: 0.07 },
  { type: LEASE, seconds: 0.02 },
])('with a timeout of 0.02 s, the create of a $type.kind waits $seconds s', async ({ type, seconds }) => {
  const { url } = await startReceiver('hang');
  const failure = await failureOfCreate(url, { timeoutMs: 20, retryBudgetMs: 0 }, type);
  expect(failure.message).toBe(`no response within ${seconds} s`);
});
