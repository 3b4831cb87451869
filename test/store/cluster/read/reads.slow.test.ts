import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Listing } from '#core/model/observed.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { Store } from '#store/port.ts';
import { type ProxiedServer, startProxiedServer } from '#test/store/cluster/fault-matrix/stage.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { type FaultRule, faults, isNextPage } from '#test/support/fault-proxy.ts';
import { matrix, withRepetitions } from '#test/support/test-length.ts';
import { NOW } from '#test/system/properties/support/crash-worlds.ts';
import { MANAGING } from '#test/system/properties/support/snapshot/history.ts';
import { runTick } from '#test/system/properties/support/tick.ts';
import { TYPES } from '#test/system/scenarios/support/scenario-store.ts';
import { type ChangesBySchedule, changesBySchedule, READ_TEST_OBJECTS, wrongChanges } from './read-world.ts';

/** Small enough that most lists have several pages. */
const PAGE = 3;
/** A real timeout: short, but long enough for a healthy request on a busy machine. */
const IMPATIENT_MS = 150;
/** Enough for four attempts. */
const BUDGET_MS = 1_100;
/** Enough for two attempts, for faults that take real time. */
const SHORT_BUDGET_MS = 100;

let stage: ProxiedServer;
let undisturbed: ChangesBySchedule;

beforeAll(async () => {
  stage = await startProxiedServer();
  stage.server.configure({ pageSize: PAGE, now: NOW });
  stage.server.reset(READ_TEST_OBJECTS);
  undisturbed = changesBySchedule(await runTick(openOn(stage.server.url), NOW, MANAGING));
});
beforeEach(() => stage.server.reset(READ_TEST_OBJECTS));
afterAll(() => stage.close());

/** A fault of a list request, and the list's state if every attempt has that fault. */
interface Trouble {
  readonly what: string;
  readonly fault: FaultRule['fault'];
  readonly state: 'unreadable' | 'absent';
  /** Set for faults that end only by timing out. */
  readonly timeoutMs?: number;
}

function refusal(code: 403 | 404): FaultRule['fault'] {
  const [reason, message] =
    code === 403 ? ['Forbidden', 'User "a" cannot list resource'] : ['NotFound', 'could not find'];
  const body = JSON.stringify({ kind: 'Status', apiVersion: 'v1', status: 'Failure', reason, message, code });
  return { fault: 'answer', answer: { code, contentType: 'application/json', body }, forwarded: false };
}

const notFound: FaultRule['fault'] = {
  fault: 'answer',
  answer: { code: 404, contentType: 'text/plain; charset=utf-8', body: '404 page not found\n' },
  forwarded: false,
};

/** Built-in types are always served, so a 404 for one means unreadable, not absent. */
function stateOf({ group }: ResourceType, { state }: Trouble): Trouble['state'] {
  return group.includes('.') && !group.endsWith('.k8s.io') ? state : 'unreadable';
}

/** Transient faults, which a retry resolves. */
const PASSING: readonly Trouble[] = [
  { what: 'is cut off', fault: faults.cutAfter, state: 'unreadable' },
  { what: 'hangs', fault: faults.hang, state: 'unreadable', timeoutMs: IMPATIENT_MS },
  { what: 'expires', fault: faults.expired, state: 'unreadable' },
  { what: 'is throttled', fault: faults.tooMany('1'), state: 'unreadable' },
  { what: 'gets a 500', fault: faults.serverError(500), state: 'unreadable' },
  { what: 'gets an HTML page with status 200', fault: faults.page(200), state: 'unreadable' },
  { what: 'gets an HTML page with status 502', fault: faults.page(502), state: 'unreadable' },
  { what: 'is reset in the middle', fault: faults.reset, state: 'unreadable' },
  { what: 'is truncated', fault: faults.truncate, state: 'unreadable' },
  { what: 'is too slow', fault: faults.dribble(40, 20), state: 'unreadable', timeoutMs: IMPATIENT_MS },
];
const LASTING: readonly Trouble[] = [
  ...PASSING,
  { what: 'is forbidden', fault: refusal(403), state: 'unreadable' },
  { what: 'gets an HTML page with status 404', fault: faults.page(404), state: 'unreadable' },
  { what: 'is not served', fault: refusal(404), state: 'absent' },
  { what: 'has no API group', fault: notFound, state: 'absent' },
];

/** Opens a store through the proxy with a simulated clock, so that retries take no real time. */
function open({ fault, timeoutMs }: Trouble, rule: Omit<FaultRule, 'fault'>): Store {
  stage.proxy.set([{ ...rule, fault }]);
  let passed = NOW * 1000;
  const isSlow = timeoutMs !== undefined && rule.repeat === 'each';
  return openOn(stage.proxy.url, {
    ...(timeoutMs === undefined ? {} : { timeoutMs }),
    retryBudgetMs: isSlow ? SHORT_BUDGET_MS : BUDGET_MS,
    clock: () => passed,
    sleep: async (ms) => {
      passed += ms;
    },
  });
}

