import { describe, expect, test } from 'vitest';
import { request } from '#test/cluster/support/request.ts';
import { sharedServer } from '#test/cluster/support/with-server.ts';
import {
  applyStatus,
  createProbe,
  OTHER_UID,
  probePath,
  readProbe,
  resourceVersionOf,
  uidOf,
} from './probe.ts';

export function applyStatusAnswers(): void {
  describe('server-side apply to /status', () => {
    test('succeeds with the current resourceVersion, and records our field manager for the subresource', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'current');
      const metadata = { uid: uidOf(made), resourceVersion: resourceVersionOf(made) };
      const applied = await applyStatus(server, 'current', { lastSlot: 'a' }, { metadata });
      expect(applied.status, applied.text).toBe(200);
      expect(applied.body.metadata?.managedFields).toContainEqual(
        expect.objectContaining({
          manager: 'minutehand',
          operation: 'Apply',
          subresource: 'status',
          fieldsV1: { 'f:status': { 'f:lastSlot': {} } },
        }),
      );
    });

    test('returns 409 Conflict for a stale resourceVersion', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'stale');
      await applyStatus(server, 'stale', { lastSlot: 'a' });
      const metadata = { resourceVersion: resourceVersionOf(made) };
      const refused = await applyStatus(server, 'stale', { lastSlot: 'b' }, { metadata });
      expect(refused.status).toBe(409);
      expect(refused.body.reason).toBe('Conflict');
      expect(refused.body.message).toContain('object has been modified');
      expect(refused.body.details?.causes).toBeUndefined();
      expect(await readProbe(server, 'stale')).toMatchObject({ status: { lastSlot: 'a' } });
    });

    test('succeeds even with the uid of another object', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'uid');
      const metadata = { uid: OTHER_UID };
      const applied = await applyStatus(server, 'uid', { lastSlot: 'a' }, { metadata });
      expect(applied.status, applied.text).toBe(200);
      expect(applied.body).toMatchObject({ metadata: { uid: uidOf(made) }, status: { lastSlot: 'a' } });
    });

    test('keeps the resourceVersion when the same status is applied again', async () => {
      const server = await sharedServer();
      await createProbe(server, 'again');
      const first = await applyStatus(server, 'again', { lastSlot: 'a' });
      const second = await applyStatus(server, 'again', { lastSlot: 'a' });
      expect(second.status).toBe(200);
      expect(resourceVersionOf(second.body)).toBe(resourceVersionOf(first.body));
    });

    test('returns 404 for a missing object', async () => {
      const server = await sharedServer();
      const refused = await applyStatus(server, 'nowhere', { lastSlot: 'a' });
      expect([refused.status, refused.body.reason]).toEqual([404, 'NotFound']);
    });

    test('overwrites a field that another manager wrote with Update only when forced', async () => {
      const server = await sharedServer();
      await createProbe(server, 'taken');
      await applyStatus(server, 'taken', { lastSlot: 'ours', nextSlot: 'ours' });
      const path = `${probePath('taken')}/status?fieldManager=controller`;
      const taken = await request(server, 'PATCH', path, {
        body: { status: { lastSlot: 'theirs' } },
        contentType: 'application/merge-patch+json',
      });
      expect(taken.status).toBe(200);
      const owners = taken.body.metadata?.managedFields?.filter(
        ({ subresource }) => subresource === 'status',
      );
      expect(owners).toEqual([
        expect.objectContaining({
          manager: 'minutehand',
          operation: 'Apply',
          fieldsV1: { 'f:status': { 'f:nextSlot': {} } },
        }),
        expect.objectContaining({
          manager: 'controller',
          operation: 'Update',
          fieldsV1: { 'f:status': { 'f:lastSlot': {} } },
        }),
      ]);

      const refused = await applyStatus(server, 'taken', { lastSlot: 'ours', nextSlot: 'ours' });
      expect([refused.status, refused.body.reason]).toEqual([409, 'Conflict']);
      expect(refused.body.details?.causes).toEqual([
        {
          reason: 'FieldManagerConflict',
          message: expect.stringContaining('conflict with "controller" with subresource "status"'),
          field: '.status.lastSlot',
        },
      ]);

      const fields = { lastSlot: 'ours' };
      const forced = await applyStatus(server, 'taken', fields, { query: 'force=true' });
      expect(forced.status).toBe(200);
      expect(forced.body.status).toEqual({ lastSlot: 'ours' });
    });

    test('removes omitted fields that we own, and keeps those of other managers', async () => {
      const server = await sharedServer();
      await createProbe(server, 'fewer');
      await applyStatus(server, 'fewer', { failures: 3 }, { manager: 'other' });
      await applyStatus(server, 'fewer', { lastSlot: 'a', nextSlot: 'b' });
      const fewer = await applyStatus(server, 'fewer', { lastSlot: 'a' });
      expect(fewer.body.status).toEqual({ failures: 3, lastSlot: 'a' });
    });

    test.each(['Ignore', 'Warn', 'Strict'])(
      'returns 500 and writes nothing for a field that the CRD does not declare (fieldValidation=%s)',
      async (validation) => {
        const server = await sharedServer();
        const name = `undeclared-${validation.toLowerCase()}`;
        const made = await createProbe(server, name);
        const query = `fieldValidation=${validation}`;
        const refused = await applyStatus(server, name, { lastSlot: 'a', jitter: 'b' }, { query });
        // Only errors that the server did not anticipate have no reason.
        expect([refused.status, refused.body.reason]).toEqual([500, undefined]);
        expect(refused.body.message).toMatch(/\.status\.jitter: field not declared in schema$/);
        expect(await readProbe(server, name)).toEqual(made);
      },
    );

    test('reports only one of two undeclared fields', async () => {
      const server = await sharedServer();
      await createProbe(server, 'undeclared-two');
      const refused = await applyStatus(server, 'undeclared-two', { jitter: 'b', drift: 'c' });
      expect(refused.status).toBe(500);
      expect(refused.body.message).toMatch(/\.status\.(jitter|drift): field not declared in schema$/);
      expect(refused.body.message).not.toMatch(/jitter.*drift|drift.*jitter/s);
    });

    test('reports the path of an undeclared field inside a list', async () => {
      const server = await sharedServer();
      await createProbe(server, 'undeclared-deep');
      const refused = await applyStatus(server, 'undeclared-deep', {
        conditions: [{ type: 'Ready', since: 'a' }],
      });
      expect(refused.status).toBe(500);
      expect(refused.body.message).toMatch(
        /\.status\.conditions\[type="Ready"\]\.since: field not declared in schema$/,
      );
    });

    test('returns 500 with a different message for a value of the wrong type', async () => {
      const server = await sharedServer();
      await createProbe(server, 'mistyped');
      const refused = await applyStatus(server, 'mistyped', { failures: 'many' });
      expect([refused.status, refused.text]).toEqual([500, expect.stringContaining('.status.failures')]);
      expect(refused.body.message).not.toContain('not declared in schema');
    });

    test('returns the result but stores nothing with dryRun=All', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'dry');
      const dry = await applyStatus(server, 'dry', { lastSlot: 'a' }, { query: 'dryRun=All' });
      expect(dry.status).toBe(200);
      expect(dry.body.status).toEqual({ lastSlot: 'a' });
      expect(await readProbe(server, 'dry')).toEqual(made);
    });

    test('silently drops changed annotations', async () => {
      const server = await sharedServer();
      await createProbe(server, 'annotated');
      const metadata = { annotations: { 'minutehand.dev/slot': 'a' } };
      const applied = await applyStatus(server, 'annotated', { lastSlot: 'a' }, { metadata });
      expect(applied.status).toBe(200);
      expect(applied.headers['warning']).toBeUndefined();
      expect(applied.body.metadata?.annotations).toBeUndefined();
    });

    test('lets two managers share a list of type map, but not an atomic list', async () => {
      const server = await sharedServer();
      await createProbe(server, 'lists');
      const ours = { type: 'Ready', status: 'True' };
      const theirs = { type: 'Synced', status: 'True' };
      await applyStatus(server, 'lists', { conditions: [theirs] }, { manager: 'other' });
      const both = await applyStatus(server, 'lists', { conditions: [ours] });
      expect(both.body.status).toEqual({ conditions: [theirs, ours] });

      await applyStatus(server, 'lists', { marks: [theirs] }, { manager: 'other' });
      const refused = await applyStatus(server, 'lists', { conditions: [ours], marks: [theirs, ours] });
      expect([refused.status, refused.body.reason]).toEqual([409, 'Conflict']);
      expect(refused.body.details?.causes).toMatchObject([
        { reason: 'FieldManagerConflict', field: '.status.marks' },
      ]);
    });
  });
}
