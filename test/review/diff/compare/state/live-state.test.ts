import { describe, expect, test } from 'vitest';
import { sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { simulateApply, withLiveState } from '#review/diff/compare/state/live-state.ts';

const isSame = (_key: string, a: Json, b: Json): boolean => sameValue(a, b);

const HEAD = { apiVersion: 'batch/v1', kind: 'CronJob' };

function live(spec: JsonObject, metadata: JsonObject = {}): KubeObject {
  return {
    ...HEAD,
    metadata: { name: 'a', namespace: 'harbor', uid: 'u', resourceVersion: '9', generation: 3, ...metadata },
    spec,
    status: { lastScheduleTime: '2026-06-09T03:00:00Z' },
  };
}

function manifest(spec: JsonObject, metadata: JsonObject = {}): KubeObject {
  return { ...HEAD, metadata: { name: 'a', namespace: 'harbor', ...metadata }, spec };
}

function applied(fields: JsonObject): JsonObject {
  return { managedFields: [{ manager: 'flux', operation: 'Apply', fieldsV1: fields }] };
}

describe('applying a manifest to a live object', () => {
  test.each<readonly [string, KubeObject, KubeObject, JsonObject]>([
    [
      'keeps API defaults',
      live({ schedule: '0 3 * * *', suspend: false, concurrencyPolicy: 'Allow' }),
      manifest({ schedule: '0 4 * * *' }),
      { schedule: '0 4 * * *', suspend: false, concurrencyPolicy: 'Allow' },
    ],
    [
      'keeps a manually set suspend field',
      live({ schedule: '0 3 * * *', suspend: true }, applied({ 'f:spec': { 'f:schedule': {} } })),
      manifest({ schedule: '0 3 * * *' }),
      { schedule: '0 3 * * *', suspend: true },
    ],
    [
      'removes a previously applied field that the manifest omits',
      live(
        { schedule: '0 3 * * *', suspend: true },
        applied({ 'f:spec': { 'f:schedule': {}, 'f:suspend': {} } }),
      ),
      manifest({ schedule: '0 3 * * *' }),
      { schedule: '0 3 * * *' },
    ],
    [
      'removes an omitted field that last-applied-configuration lists',
      live(
        { schedule: '0 3 * * *', suspend: true },
        {
          annotations: {
            'kubectl.kubernetes.io/last-applied-configuration':
              '{"spec":{"schedule":"0 3 * * *","suspend":true}}',
          },
        },
      ),
      manifest({ schedule: '0 3 * * *' }),
      { schedule: '0 3 * * *' },
    ],
    [
      'ignores a last-applied-configuration that is not JSON',
      live(
        { schedule: '0 3 * * *', suspend: true },
        { annotations: { 'kubectl.kubernetes.io/last-applied-configuration': '{' } },
      ),
      manifest({ schedule: '0 3 * * *' }),
      { schedule: '0 3 * * *', suspend: true },
    ],
    [
      'keeps defaults in list items and removes undeclared items',
      live({ containers: [{ name: 'b', image: 'x', imagePullPolicy: 'Always' }, { name: 'c' }] }),
      manifest({ containers: [{ name: 'b', image: 'y' }] }),
      { containers: [{ name: 'b', image: 'y', imagePullPolicy: 'Always' }] },
    ],
    [
      'removes a previously applied field from a list item',
      live(
        { containers: [{ name: 'b', args: ['x'], tty: true }] },
        applied({
          'f:spec': { 'f:containers': { 'k:{"name":"b"}': { '.': {}, 'f:name': {}, 'f:args': {} } } },
        }),
      ),
      manifest({ containers: [{ name: 'b' }] }),
      { containers: [{ name: 'b', tty: true }] },
    ],
    [
      'removes a field from a list item according to last-applied-configuration',
      live(
        { containers: [{ name: 'b', args: ['x'], tty: true }] },
        {
          annotations: {
            'kubectl.kubernetes.io/last-applied-configuration':
              '{"spec":{"containers":[{"name":"a"},{"name":"b","args":["x"]}]}}',
          },
        },
      ),
      manifest({ containers: [{ name: 'b' }] }),
      { containers: [{ name: 'b', tty: true }] },
    ],
    ['replaces a list of strings', live({ args: ['a', 'b'] }), manifest({ args: ['a'] }), { args: ['a'] }],
    [
      'null keeps the live value of a field that was not applied',
      live({ suspend: false }),
      manifest({ suspend: null }),
      { suspend: false },
    ],
    [
      'null removes a previously applied field',
      live({ suspend: false }, applied({ 'f:spec': { 'f:suspend': {} } })),
      manifest({ suspend: null, zone: null }),
      {},
    ],
    [
      'matches list items by their key in managedFields',
      live(
        {
          mounts: [
            { at: '/a', of: 'v', readOnly: true, mode: 'x' },
            { at: '/b', of: 'v', readOnly: true },
          ],
        },
        applied({
          'f:spec': {
            'f:mounts': {
              'k:{"at":"/a"}': { '.': {}, 'f:at': {}, 'f:of': {}, 'f:readOnly': {} },
              'k:{"at":"/b"}': { '.': {}, 'f:at': {}, 'f:of': {} },
            },
          },
        }),
      ),
      manifest({
        mounts: [
          { at: '/b', of: 'v' },
          { at: '/a', of: 'v' },
        ],
      }),
      {
        mounts: [
          { at: '/b', of: 'v', readOnly: true },
          { at: '/a', of: 'v', mode: 'x' },
        ],
      },
    ],
    [
      'takes an omitted key field, such as protocol, from the live item',
      live(
        {
          ports: [
            { port: 53, protocol: 'TCP', name: 'a' },
            { port: 53, protocol: 'UDP', name: 'b' },
          ],
        },
        applied({
          'f:spec': {
            'f:ports': {
              'k:{"port":53,"protocol":"TCP"}': { '.': {}, 'f:name': {}, 'f:port': {} },
              'k:{"port":53,"protocol":"UDP"}': { '.': {}, 'f:name': {}, 'f:port': {}, 'f:protocol': {} },
            },
          },
        }),
      ),
      manifest({ ports: [{ port: 53 }, { port: 53, protocol: 'UDP' }] }),
      {
        ports: [
          { port: 53, protocol: 'TCP' },
          { port: 53, protocol: 'UDP' },
        ],
      },
    ],
    [
      'matches last-applied-configuration items by the key of another field manager',
      live(
        { mounts: [{ at: '/a', of: 'v', readOnly: true, mode: 'x' }] },
        {
          managedFields: [
            {
              manager: 'kubectl',
              operation: 'Update',
              fieldsV1: { 'f:spec': { 'f:mounts': { '.': {}, 'k:{"at":"/a"}': { '.': {}, 'f:at': {} } } } },
            },
          ],
          annotations: {
            'kubectl.kubernetes.io/last-applied-configuration':
              '{"spec":{"mounts":[{"at":"/a","of":"v","readOnly":true}]}}',
          },
        },
      ),
      manifest({ mounts: [{ at: '/a', of: 'v' }] }),
      { mounts: [{ at: '/a', of: 'v', mode: 'x' }] },
    ],
    [
      'replaces an atomic mapping',
      live({ selector: { a: '1', b: '2' } }, applied({ 'f:spec': { 'f:selector': {} } })),
      manifest({ selector: { a: '1' } }),
      { selector: { a: '1' } },
    ],
    [
      'keeps API defaults in a mapping that was applied empty',
      live({ resources: { cpu: '1' } }, applied({ 'f:spec': { 'f:resources': {} } })),
      manifest({ resources: {} }),
      { resources: { cpu: '1' } },
    ],
    [
      'merges into a mapping whose fields another manager owns',
      live(
        { resources: { cpu: '1' } },
        {
          managedFields: [
            { manager: 'flux', operation: 'Apply', fieldsV1: { 'f:spec': { 'f:resources': {} } } },
            {
              manager: 'it',
              operation: 'Update',
              fieldsV1: { 'f:spec': { 'f:resources': { 'f:cpu': {} } } },
            },
          ],
        },
      ),
      manifest({ resources: { memory: '1' } }),
      { resources: { cpu: '1', memory: '1' } },
    ],
  ])('%s', (_name, object, declared, spec) => {
    const merged = simulateApply(object, declared, isSame);
    expect(merged.spec).toEqual(spec);
    expect(merged.status).toEqual(object.status);
    expect(merged.metadata).toMatchObject({ uid: 'u', resourceVersion: '9', generation: 3 });
  });

  test('keeps the stored form of an atomic value if the manifest is equivalent', () => {
    const withDefaults = { ref: { path: 'a', version: 'v1' }, rules: [{ of: 'a', is: 'True' }] };
    const object = live(withDefaults, applied({ 'f:spec': { 'f:ref': {}, 'f:rules': {} } }));
    const declared = manifest({ ref: { path: 'a' }, rules: [{ of: 'a' }] });
    const asked: [string, Json, Json][] = [];
    const merged = simulateApply(object, declared, (...values) => {
      asked.push(values);
      return true;
    });
    expect(merged.spec).toEqual(withDefaults);
    expect(asked).toEqual([
      ['ref', withDefaults.ref, { path: 'a' }],
      ['rules', withDefaults.rules, [{ of: 'a' }]],
    ]);
  });

  test('removes previously applied labels and keeps the others', () => {
    const object = live(
      {},
      {
        labels: { kept: '1', gone: '1' },
        ...applied({ 'f:metadata': { 'f:labels': { 'f:gone': {} } } }),
      },
    );
    expect(simulateApply(object, manifest({}, { labels: { fresh: '1' } }), isSame).metadata.labels).toEqual({
      kept: '1',
      fresh: '1',
    });
  });
});

describe('withLiveState', () => {
  test('takes spec and labels from the manifest, and status and server metadata from the live object', () => {
    const joined = withLiveState(
      manifest({ schedule: '0 4 * * *' }, { labels: { a: 'b' } }),
      live(
        { schedule: '0 3 * * *', suspend: true },
        { labels: { c: 'd' }, creationTimestamp: '2026-01-01T00:00:00Z' },
      ),
    );
    expect(joined).toEqual({
      ...HEAD,
      metadata: {
        name: 'a',
        namespace: 'harbor',
        labels: { a: 'b' },
        uid: 'u',
        resourceVersion: '9',
        generation: 3,
        creationTimestamp: '2026-01-01T00:00:00Z',
      },
      spec: { schedule: '0 4 * * *' },
      status: { lastScheduleTime: '2026-06-09T03:00:00Z' },
    });
  });
});
