import { expect, test } from 'vitest';
import { templateRuleFindings } from '#backups/driver/templates/template-rules.ts';
import type { JsonObject } from '#core/object/object.ts';

const CONTAINER: JsonObject = { name: 'dump', image: 'busybox:1.37' };

function template(container: JsonObject, spec: JsonObject = {}): JsonObject {
  return { spec: { containers: [{ ...CONTAINER, ...container }], ...spec } };
}

function labelled(labels: JsonObject): JsonObject {
  return { ...template({}), metadata: { labels } };
}

test.each<[string, JsonObject, readonly string[]]>([
  ['accepts a missing restart policy', { template: template({}) }, []],
  [
    'rejects the restart policy Always',
    { template: template({}, { restartPolicy: 'Always' }) },
    ['spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"'],
  ],
  [
    'rejects an invalid container name in restoreTemplate',
    { template: template({}), restoreTemplate: template({ name: 'No_Name' }) },
    ['spec.restoreTemplate.spec.containers[0].name'],
  ],
  ['accepts a templated container name', { template: template({ name: '{{ Release.Name }}' }) }, []],
  ['accepts a partly templated container name', { template: template({ name: 'dump-{{ Mode }}' }) }, []],
  [
    'accepts a templated quantity',
    { template: template({ resources: { requests: { cpu: '{{ Parameters.cpu }}' } } }) },
    [],
  ],
  [
    'rejects an invalid quantity next to a templated one',
    { template: template({ resources: { requests: { cpu: '{{ Parameters.cpu }}', memory: '12x' } } }) },
    ['spec.template.spec.containers[0].resources.requests.memory'],
  ],
  [
    'rejects a mount of a missing volume',
    { template: template({ volumeMounts: [{ name: 'data', mountPath: '/data' }] }) },
    ['spec.template.spec.containers[0].volumeMounts[0].name'],
  ],
  [
    'accepts a mount if the volume name is templated',
    {
      template: template(
        { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
        { volumes: [{ name: '{{ Parameters.volume }}', emptyDir: {} }] },
      ),
    },
    [],
  ],
  ['reports nothing without a template', {}, []],
  [
    'rejects a job-name label that no Job can have',
    { template: labelled({ 'job-name': 'dump' }) },
    ["spec.template.metadata.labels.job-name: Invalid value: must be 'BACKUPJOB-backup'"],
  ],
  [
    'rejects a backup job-name label in restoreTemplate',
    {
      template: labelled({ 'job-name': 'a-backup' }),
      restoreTemplate: labelled({ 'job-name': 'a-backup' }),
    },
    ["spec.restoreTemplate.metadata.labels.job-name: Invalid value: must be 'RESTOREJOB-restore'"],
  ],
  [
    'accepts a job-name label that a restore Job can have',
    { template: labelled({ 'job-name': 'a-restore' }) },
    [],
  ],
  [
    'rejects two different job-name labels',
    { template: labelled({ 'job-name': 'a-backup', 'batch.kubernetes.io/job-name': 'b-backup' }) },
    ['spec.template.metadata.labels[batch.kubernetes.io/job-name]'],
  ],
  [
    'accepts a templated job-name label',
    { template: labelled({ 'job-name': '{{ BackupJob.Name }}-backup' }) },
    [],
  ],
  [
    'rejects a controller-uid label',
    { template: labelled({ 'controller-uid': 'u' }) },
    ['spec.template.metadata.labels.controller-uid: Invalid value: must be the uid of the Job'],
  ],
])('validating the pod templates of a strategy %s', (_what, spec, want) => {
  const reported = templateRuleFindings(spec).map(({ what }) => what);
  expect(reported).toHaveLength(want.length);
  for (const [at, start] of want.entries()) expect(reported[at]?.slice(0, start.length)).toBe(start);
});
