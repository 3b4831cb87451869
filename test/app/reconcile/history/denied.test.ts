import { afterAll, beforeAll, expect, test } from 'vitest';
import { openState } from '#app/health/notify/state.ts';
import { openHistory } from '#app/session/history/open-history.ts';
import { LEASE } from '#core/object/resource.ts';
import { instant } from '#core/time/instant.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { deniedByWebhook } from '#test/fakes/api-server/refusals.ts';
import { openOn } from '#test/store/cluster/support.ts';

const NAME = { namespace: 'ops', name: 'minutehand' };

let server: FakeApiServer;

beforeAll(async () => {
  server = await fakeApiServer({ kinds: [LEASE] });
});
afterAll(() => server.close());

test.each([
  ['list', true],
  ['watch', undefined],
])('without the permission to %s Leases, the history has isDenied %s', async (missing, isDenied) => {
  server.configure({ isForbidden: ({ verb }) => verb === missing });
  const store = openOn(server.url);
  expect((await openHistory(store, NAME)).isDenied).toBe(isDenied);
  await store.close();
});

test.each([
  ['get', true],
  ['create', true],
  ['watch', undefined],
])(
  'without the permission to %s Leases, a save that a webhook rejects has isDenied %s',
  async (missing, isDenied) => {
    server.configure({
      isForbidden: ({ verb }) => verb === missing,
      admit: () => deniedByWebhook('leases.example', 'no new Leases'),
    });
    const store = openOn(server.url);
    const file = await openState(store, NAME);
    const failure = await file.save({ sinks: new Map(), incompleteSince: instant(60) });
    expect(failure).toBeDefined();
    expect(failure?.isDenied).toBe(isDenied);
    await store.close();
  },
);
