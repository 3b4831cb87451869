import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseConfig } from '#app/session/config/config.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { CLUSTER, filesBelow, readDocuments } from './cluster-files.ts';

const CRON_JOB = `${CLUSTER}/base/cron-job.yaml`;
const RUN_ONCE = `${CLUSTER}/run-once/job.yaml`;
const KUSTOMIZATIONS = filesBelow(CLUSTER, 'kustomization.yaml');
const CONFIGS = filesBelow(CLUSTER, 'config.yaml');

/** The expected spec of the CronJob. */
const WANTED = {
  schedule: '* * * * *',
  timeZone: 'Etc/UTC',
  concurrencyPolicy: 'Allow',
  startingDeadlineSeconds: 90,
  successfulJobsHistoryLimit: 1,
  failedJobsHistoryLimit: 3,
  jobTemplate: {
    spec: {
      activeDeadlineSeconds: 110,
      ttlSecondsAfterFinished: 600,
      backoffLimit: 0,
      podFailurePolicy: {
        rules: [
          { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] },
          { action: 'FailJob', onExitCodes: { containerName: 'tick', operator: 'In', values: [64] } },
        ],
      },
      template: {
        metadata: { labels: { 'app.kubernetes.io/name': 'minutehand' } },
        spec: {
          serviceAccountName: 'minutehand-reconcile',
          automountServiceAccountToken: true,
          enableServiceLinks: false,
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          restartPolicy: 'Never',
          activeDeadlineSeconds: 50,
          terminationGracePeriodSeconds: 3,
          securityContext: {
            runAsNonRoot: true,
            runAsUser: 65532,
            runAsGroup: 65532,
            seccompProfile: { type: 'RuntimeDefault' },
          },
          containers: [
            {
              name: 'tick',
              image: 'minutehand:0.13.0',
              args: ['reconcile', '--config', '/config/config.yaml'],
              terminationMessagePolicy: 'FallbackToLogsOnError',
              resources: { requests: { cpu: '50m', memory: '96Mi' }, limits: { memory: '512Mi' } },
              securityContext: {
                allowPrivilegeEscalation: false,
                readOnlyRootFilesystem: true,
                capabilities: { drop: ['ALL'] },
              },
              volumeMounts: [{ name: 'config', mountPath: '/config', readOnly: true }],
            },
          ],
          volumes: [{ name: 'config', configMap: { name: 'minutehand' } }],
        },
      },
    },
  },
};

describe('the example CronJob that runs ticks', () => {
  test('has exactly the expected metadata and spec', () => {
    expect(readDocuments(CRON_JOB)).toEqual([
      {
        apiVersion: 'batch/v1',
        kind: 'CronJob',
        metadata: {
          name: 'minutehand',
          namespace: 'minutehand',
          labels: { 'app.kubernetes.io/name': 'minutehand' },
        },
        spec: WANTED,
      },
    ]);
  });

  test('has a deadline and grace period that add up to less than a minute', () => {
    const { template } = WANTED.jobTemplate.spec;
    expect(template.spec.activeDeadlineSeconds + template.spec.terminationGracePeriodSeconds).toBeLessThan(
      60,
    );
  });

  test('passes validate without findings, as does the run-once Job', async () => {
    const { code, stdout, stderr } = await runMinutehand(['validate', '-f', CRON_JOB, '-f', RUN_ONCE]);
    expect({ code, stdout }).toEqual({ code: 0, stdout: 'Checked 1 schedule in 2 objects.\n' });
    expect(stderr).toBe('');
  });

  test('has the same Job spec as the run-once Job, which adds a time to live', () => {
    const [job] = readDocuments(RUN_ONCE);
    expect(job).toMatchObject({
      kind: 'Job',
      metadata: { name: 'minutehand-once', namespace: 'minutehand' },
    });
    expect(job?.['spec']).toEqual({ ...WANTED.jobTemplate.spec, ttlSecondsAfterFinished: 3600 });
  });

  test('uses the package version as its image tag', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
    expect(WANTED.jobTemplate.spec.template.spec.containers[0]?.image).toBe(`minutehand:${version}`);
    for (const folder of ['base', 'run-once']) {
      const { images } = parse(readFileSync(`${CLUSTER}/${folder}/kustomization.yaml`, 'utf8'));
      expect(images).toEqual([{ name: 'minutehand', newName: 'minutehand', newTag: version }]);
    }
  });
});

