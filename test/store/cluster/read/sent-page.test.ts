import { describe, expect, test } from 'vitest';
import type { RetriedResponse } from '#store/cluster/http/client.ts';
import { peekContinueToken, requestPage } from '#store/cluster/read/page-prefetch.ts';

const DECOY = { metadata: { name: 'a', annotations: { note: '"continue":"x"', continue: 'y' } } };

function builtIn(token: string | undefined): string {
  return JSON.stringify({
    kind: 'JobList',
    metadata: { resourceVersion: '7', continue: token },
    items: [DECOY],
  });
}

function custom(token: string | undefined): string {
  return JSON.stringify({ apiVersion: 'v1', items: [DECOY], kind: 'L', metadata: { continue: token } });
}

describe('tokenIn', () => {
  test.each([
    ['the continue token before the items', builtIn('abc'), 'abc'],
    ['the continue token after the items', custom('abc'), 'abc'],
    ['no token on a last page with metadata first', builtIn(undefined), undefined],
    ['no token on a last page with metadata last', custom(undefined), undefined],
    ['no token if continue is empty', builtIn(''), undefined],
    ['no token in an empty list', '{"items":[],"metadata":{}}', undefined],
    ['no token in text that is not a list', 'not found', undefined],
  ])('finds %s', (_where, text, token) => {
    expect(peekContinueToken(text)).toBe(token);
  });
});

test('the next page is requested before the current one is parsed', async () => {
  const texts = new Map([
    ['/list', custom('two')],
    ['/list?two', custom('three')],
    ['/list?three', custom(undefined)],
  ]);
  const log: string[] = [];
  const client = {
    send: async ({ path }: { readonly path: string }, atOnce?: (text: string) => Promise<void>) => {
      log.push(`asked ${path}`);
      const text = texts.get(path) ?? '';
      await atOnce?.(text);
      log.push(`read ${path}`);
      return { state: 'ok', body: JSON.parse(text), mayHaveArrived: false } satisfies RetriedResponse;
    },
  };
  const pathOf = (token: string | undefined): string => (token === undefined ? '/list' : `/list?${token}`);
  const first = requestPage({ client, pathOf, isOver: false }, undefined);
  await first.answer;
  const second = first.ahead();
  await second?.answer;
  const third = second?.ahead();
  await third?.answer;
  expect([second?.token, third?.token, third?.ahead()]).toEqual(['two', 'three', undefined]);
  expect(log.indexOf('asked /list?two')).toBeLessThan(log.indexOf('read /list'));
  expect(log.indexOf('asked /list?three')).toBeLessThan(log.indexOf('read /list?two'));
  expect(log.filter((line) => line.startsWith('asked'))).toHaveLength(3);
});

test('no page is prefetched once the list is abandoned', async () => {
  const client = {
    send: async (_request: unknown, atOnce?: (text: string) => Promise<void>) => {
      await atOnce?.(custom('two'));
      return { state: 'ok', body: {}, mayHaveArrived: false } satisfies RetriedResponse;
    },
  };
  const sent = requestPage({ client, pathOf: () => '/list', isOver: true }, undefined);
  await sent.answer;
  expect(sent.ahead()).toBeUndefined();
});
