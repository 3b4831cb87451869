import { describe, expect, test } from 'vitest';
import { REQUEST_VERBS, RESPONSE_CLASSES, type Requests } from '#core/model/requests.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { openOn, serveStatusCodes } from '#test/store/cluster/support.ts';
import { deadAddress } from '#test/support/receiver.ts';

/** The non-zero request counts, and the number of retries. */
function shown({ sent, retries }: Requests): Readonly<Record<string, number>> {
  const counts = REQUEST_VERBS.flatMap((verb) =>
    RESPONSE_CLASSES.map((answer) => [`${verb} ${answer}`, sent[verb][answer]] as const),
  );
  return { ...Object.fromEntries(counts.filter(([, count]) => count > 0)), retries };
}

const RUN = { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'r', namespace: 'n', uid: 'u' } };

describe("the cluster store's request counters", () => {
  const rows: readonly (readonly [string, readonly number[], Readonly<Record<string, number>>])[] = [
    ['a successful list', [200], { 'GET 2xx': 1, retries: 0 }],
    ['a throttled list', [429, 429, 200], { 'GET 2xx': 1, 'GET 429': 2, retries: 2 }],
    ['a list retried after a 503', [503, 200], { 'GET 2xx': 1, 'GET 5xx': 1, retries: 1 }],
    ['a forbidden list', [403], { 'GET 4xx': 1, retries: 0 }],
    ['a list repeated after a 401', [401, 200], { 'GET 2xx': 1, 'GET 4xx': 1, retries: 0 }],
  ];
  test.each(rows)('count %s', async (_name, codes, want) => {
    const store = openOn(await serveStatusCodes(...codes));
    await store.list(CRON_JOB);
    expect(shown(store.requests())).toEqual(want);
    await store.close();
  });

  test('start at zero and count each HTTP method separately', async () => {
    const store = openOn(await serveStatusCodes(200, 409, 409));
    expect(shown(store.requests())).toEqual({ retries: 0 });
    await store.list(CRON_JOB);
    await store.create(CRON_JOB, RUN);
    expect(shown(store.requests())).toMatchObject({ 'GET 2xx': 1, 'POST 4xx': 1 });
    await store.close();
  });

  test('count a request that got no response', async () => {
    const url = await deadAddress();
    const store = openOn(url, { retryBudgetMs: 0 });
    await store.list(CRON_JOB);
    expect(shown(store.requests())).toEqual({ 'GET none': 1, retries: 0 });
    await store.close();
  });
});
