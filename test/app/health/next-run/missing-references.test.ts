import { describe, expect, test } from 'vitest';
import {
  backupBy,
  claim,
  clusterScoped,
  cronJob,
  deployment,
  kopiur,
  manifest,
  plan,
  release,
  secret,
  statefulSet,
  volsync,
} from '#test/review/coverage/objects.ts';
import { diffObjects } from '#test/review/coverage/run.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2026-11-29T12:00:00Z';

/** A backup with its data. Only `backup` is added by the change that `diff` sees. */
interface Case {
  backup: object[];
  others: object[];
}

const podWith = (container: object, more: object = {}) => ({
  restartPolicy: 'Never',
  containers: [{ name: 'main', image: 'tools', ...container }],
  ...more,
});
const fromSecret = (name: string, key = 'password') => ({
  env: [{ name: 'A', valueFrom: { secretKeyRef: { name, key } } }],
});
const external = (name: string, spec: object = {}) =>
  manifest('external-secrets.io/v1', 'ExternalSecret', name, {
    data: [{ secretKey: 'password', remoteRef: { key: 'db' } }],
    ...spec,
  });
const account = (name: string) => ({ ...secret(name), kind: 'ServiceAccount' });

function ofCronJob(pod: object, ...others: object[]): Case {
  const backup = [cronJob({ jobTemplate: { spec: { template: { spec: pod } } } })];
  return { backup, others: [claim(backupBy('cronjob/dump')), ...others] };
}

function ofVolSync(restic: object, ...others: object[]): Case {
  return { backup: [volsync({ restic: { repository: 'r', ...restic } })], others: [claim(), ...others] };
}

function ofPlan(spec: object, container: object, ...others: object[]): Case {
  const [schedule] = plan();
  const apiGroup = 'jobdriver.backups.cozystack.io';
  const application = { apiGroup: 'apps', kind: 'StatefulSet' };
  const strategyRef = { apiGroup, kind: 'JobBackupStrategy', name: 'dump' };
  return {
    backup: [{ ...schedule, spec: { ...schedule.spec, ...spec } }],
    others: [
      statefulSet(1),
      clusterScoped('backups.cozystack.io/v1alpha1', 'BackupClass', 'dumps', {
        spec: { strategies: [{ application, strategyRef }] },
      }),
      clusterScoped(`${apiGroup}/v1alpha1`, 'JobBackupStrategy', 'dump', {
        spec: { template: { spec: podWith(container) } },
      }),
      ...others,
    ],
  };
}

function ofKopiur(policyName: string): Case {
  const [schedule, ...others] = kopiur();
  const backup = [{ ...schedule, spec: { ...schedule.spec, policyRef: { name: policyName } } }];
  return { backup, others: [claim(), ...others] };
}

/** Says for each command whether it reports the name as a problem. */
async function reportsOf(name: string, { backup, others }: Case) {
  const all = [...backup, ...others];
  const names = (text: string) => new RegExp(`(?<![\\w-])${name}(?![\\w-])`).test(text);
  const validate = (await runOnObjects(['validate'], all, { now })).json;
  const coverage = (await runOnObjects(['coverage'], all, { now })).json;
  const status = (await runOnObjects(['status'], all, { now })).json;
  const diff = (await diffObjects(others, all, 'recommended')).json;
  const warnings = validate.diagnostics.filter(({ severity }) => severity !== 'note');
  const caveats = coverage.data.filter((row) => row.coverage !== 'protected');
  const newProblems = diff.schedules.flatMap(({ broken }) => broken ?? []);
  return {
    validate: warnings.some(({ what }) => names(what)),
    diff: names(JSON.stringify([newProblems, diff.coverage])),
    coverage: names(JSON.stringify([caveats, coverage.missingSources])),
    status: status.schedules.some(({ message }) => names(message)),
  };
}

