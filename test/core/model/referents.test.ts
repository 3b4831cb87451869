import { describe, expect, test } from 'vitest';
import { type Listing, typeId } from '#core/model/observed.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';

const TYPE: ResourceType = {
  group: 'test.dev',
  version: 'v1',
  kind: 'Thing',
  plural: 'things',
  singular: 'thing',
  shortNames: [],
  namespaced: true,
};

function thing(name: string, namespace = 'a'): KubeObject {
  return { apiVersion: 'test.dev/v1', kind: 'Thing', metadata: { name, namespace } };
}

function given(listing: Listing | undefined): ReturnType<typeof referentsOf> {
  return referentsOf(new Map(listing === undefined ? [] : [[typeId(TYPE), listing]]));
}

describe('looking up referenced objects', () => {
  const read = given({
    state: 'read',
    objects: [thing('one'), thing('two', 'b')].map((object) => ({ object })),
    incomplete: new Map([['c', 'a file is damaged']]),
    unreadable: [{ source: { object: thing('odd') }, reason: 'its state cannot be read' }],
  });

  test.each([
    ['finds an existing object', 'a', 'one', 'found'],
    ['does not find an object of the same name in another namespace', 'b', 'one', 'missing'],
    ['reports an unknown name as missing', 'a', 'other', 'missing'],
    ['reports an object in an incompletely read namespace as unreadable', 'c', 'other', 'unreadable'],
    ['reports an object whose state cannot be read as unreadable', 'a', 'odd', 'unreadable'],
    ['reports the name __proto__ as missing', 'a', '__proto__', 'missing'],
  ])('%s', (_what, namespace, name, state) => {
    expect(read.find(TYPE, namespace, name).state).toBe(state);
  });

  test('inNamespace returns all objects of a namespace, or the reason why they are unreadable', () => {
    expect(read.inNamespace(TYPE, 'a')).toMatchObject({
      state: 'read',
      objects: [{ metadata: { name: 'one' } }],
    });
    expect(read.inNamespace(TYPE, 'empty')).toEqual({ state: 'read', objects: [] });
    expect(read.inNamespace(TYPE, 'c')).toEqual({ state: 'unreadable', reason: 'a file is damaged' });
  });

  test('a failed or unserved list is unreadable, and a type that was not requested has no objects', () => {
    const broken = given({ state: 'unreadable', reason: 'timeout' });
    expect(broken.find(TYPE, 'a', 'one')).toEqual({ state: 'unreadable', reason: 'timeout' });
    expect(broken.inNamespace(TYPE, 'a')).toEqual({ state: 'unreadable', reason: 'timeout' });
    expect(given(undefined).find(TYPE, 'a', 'one')).toEqual({ state: 'missing' });
    expect(given(undefined).inNamespace(TYPE, 'a')).toEqual({ state: 'read', objects: [] });
    // The objects may exist in another API version.
    const reason = 'things are not served by the cluster';
    expect(given({ state: 'absent' }).inNamespace(TYPE, 'a')).toEqual({ state: 'unreadable', reason });
  });

  test('with only manifests, finds the objects in them and reports others as missing', () => {
    const referents = referentsOf(observedOf([{ object: thing('one') }]));
    expect(referents.find(TYPE, 'a', 'one').state).toBe('found');
    expect(referents.find(TYPE, 'a', 'two').state).toBe('missing');
  });
});
