import { describe, expect, test } from 'vitest';
import type { Answer, Endpoint } from '#test/cluster/support/request.ts';
import { request } from '#test/cluster/support/request.ts';
import { sharedServer } from '#test/cluster/support/with-server.ts';
import { applyStatus, createProbe, probePath, readProbe, resourceVersionOf, uidOf } from './probe.ts';

function deleteProbe(server: Endpoint, name: string, preconditions: object = {}): Promise<Answer> {
  const body = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background', preconditions };
  return request(server, 'DELETE', probePath(name), { body });
}

export function deleteAnswers(): void {
  describe('delete', () => {
    test('succeeds if the uid and resourceVersion preconditions match', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'doomed');
      const preconditions = { uid: uidOf(made), resourceVersion: resourceVersionOf(made) };
      const deleted = await deleteProbe(server, 'doomed', preconditions);
      expect(deleted.status, deleted.text).toBe(200);
      expect(deleted.body).toMatchObject({
        kind: 'Status',
        status: 'Success',
        details: { uid: uidOf(made) },
      });
      expect((await request(server, 'GET', probePath('doomed'))).status).toBe(404);
    });

    test('returns 409 Conflict and keeps the object for a stale resourceVersion', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'changed');
      await applyStatus(server, 'changed', { phase: 'Done' });
      const preconditions = { uid: uidOf(made), resourceVersion: resourceVersionOf(made) };
      const refused = await deleteProbe(server, 'changed', preconditions);
      expect([refused.status, refused.body.reason]).toEqual([409, 'Conflict']);
      expect(refused.body.message).toContain('the ResourceVersion in the precondition');
      expect(await readProbe(server, 'changed')).toMatchObject({ status: { phase: 'Done' } });
    });

    test('returns 409 Conflict for the old uid of a recreated object', async () => {
      const server = await sharedServer();
      const { metadata } = await createProbe(server, 'anew');
      await deleteProbe(server, 'anew');
      await createProbe(server, 'anew');
      const refused = await deleteProbe(server, 'anew', { uid: metadata?.uid });
      expect([refused.status, refused.body.reason]).toEqual([409, 'Conflict']);
      expect(refused.body.message).toContain('the UID in the precondition');
    });

    test('returns 404 for a missing object', async () => {
      const server = await sharedServer();
      const refused = await deleteProbe(server, 'never');
      expect([refused.status, refused.body.reason]).toEqual([404, 'NotFound']);
    });

    test('returns the terminating object, also when repeated, if it has a finalizer', async () => {
      const server = await sharedServer();
      const finalizers = ['test.minutehand.dev/held'];
      await createProbe(server, 'held', { metadata: { name: 'held', finalizers } });
      const first = await deleteProbe(server, 'held');
      expect(first.status).toBe(200);
      expect(first.body).toMatchObject({ kind: 'Probe', metadata: { finalizers } });
      expect(first.body.metadata?.deletionTimestamp).toMatch(/Z$/);
      const second = await deleteProbe(server, 'held');
      expect(second.status).toBe(200);
      expect(second.body).toEqual(first.body);
    });

    test('succeeds but deletes nothing with dryRun=All', async () => {
      const server = await sharedServer();
      const made = await createProbe(server, 'dry-delete');
      const body = { apiVersion: 'v1', kind: 'DeleteOptions', dryRun: ['All'] };
      const dry = await request(server, 'DELETE', probePath('dry-delete'), { body });
      expect(dry.status).toBe(200);
      expect(await readProbe(server, 'dry-delete')).toEqual(made);
    });
  });
}
