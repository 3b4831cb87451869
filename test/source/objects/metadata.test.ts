import { describe, expect, it } from 'vitest';
import { parseManifest } from '#test/source/support.ts';

function read(metadata: unknown): { readonly metadata: unknown; readonly found: readonly string[] } {
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'A', metadata });
  const { objects, diagnostics } = parseManifest('f.json', text);
  return { metadata: objects[0]?.object.metadata, found: diagnostics.map(({ what }) => what) };
}

const OWNER = { apiVersion: 'v1', kind: 'B', name: 'b', uid: 'u' };

describe('reading the metadata of a manifest', () => {
  it('returns valid metadata unchanged', () => {
    const metadata = {
      name: 'a',
      namespace: 'n',
      uid: 'u',
      resourceVersion: '7',
      generation: 3,
      creationTimestamp: '2026-01-01T00:00:00Z',
      labels: { app: 'x', empty: '' },
      annotations: { 'a/b': '{}' },
      finalizers: ['f'],
      ownerReferences: [{ ...OWNER, controller: true, blockOwnerDeletion: false }],
      managedFields: [
        { manager: 'm', operation: 'Apply', time: '2026-01-01T00:00:00Z', fieldsV1: { 'f:spec': {} } },
      ],
      selfLink: '/x',
    };
    expect(read(metadata)).toEqual({ metadata, found: [] });
  });

  it('treats null as absent, or as an empty string in annotations', () => {
    const metadata = {
      name: 'a',
      creationTimestamp: null,
      labels: null,
      annotations: { note: null },
      ownerReferences: [{ ...OWNER, controller: null }],
      managedFields: [{ manager: 'm', subresource: null }],
    };
    expect(read(metadata)).toEqual({
      metadata: {
        name: 'a',
        annotations: { note: '' },
        ownerReferences: [OWNER],
        managedFields: [{ manager: 'm' }],
      },
      found: [],
    });
  });

  it('treats an empty uid or resourceVersion as absent', () => {
    expect(read({ name: 'a', uid: '', resourceVersion: '' })).toEqual({ metadata: { name: 'a' }, found: [] });
  });

  it.each([
    ['no metadata', undefined, ['the object has no metadata']],
    ['metadata that is a list', [], ['the object has no metadata']],
    ['no name', {}, ['metadata.name is missing']],
    ['an empty name', { name: '' }, ['metadata.name is missing']],
    ['only generateName', { generateName: 'a-' }, ['the object has metadata.generateName and no name']],
    ['a name that is a number', { name: 12 }, ['metadata.name is the number 12, not a string']],
    [
      'a namespace that is a boolean',
      { name: 'a', namespace: false },
      ['metadata.namespace is the boolean false, not a string'],
    ],
    ['a uid that is a number', { name: 'a', uid: 1 }, ['metadata.uid is the number 1, not a string']],
    [
      'a resourceVersion that is a number',
      { name: 'a', resourceVersion: 7 },
      ['metadata.resourceVersion is the number 7, not a string'],
    ],
    [
      'a time that is a number',
      { name: 'a', creationTimestamp: 0 },
      ['metadata.creationTimestamp is the number 0, not a string'],
    ],
    [
      'a deletion time that is a boolean',
      { name: 'a', deletionTimestamp: true },
      ['metadata.deletionTimestamp is the boolean true, not a string'],
    ],
    [
      'a generation that is text',
      { name: 'a', generation: '1' },
      ['metadata.generation is the string "1", not a whole number'],
    ],
    [
      'a generation with a fraction',
      { name: 'a', generation: 1.5 },
      ['metadata.generation is the number 1.5, not a whole number'],
    ],
    [
      'labels that are a list',
      { name: 'a', labels: ['x'] },
      ['metadata.labels is a list, not a mapping of strings'],
    ],
    [
      'non-string labels and annotations',
      { name: 'a', labels: { x: 1, ok: 'z' }, annotations: { 'a/b': { c: 1 } } },
      [
        'metadata.labels.x is the number 1, not a string',
        'metadata.annotations.a/b is a mapping, not a string',
      ],
    ],
    [
      'a finalizer that is a number',
      { name: 'a', finalizers: ['x', 1] },
      ['metadata.finalizers.1 is the number 1, not a string'],
    ],
    [
      'an owner without uid and with a flag as text',
      { name: 'a', ownerReferences: [{ apiVersion: 'v1', kind: 'B', name: 'b', controller: 'true' }] },
      [
        'metadata.ownerReferences.0.uid is missing, not a string',
        'metadata.ownerReferences.0.controller is the string "true", not true or false',
      ],
    ],
    [
      'an owner that is null',
      { name: 'a', ownerReferences: [null] },
      ['metadata.ownerReferences.0 is null, not a mapping'],
    ],
    [
      'managed fields that are a mapping',
      { name: 'a', managedFields: {} },
      ['metadata.managedFields is a mapping, not a list'],
    ],
    [
      'a string as fieldsV1',
      { name: 'a', managedFields: [{ manager: 1, fieldsV1: 'x' }] },
      [
        'metadata.managedFields.0.manager is the number 1, not a string',
        'metadata.managedFields.0.fieldsV1 is the string "x", not a mapping',
      ],
    ],
  ])('rejects an object with %s', (_, metadata, found) => {
    expect(read(metadata)).toEqual({ metadata: undefined, found });
  });

  it('reports an error with the position, path and object', () => {
    const text =
      'apiVersion: v1\nkind: A\nmetadata:\n  name: a\n  labels:\n    app.kubernetes.io/version: 1.10\n';
    expect(parseManifest('f.yaml', text).diagnostics).toEqual([
      {
        code: 'InvalidMetadata',
        severity: 'error',
        place: { file: 'f.yaml', line: 6, column: 32, document: 1 },
        path: ['metadata', 'labels', 'app.kubernetes.io/version'],
        object: { group: '', kind: 'A', namespace: '', name: 'a' },
        what: 'metadata.labels.app.kubernetes.io/version is the number 1.1, not a string',
        why: 'the API server rejects the object',
        fix: 'put the value in quotes',
      },
    ]);
  });
});