const MISTAKES: [title: string, name: string, Case][] = [
  [
    "a CronJob's misspelled Secret",
    'db-logni',
    ofCronJob(podWith(fromSecret('db-logni')), secret('db-login')),
  ],
  [
    "a CronJob's misspelled ServiceAccount",
    'exproter',
    ofCronJob(podWith({}, { serviceAccountName: 'exproter' }), account('exporter')),
  ],
  [
    "a CronJob's key that the ExternalSecret does not list",
    'token',
    ofCronJob(podWith(fromSecret('db-login', 'token')), external('db-login')),
  ],
  ["a Plan's misspelled Secret", 'db-logni', ofPlan({}, fromSecret('db-logni'), secret('db-login'))],
  [
    "a Plan's misspelled ExternalSecret",
    'db-logni',
    ofPlan({}, fromSecret('db-logni'), external('db-login')),
  ],
  [
    "a Plan's key that the ExternalSecret does not list",
    'token',
    ofPlan({}, fromSecret('db-login', 'token'), external('db-login')),
  ],
  ["a Plan's misspelled class", 'dupms', ofPlan({ backupClassName: 'dupms' }, {})],
  ["a Plan's class that is not among the declared ones", 'gold', ofPlan({ backupClassName: 'gold' }, {})],
  [
    "a Plan's application that is not among the declared ones",
    'ledger',
    ofPlan({ applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'ledger' } }, {}),
  ],
  ["a SnapshotSchedule's misspelled policy", 'flies', ofKopiur('flies')],
  ["VolSync's misspelled Secret", 'db-logni', ofVolSync({ repository: 'db-logni' }, secret('db-login'))],
  [
    "VolSync's Secret in another namespace",
    'db-login',
    ofVolSync({ repository: 'db-login' }, secret('db-login', 'other')),
  ],
];

const ACCEPTED: [title: string, name: string, Case][] = [
  [
    "a CronJob's Secret that may be outside Git",
    'vault',
    ofCronJob(podWith(fromSecret('vault')), secret('tls')),
  ],
  [
    "a CronJob's Secret that differs from a declared one by a number",
    'db-login-2',
    ofCronJob(podWith(fromSecret('db-login-2')), secret('db-login-1')),
  ],
  [
    "a CronJob's Secret that differs from a declared one by a word",
    'sonarr-database-login',
    ofCronJob(podWith(fromSecret('sonarr-database-login')), secret('radarr-database-login')),
  ],
  [
    "a CronJob's Secret that a Deployment uses too",
    'db-logni',
    ofCronJob(
      podWith(fromSecret('db-logni')),
      secret('db-login'),
      deployment({}, podWith(fromSecret('db-logni'))),
    ),
  ],
  [
    "a CronJob's Secret that the values of a chart create",
    'db-logni',
    ofCronJob(
      podWith(fromSecret('db-logni')),
      secret('db-login'),
      release({ extraObjects: [{ metadata: { name: 'db-logni' } }] }),
    ),
  ],
  [
    "a CronJob's key that the ExternalSecret lists",
    'password',
    ofCronJob(podWith(fromSecret('db-login')), external('db-login')),
  ],
  [
    "a CronJob's key that the ExternalSecret may fetch",
    'token',
    ofCronJob(podWith(fromSecret('db-login', 'token')), external('db-login', { dataFrom: [{}] })),
  ],
  ["a Plan's Secret that may be outside Git", 'vault', ofPlan({}, fromSecret('vault'), secret('tls'))],
  [
    "a Plan's key that the ExternalSecret lists",
    'password',
    ofPlan({}, fromSecret('db-login'), external('db-login')),
  ],
  ["VolSync's Secret that may be outside Git", 'vault', ofVolSync({ repository: 'vault' }, secret('tls'))],
  ["VolSync's Secret from an ExternalSecret", 'vault', ofVolSync({ repository: 'vault' }, external('vault'))],
];

describe('validate, diff, coverage and status on the same manifests', () => {
  test.each(MISTAKES)('all report %s', async (_, name, objects) => {
    expect(await reportsOf(name, objects)).toEqual({
      validate: true,
      diff: true,
      coverage: true,
      status: true,
    });
  });

  test.each(ACCEPTED)('all accept %s', async (_, name, objects) => {
    expect(await reportsOf(name, objects)).toEqual({
      validate: false,
      diff: false,
      coverage: false,
      status: false,
    });
  });
});