describe('the example ServiceAccount', () => {
  test('does not mount its token automatically', () => {
    expect(readDocuments(`${CLUSTER}/base/service-account.yaml`)).toEqual([
      {
        apiVersion: 'v1',
        kind: 'ServiceAccount',
        metadata: { name: 'minutehand-reconcile', namespace: 'minutehand' },
        automountServiceAccountToken: false,
      },
    ]);
  });
});

/** The files and directories that a kustomization refers to. */
function namedBy(path: string): readonly string[] {
  const { resources = [], configMapGenerator = [] } = parse(readFileSync(path, 'utf8'));
  const files = configMapGenerator.flatMap(({ files: one }: { files: readonly string[] }) => one);
  return [...resources, ...files].map((name) => join(dirname(path), name));
}

describe('the kustomizations in examples/cluster', () => {
  test.each(KUSTOMIZATIONS)('%s refers only to existing files and directories', (path) => {
    const named = namedBy(path);
    expect(named.length).toBeGreaterThan(0);
    for (const one of named) {
      expect([one, existsSync(one)]).toEqual([one, true]);
      // Outside its own directory, kustomize loads only directories, not files.
      const isFolder = statSync(one).isDirectory();
      expect([one, isFolder || dirname(one) === dirname(path)]).toEqual([one, true]);
      if (isFolder) expect([one, existsSync(join(one, 'kustomization.yaml'))]).toEqual([one, true]);
    }
  });

  test('refer to every YAML file in the directory', () => {
    const used = new Set(KUSTOMIZATIONS.flatMap(namedBy));
    const files = filesBelow(CLUSTER, '.yaml').filter((path) => !KUSTOMIZATIONS.includes(path));
    expect(files.filter((path) => !used.has(path))).toEqual([]);
    expect(files.length).toBeGreaterThanOrEqual(10);
  });
});

describe('the example configurations', () => {
  test.each(CONFIGS)('%s is valid and points editors to the schema', (path) => {
    const text = readFileSync(path, 'utf8');
    const read = parseConfig(REGISTRY, path, text);
    expect(read.diagnostics).toEqual([]);
    expect(read.ok).toBe(true);
    const schema = /^# yaml-language-server: \$schema=(\S+)\n/.exec(text)?.[1] ?? '';
    expect(join(dirname(path), schema)).toBe('examples/config.schema.json');
  });

  test('set CronJobs to observe', () => {
    for (const path of CONFIGS) {
      const read = parseConfig(REGISTRY, path, readFileSync(path, 'utf8'));
      expect(read.ok ? read.config.modes['cron-job'] : undefined).toBe('observe');
    }
  });

  test('name a Lease in the namespace of the tick', () => {
    const leases = CONFIGS.map((path) => {
      const read = parseConfig(REGISTRY, path, readFileSync(path, 'utf8'));
      return read.ok ? read.config.lease : undefined;
    });
    expect(leases).toEqual([
      { namespace: 'minutehand', name: 'minutehand' },
      { namespace: 'minutehand', name: 'minutehand' },
      { namespace: 'team-a', name: 'minutehand' },
    ]);
  });

  test('limit the one-namespace overlay to team-a', () => {
    const read = parseConfig(
      REGISTRY,
      'c.yaml',
      readFileSync(`${CLUSTER}/one-namespace/config.yaml`, 'utf8'),
    );
    expect(read.ok ? read.config.namespaces : undefined).toEqual(['team-a']);
  });
});

describe('the documentation of the overlays', () => {
  const page = readFileSync('examples/cluster/README.md', 'utf8');

  test('names every overlay', () => {
    const [, section] = page.split('## Overlays');
    for (const path of KUSTOMIZATIONS) expect(section).toContain(`\`${path.split('/').at(-2)}\``);
  });

  test('refers only to existing paths in examples/cluster', () => {
    const named = [...page.matchAll(/examples\/cluster\/[a-z-]+/g)].map(([path]) => path);
    expect(named.length).toBeGreaterThan(1);
    for (const path of named) expect([path, existsSync(path)]).toEqual([path, true]);
  });
});
