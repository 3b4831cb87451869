import { expect, test } from 'vitest';
import { checkSchema } from '#kubernetes/api/openapi/check-schema.ts';
import { NEWER_FIELDS } from '#kubernetes/api/openapi/newer-fields.ts';
import { STRUCTS } from '#kubernetes/api/openapi/types.ts';

test('emptyDir.mode of Kubernetes 1.37 is accepted, and a misspelled field beside it is not', () => {
  const volume = { name: 'scratch', emptyDir: { mode: 448, sizeLimt: '1Gi' } };
  expect(checkSchema(volume, [], 'Volume').map(({ path }) => path)).toEqual([['emptyDir', 'sizeLimt']]);
});

const OCI = { ref: 'registry.example/profiles/api:1' };
const container = (fields: object) => ({ name: 'main', image: 'busybox', ...fields });

test.each([
  ['PodFailurePolicyRule', { name: 'bad-input', action: 'FailJob' }, []],
  ['PodSpec', { containers: [container({ hostCgroupNamespace: true })], podNetwork: 'Isolated' }, []],
  ['PodSpec', { containers: [container({})], resources: { limits: { pids: 512, swap: '1Gi' } } }, []],
  ['EphemeralContainer', container({ hostCgroupNamespace: true }), []],
  ['DeploymentSpec', { selector: {}, template: {}, scheduling: { schedulingPolicy: { gang: {} } } }, []],
  ['SecurityContext', { cgroupOptions: { mountMode: 'ReadWrite' } }, []],
  ['SeccompProfile', { type: 'OCI', oci: OCI }, []],
  ['SeccompProfile', { type: 'OCI' }, ['oci']],
  ['SeccompProfile', { type: 'RuntimeDefault', oci: OCI }, ['oci']],
  ['AppArmorProfile', { type: 'OCI' }, ['type']],
  ['Container', container({ resources: { limits: { swap: '1Gi' } } }), []],
  ['Container', container({ resources: { requests: { swap: '1Gi' } } }), ['resources.requests.swap']],
  ['Container', container({ resources: { limits: { pids: 512 } } }), ['resources.limits.pids']],
])('the %s %j of Kubernetes 1.38 has errors at %j', (type, value, paths) => {
  expect(checkSchema(value, [], type).map(({ path }) => path.join('.'))).toEqual(paths);
});

test.each(Object.entries(NEWER_FIELDS))(
  'the generated schema has the type %s, and still lacks %j',
  (type, names) => {
    expect(Object.keys(STRUCTS[type]).filter((name) => names.includes(name))).toEqual([]);
  },
);
