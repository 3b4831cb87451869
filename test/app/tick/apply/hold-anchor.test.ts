import { describe, expect, test } from 'vitest';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { PLAN } from '#backups/api/resources.ts';
import { backupPlan } from '#backups/plan/index.ts';
import { typeId } from '#core/model/observed.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { instant } from '#core/time/instant.ts';
import type { Store, WriteFailure } from '#store/port.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';

const NOW = instant(1_781_060_410); // 2026-06-10T03:00:10Z
const SLOT = '2026-06-10T03:00:00Z';
const ANNOTATION = 'minutehand.dev/last-schedule-time';
const KEY = { group: PLAN.group, kind: PLAN.kind, namespace: 'tenant-elm', name: 'ledger' };
/** Positions of the writes in a tick, which writes the BackupJob, the status and then the annotation. */
const STATUS = 2;
const HELD = 3;

const LEDGER: KubeObject = {
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: PLAN.kind,
  metadata: {
    name: 'ledger',
    namespace: 'tenant-elm',
    uid: 'uid-ledger',
    creationTimestamp: '2026-06-10T00:00:00Z',
  },
  spec: {
    applicationRef: { kind: 'MariaDB', name: 'ledger' },
    backupClassName: 'weekly-s3',
    schedule: { cron: '0 3 * * *' },
  },
};

/** Simulates a server whose Plan CRD declares only `status.conditions`. */
function older(store: MemoryStore): Store {
  return {
    ...store,
    applyStatus: (type, key, precondition, { lastScheduleTime: _dropped, ...fields }) =>
      store.applyStatus(type, key, precondition, fields),
  };
}

async function tick(memory: MemoryStore): Promise<readonly string[]> {
  const store = older(memory);
  const types = [PLAN, backupPlan.run];
  const lists = await Promise.all(types.map(async (type) => [typeId(type), await store.list(type)] as const));
  const settings = { graceSeconds: 90, defaultTimeZone: 'UTC', writers: {}, retention: {} };
  const observed = new Map(lists);
  const decided = reconcile({ observed, kinds: [backupPlan], drivers: [], settings, now: NOW });
  const report = await applyChangeSet(store, decided);
  return report.schedules.flatMap(({ applied }) =>
    applied.map(({ change, state, message = '' }) => `${change.verb} ${state} ${message}`.trim()),
  );
}

function annotation(store: MemoryStore): string | undefined {
  const plan = store.objects().find(({ kind }) => kind === PLAN.kind);
  return plan?.metadata.annotations?.[ANNOTATION];
}

function withAnnotation(text: string): (object: KubeObject) => KubeObject {
  return (object) => ({
    ...object,
    metadata: { ...object.metadata, annotations: { [ANNOTATION]: text } },
  });
}

function relabelled(object: KubeObject): KubeObject {
  return { ...object, metadata: { ...object.metadata, labels: { touched: 'yes' } } };
}

const CREATED = 'create done';
const REPORTED = 'event done';
const ANNOTATED = `apply done ${ANNOTATION} records the slot`;

describe('a Plan whose CRD lacks status.lastScheduleTime', () => {
  test('records the slot in an annotation, and the next tick writes nothing', async () => {
    const store = memoryStore({ objects: [LEDGER], now: NOW });
    expect(await tick(store)).toEqual([CREATED, ANNOTATED, REPORTED]);
    expect(annotation(store)).toBe(SLOT);
    expect(await tick(store)).toEqual([]);
  });

  test('gets the slot annotation even if it is edited just before that write', async () => {
    const store = memoryStore({ objects: [LEDGER], now: NOW });
    store.beforeWrite(HELD, () => store.edit(KEY, relabelled));
    expect(await tick(store)).toEqual([CREATED, ANNOTATED, REPORTED]);
    expect(annotation(store)).toBe(SLOT);
  });

  test('gets the slot annotation even if the status write conflicts', async () => {
    const store = memoryStore({ objects: [LEDGER], now: NOW });
    store.beforeWrite(STATUS, () => store.edit(KEY, relabelled));
    const reported = 'apply done the object changed during the tick; only the slot was recorded';
    expect(await tick(store)).toEqual([CREATED, reported, REPORTED]);
    expect(annotation(store)).toBe(SLOT);
    expect(await tick(store)).toEqual([]);
  });

  test('keeps a later slot annotation that another client wrote', async () => {
    const later = '2026-06-11T03:00:00Z';
    const store = memoryStore({ objects: [LEDGER], now: NOW });
    store.beforeWrite(HELD, () => store.edit(KEY, withAnnotation(later)));
    expect(await tick(store)).toEqual([CREATED, ANNOTATED, REPORTED]);
    expect(annotation(store)).toBe(later);
  });

  test.each<[string, WriteFailure]>([
    ['a permission is missing', { kind: 'forbidden', message: 'plans is forbidden' }],
    ['the server is busy', { kind: 'transient', message: 'reset' }],
  ])('reports a failed annotation write if %s, and retries in the next tick', async (_why, failure) => {
    const store = memoryStore({ objects: [LEDGER], now: NOW });
    store.failWrite(HELD, failure);
    expect(await tick(store)).toEqual([CREATED, `apply failed ${failure.message}`, REPORTED]);
    expect(annotation(store)).toBeUndefined();
    expect(await tick(store)).toEqual([ANNOTATED]);
    expect(annotation(store)).toBe(SLOT);
  });

  test('is not annotated if it was recreated during the tick', async () => {
    const store = memoryStore({ objects: [LEDGER], now: NOW });
    store.beforeWrite(HELD, () => {
      store.remove(KEY);
      store.put({ ...LEDGER, metadata: { ...LEDGER.metadata, uid: 'uid-other' } });
    });
    const [, applied = ''] = await tick(store);
    expect(applied).toMatch(/^apply failed /);
    expect(annotation(store)).toBeUndefined();
  });
});

test('a Plan that has status.lastScheduleTime gets no slot annotation', async () => {
  const store = memoryStore({ objects: [LEDGER], now: NOW });
  const fields: JsonObject = { lastScheduleTime: SLOT };
  const { uid = '', resourceVersion = '' } = store.objects()[0]?.metadata ?? {};
  const written = await store.applyStatus(PLAN, KEY, { uid, resourceVersion }, fields);
  expect(written.ok).toBe(true);
  expect(await tick(store)).toEqual([]);
  expect(annotation(store)).toBeUndefined();
});