function isListOf({ group, version, plural }: ResourceType): FaultRule['when'] {
  const place = group === '' ? `/api/${version}/${plural}` : `/apis/${group}/${version}/${plural}`;
  return ({ method, path }) => method === 'GET' && path === place;
}

/** Whether the list fits on one page. */
function isShort(listing: Listing): boolean {
  return listing.state === 'read' && listing.objects.length <= PAGE;
}

/** The kinds whose lists have several pages. */
const PAGED_KINDS = ['CronJob', 'Job', 'EtcdDefragPolicy', 'EtcdDefrag', 'Snapshot'];
const LATER_PAGE_TYPES = withRepetitions(
  TYPES.filter(({ kind }) => PAGED_KINDS.includes(kind)),
  TYPES.filter(({ kind }) => !PAGED_KINDS.includes(kind)),
);

function casesOf(types: readonly ResourceType[], troubles: readonly Trouble[]) {
  return matrix(types, troubles).map(([type, trouble]) => ({
    kind: type.kind,
    what: trouble.what,
    type,
    trouble,
  }));
}

/** The result depends on both the type and the state of its list, so each type has both states. */
const LASTING_CASES = ['unreadable', 'absent'].flatMap((state) =>
  casesOf(
    TYPES,
    LASTING.filter((trouble) => trouble.state === state),
  ),
);

function isLaterPageOf(type: ResourceType): FaultRule['when'] {
  return (request) => isListOf(type)(request) && isNextPage(request);
}

const whole = (type: ResourceType): Promise<Listing> => openOn(stage.server.url).list(type);

describe('a list', () => {
  test.each(LASTING_CASES)(
    'of $kind that $what every time is not read, and unrelated schedules are unaffected',
    async ({ type, trouble }) => {
      const impatient = open(trouble, { when: isListOf(type), repeat: 'each' });
      // Only the faulty list gets the short timeout, which healthy requests could exceed on a busy machine.
      const store = trouble.timeoutMs === undefined ? impatient : openOn(stage.server.url);
      const states: string[] = [];
      const list: Store['list'] = async (asked) => {
        const listing = await (asked === type ? impatient : store).list(asked);
        states.push(asked === type ? listing.state : `other ${listing.state}`);
        return listing;
      };
      const tick = await runTick({ ...store, list }, NOW, MANAGING);
      expect(wrongChanges(type, undisturbed, changesBySchedule(tick))).toEqual([]);
      const others = TYPES.slice(1).map(() => 'other read');
      expect(states.toSorted()).toEqual([...others, stateOf(type, trouble)].toSorted());
    },
  );

  test.each(casesOf(TYPES, PASSING))(
    'of $kind that $what once is retried and read in full',
    async ({ type, trouble }) => {
      const wanted = await whole(type);
      expect(await open(trouble, { when: isListOf(type) }).list(type)).toEqual(wanted);
      expect(stage.proxy.met()).toBe(1);
    },
  );

  test.each(casesOf(LATER_PAGE_TYPES, LASTING))(
    'of $kind whose later page $what every time is unreadable',
    async ({ type, trouble }) => {
      const wanted = await whole(type);
      const listing = await open(trouble, { when: isLaterPageOf(type), repeat: 'each' }).list(type);
      if (isShort(wanted)) expect(listing).toEqual(wanted);
      else expect(listing.state).toBe('unreadable');
    },
  );

  test.each(casesOf(LATER_PAGE_TYPES, PASSING))(
    'of $kind whose later page $what once is read in full',
    async ({ type, trouble }) => {
      const wanted = await whole(type);
      expect(await open(trouble, { when: isLaterPageOf(type) }).list(type)).toEqual(wanted);
    },
  );
});

test("the fixture's main lists have several pages, so the pagination tests apply", async () => {
  const store = openOn(stage.server.url);
  const long: string[] = [];
  for (const type of TYPES) if (!isShort(await store.list(type))) long.push(type.kind);
  expect(long).toEqual(expect.arrayContaining(PAGED_KINDS));
});

test('only the Event list uses a field selector, and no list sets a resourceVersion', async () => {
  const store = openOn(stage.server.url);
  for (const type of TYPES) await store.list(type);
  const queries = stage.server.requests().map(({ query }) => query);
  const selectors = queries.flatMap(({ fieldSelector }) => fieldSelector ?? []);
  expect(selectors).toEqual(['reportingController=minutehand']);
  expect(queries.filter((query) => 'resourceVersion' in query || 'resourceVersionMatch' in query)).toEqual(
    [],
  );
});

test('an expired list restarts from the first page, not from the token in the 410 response', async () => {
  const jobs = TYPES.find(({ kind }) => kind === 'Job');
  if (jobs === undefined) throw new Error('Jobs are not read');
  const rule: FaultRule = {
    when: isLaterPageOf(jobs),
    fault: faults.expired,
  };
  stage.proxy.set([rule]);
  await openOn(stage.proxy.url).list(jobs);
  const tokens = stage.proxy.requests().map(({ query }) => query.get('continue'));
  expect(tokens.slice(0, 3)).toEqual([null, expect.any(String), null]);
  const inconsistent = Buffer.from('{"start":0}').toString('base64url');
  expect(tokens).not.toContain(inconsistent);
});
