import { describe, expect, test } from 'vitest';
import type { JsonObject, KubeObject, ManagedFieldsEntry } from '#core/object/object.ts';
import { applyOwnedStatus } from '#store/directory/owned-status.ts';
import { nightly, withMetadata } from '#test/store/directory/support.ts';

const READY = { type: 'Ready', status: 'True' };
const SYNCED = { type: 'Synced', status: 'True' };

function ownedBy(
  manager: string,
  fields: JsonObject,
  more: Partial<ManagedFieldsEntry> = {},
): ManagedFieldsEntry {
  return { manager, operation: 'Update', subresource: 'status', fieldsV1: { 'f:status': fields }, ...more };
}

function object(status: JsonObject, ...managedFields: ManagedFieldsEntry[]): KubeObject {
  return { ...withMetadata(nightly(), { managedFields }), status };
}

const OURS = { operation: 'Apply' } as const;

describe('applyOwnedStatus', () => {
  interface Case {
    readonly name: string;
    readonly before: KubeObject;
    readonly fields: JsonObject;
    /** The status afterwards, `unchanged`, or the field in conflict. */
    readonly want: JsonObject | string;
  }
  const ready = { 'k:{"type":"Ready"}': { '.': {}, 'f:status': {} } };
  const cases: readonly Case[] = [
    { name: 'overwrites an unowned field', before: object({ a: 1 }), fields: { a: 2 }, want: { a: 2 } },
    {
      name: 'keeps an unowned field that is omitted',
      before: object({ a: 1 }),
      fields: { b: 2 },
      want: { a: 1, b: 2 },
    },
    {
      name: 'replaces an owned field',
      before: object({ a: 1 }, ownedBy('minutehand', { 'f:a': {} }, OURS)),
      fields: { a: 2 },
      want: { a: 2 },
    },
    {
      name: 'removes an owned field that is omitted',
      before: object({ a: 1, b: 1 }, ownedBy('minutehand', { 'f:a': {}, 'f:b': {} }, OURS)),
      fields: { a: 1 },
      want: { a: 1 },
    },
    {
      name: 'removes the last owned field',
      before: object({ a: 1 }, ownedBy('minutehand', { 'f:a': {} }, OURS)),
      fields: {},
      want: {},
    },
    {
      name: 'reports unchanged if only the key order differs',
      before: object({ a: { c: 1, b: 2 } }, ownedBy('minutehand', { 'f:a': {} }, OURS)),
      fields: { a: { b: 2, c: 1 } },
      want: 'unchanged',
    },
    {
      name: 'reports unchanged for no fields and no status',
      before: nightly(),
      fields: {},
      want: 'unchanged',
    },
    {
      name: "rejects a change to another manager's field",
      before: object({ a: 1 }, ownedBy('kubectl', { 'f:a': {} })),
      fields: { a: 2 },
      want: '.status.a of kubectl',
    },
    {
      name: 'rejects a change to a field that another manager applied',
      before: object({ a: 1 }, ownedBy('argocd', { 'f:a': {} }, OURS)),
      fields: { a: 2 },
      want: '.status.a of argocd',
    },
    {
      name: 'rejects a change to a field that minutehand owns through Update',
      before: object({ a: 1 }, ownedBy('minutehand', { 'f:a': {} })),
      fields: { a: 2 },
      want: '.status.a of minutehand',
    },
    {
      name: 'rejects a change to a field owned without the status subresource',
      before: object(
        { a: 1 },
        { manager: 'old', operation: 'Update', fieldsV1: { 'f:status': { 'f:a': {} } } },
      ),
      fields: { a: 2 },
      want: '.status.a of old',
    },
    {
      name: 'rejects a change to a field of an unnamed manager',
      before: object({ a: 1 }, { operation: 'Update', fieldsV1: { 'f:status': { 'f:a': {} } } }),
      fields: { a: 2 },
      want: '.status.a of unknown',
    },
    {
      name: 'rejects setting an absent field that another manager still owns',
      before: object({}, ownedBy('kubectl', { 'f:a': {} })),
      fields: { a: 2 },
      want: '.status.a of kubectl',
    },
    {
      name: "rejects a change to another manager's list item",
      before: object({ conditions: [READY] }, ownedBy('kubectl', { 'f:conditions': ready })),
      fields: { conditions: [{ ...READY, status: 'False' }] },
      want: '.status.conditions of kubectl',
    },
    {
      name: "rejects dropping another manager's list item",
      before: object({ conditions: [READY] }, ownedBy('kubectl', { 'f:conditions': ready })),
      fields: { conditions: [SYNCED] },
      want: '.status.conditions of kubectl',
    },
    {
      name: "adds an item to a list that has another manager's item",
      before: object({ conditions: [READY] }, ownedBy('kubectl', { 'f:conditions': ready })),
      fields: { conditions: [READY, SYNCED] },
      want: { conditions: [READY, SYNCED] },
    },
    {
      name: 'rejects adding to a list that another manager owns entirely',
      before: object({ conditions: [READY] }, ownedBy('kubectl', { 'f:conditions': {} })),
      fields: { conditions: [READY, SYNCED] },
      want: '.status.conditions of kubectl',
    },
    {
      name: "rejects a change to another manager's nested field",
      before: object({ a: { b: 1 } }, ownedBy('kubectl', { 'f:a': { 'f:b': {} } })),
      fields: { a: { b: 2 } },
      want: '.status.a of kubectl',
    },
    {
      name: "adds a sibling to another manager's nested field",
      before: object({ a: { b: 1 } }, ownedBy('kubectl', { 'f:a': { 'f:b': {} } })),
      fields: { a: { b: 1, c: 2 } },
      want: { a: { b: 1, c: 2 } },
    },
    {
      name: "rejects dropping another manager's set value",
      before: object({ a: ['x', 'y'] }, ownedBy('kubectl', { 'f:a': { 'v:"x"': {} } })),
      fields: { a: ['y'] },
      want: '.status.a of kubectl',
    },
    {
      name: "adds to a set and keeps another manager's value",
      before: object({ a: ['x'] }, ownedBy('kubectl', { 'f:a': { 'v:"x"': {} } })),
      fields: { a: ['y', 'x'] },
      want: { a: ['y', 'x'] },
    },
    {
      name: 'ignores the owners of spec fields',
      before: object(
        { a: 1 },
        { manager: 'kubectl', operation: 'Update', fieldsV1: { 'f:spec': { 'f:a': {} } } },
      ),
      fields: { a: 2 },
      want: { a: 2 },
    },
    {
      name: 'replaces a status that is not an object',
      before: { ...nightly(), status: 'broken' },
      fields: { a: 1 },
      want: { a: 1 },
    },
  ];

  test.each(cases)('$name', ({ before, fields, want }) => {
    const result = applyOwnedStatus(before, fields);
    if (result.state === 'applied') expect(result.object.status ?? {}).toEqual(want);
    else
      expect(result.state === 'unchanged' ? 'unchanged' : `${result.field} of ${result.manager}`).toBe(want);
  });

  test('writes one managedFields entry without a timestamp', () => {
    const others = [
      ownedBy('a', { 'f:x': {} }),
      ownedBy('minutehand', { 'f:old': {} }, OURS),
      ownedBy('b', { 'f:y': {} }),
    ];
    const result = applyOwnedStatus(object({ old: 1 }, ...others), { now: 1 });
    const [first, , last] = others;
    const entry = {
      manager: 'minutehand',
      operation: 'Apply',
      subresource: 'status',
      fieldsV1: { 'f:status': { 'f:now': {} } },
    };
    expect(result.state === 'applied' ? result.object.metadata.managedFields : []).toEqual([
      first,
      entry,
      last,
    ]);
  });

  test('removes its managedFields entry with the last field', () => {
    const result = applyOwnedStatus(object({ a: 1 }, ownedBy('minutehand', { 'f:a': {} }, OURS)), {});
    expect(result.state === 'applied' ? result.object.metadata : {}).not.toHaveProperty('managedFields');
  });
});
