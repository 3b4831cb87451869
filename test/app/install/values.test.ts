import { readFile } from 'node:fs/promises';
import { describe, expect, test } from 'vitest';
import { readGivenValues } from '#app/install/given-values.ts';
import { workingRevision } from '#app/install/release.ts';
import { assertImageIsChosen, firstValues, nextValues, setsPodLogs } from '#app/install/values.ts';
import { VERSION } from '#app/session/version.ts';

const FILES = {
  'logs.yaml': 'health: { podLogs: false }',
  'image.yaml': 'image: { tag: mine }',
  'shop.yaml': 'config: { namespaces: [shop] }',
};
const readText = async (path: string) => FILES[path] ?? readFile(path, 'utf8');

async function flagsOf({ settings = [], files = [], ...flags }) {
  const given = await readGivenValues({ readText }, { settings, files }, 'charts/minutehand');
  return { jobsIn: [], ...flags, given };
}

const URL = 'https://hooks.example/SECRET';
const TRIAL = { suspend: true, config: { namespaces: ['shop'] } };
const TEAMS = { notifications: { type: 'teams', url: 'https://teams.example' } };

describe('the values of the next revision', () => {
  test.each([
    ['no flag keeps everything', { shards: 2, ...TEAMS }, {}, { shards: 2, ...TEAMS }],
    [
      'a no to the question about logs is stored',
      { health: { enabled: true } },
      { podLogs: false },
      { health: { enabled: true, podLogs: false } },
    ],
    [
      '--jobs-in on a watching release permits only that namespace',
      {},
      { jobsIn: ['shop'] },
      { handover: ['cronJob'], workloadNamespaces: ['shop'] },
    ],
    [
      '--jobs-in extends each list once',
      { handover: ['snapshotSchedule'], workloadNamespaces: ['shop'], config: { namespaces: ['shop'] } },
      { jobsIn: ['shop', 'bank'] },
      {
        handover: ['snapshotSchedule', 'cronJob'],
        workloadNamespaces: ['shop', 'bank'],
        config: { namespaces: ['shop', 'bank'] },
      },
    ],
    [
      '--jobs-in leaves "*" as it is',
      { workloadNamespaces: ['*'] },
      { jobsIn: ['shop'] },
      { handover: ['cronJob'], workloadNamespaces: ['*'] },
    ],
    [
      'a trial is resumed, and its namespace stays the only one with Jobs',
      TRIAL,
      { settings: ['config.namespaces=null'] },
      { config: {}, workloadNamespaces: ['shop'] },
    ],
    [
      'a suspended release with a stored program stays suspended',
      { ...TRIAL, program: { sha256: 'a' } },
      {},
      { ...TRIAL, program: { sha256: 'a' } },
    ],
    [
      '--bucket and --slack keep the other values of their groups',
      { backups: { pods: { labels: { a: 'b' } } }, notifications: { alertAfter: '1h' } },
      { bucket: 'b', slackUrl: URL },
      {
        backups: { pods: { labels: { a: 'b' } }, bucket: 'b' },
        notifications: { alertAfter: '1h', type: 'slack', url: URL },
      },
    ],
    [
      '--slack replaces another sink if the call names the type',
      TEAMS,
      { slackUrl: URL, settings: ['notifications.type=slack'] },
      { notifications: { type: 'slack', url: URL } },
    ],
    [
      'null removes a key with an escaped dot, and ignores one that is absent',
      { podLabels: { 'a.b/c': 'x', d: 'y' } },
      { settings: [String.raw`podLabels.a\.b/c=null,heartbeat.url=null`] },
      { podLabels: { d: 'y' } },
    ],
  ])('%s', async (_, earlier, flags, expected) => {
    expect(nextValues(earlier, await flagsOf(flags))).toEqual(expected);
  });

  test.each([
    { handover: ['cronJob'] },
    { backups: { bucket: 'b' } },
    { backups: { claim: 'c' } },
    { config: { cronJob: 'manage' } },
    { config: { jobDriver: 'manage' } },
    { config: { managedJobs: 'manage' } },
  ])('with %j, --jobs-in does not stop the Jobs in other watched namespaces', async (earlier) => {
    const watching = { ...earlier, config: { ...earlier.config, namespaces: ['bank'] } };
    const values = nextValues(watching, await flagsOf({ jobsIn: ['shop'] }));
    expect(values).not.toHaveProperty('workloadNamespaces');
  });

  test('--slack refuses to replace a sink of another type', async () => {
    const flags = await flagsOf({ slackUrl: URL });
    expect(() => nextValues(TEAMS, flags)).toThrow('would replace the sink of the type teams');
  });

  test("a first installation observes other operators' schedules, and Plans only beside Cozystack", () => {
    const config = { snapshotSchedule: 'observe', etcdDefragPolicy: 'observe' };
    expect(firstValues(false)).toEqual({ health: { enabled: true }, config });
    expect(firstValues(true)).toMatchObject({
      config: { backupPlan: 'observe' },
      crds: { backupClass: false },
    });
  });
});

test.each([
  [undefined, {}, false],
  [{ health: { enabled: true } }, { settings: ['health.enabled=true'] }, false],
  [{ health: { podLogs: false } }, {}, true],
  [undefined, { settings: ['shards=1,health.podLogs=false'] }, true],
  [undefined, { files: ['logs.yaml'] }, true],
])('the release %j and the call %j set health.podLogs: %s', async (earlier, call, expected) => {
  const { given } = await flagsOf(call);
  expect(setsPodLogs(earlier, given)).toBe(expected);
});

describe('--set', () => {
  test.each([
    ['a=1,b={x,y},c=2', [], ['a=1', 'b={x,y}', 'c=2']],
    [String.raw`heartbeat.url=https://a/b\,c`, [], [String.raw`heartbeat.url=https://a/b\,c`]],
    ['config.namespaces=null,workloadNamespaces=null', [], []],
    ['backups.classes.sqlite=null,shards=null', [], ['backups.classes.sqlite=null', 'shards=null']],
    ['config.namespaces=null', ['shop.yaml'], ['config.namespaces=null']],
  ])('%s with the files %j gives Helm %j', async (setting, files, expected) => {
    const { given } = await flagsOf({ settings: [setting], files });
    expect(given.args.filter((one) => one.startsWith('--set='))).toEqual(
      expected.map((one) => `--set=${one}`),
    );
  });

  test.each([URL, `${URL}?a=b`, 'heartbeat.url=https://a/b,SECRET'])(
    '%s is rejected without its text',
    async (text) => {
      await expect(flagsOf({ settings: [text] })).rejects.toThrow(/^--set needs KEY=VALUE(?!.*SECRET)/);
    },
  );
});

describe('a release with an own image', () => {
  const repository = 'registry.example/minutehand';

  test.each([
    [{ repository }, `--set image.repository=${repository},`],
    [{ repository, tag: '0.8.0' }, `--set image.tag=${VERSION},`],
    [{ repository, tag: '0.8.0', digest: 'sha256:0' }, '--set image.digest=DIGEST,'],
  ])('%j of another version is refused with %s', async (image, advice) => {
    const flags = await flagsOf({ settings: ['image.pullPolicy=Always'] });
    expect(() => assertImageIsChosen({ image }, '0.8.0', flags)).toThrow(advice);
  });

  test.each([
    [VERSION, {}],
    ['0.8.0', { settings: ['shards=1,image.repository='] }],
    ['0.8.0', { settings: ['image.digest=sha256:1'] }],
    ['0.8.0', { files: ['image.yaml'] }],
  ])('of the version %s is accepted with %j', async (version, given) => {
    const flags = await flagsOf(given);
    expect(() => assertImageIsChosen({ image: { repository } }, version, flags)).not.toThrow();
  });
});

test.each([
  ['', undefined],
  ['failed', 1],
  ['superseded deployed failed failed', 2],
  ['superseded superseded failed', 2],
  ['superseded uninstalled', undefined],
  ['failed failed', 1],
  ['deployed superseded failed', 1],
  ['superseded failed-then-superseded failed', 1],
  ['superseded uninstalling', 2],
  ['deployed uninstalling', 1],
])('among the revisions "%s", the values of revision %s are kept', (statuses, expected) => {
  const revisions = (statuses.match(/\S+/g) ?? []).map((states, index) => ({
    number: index + 1,
    status: states.split('-').at(-1),
    description: states.startsWith('failed') ? 'Upgrade "minutehand" failed: conflict' : 'Upgrade complete',
  }));
  expect(workingRevision(revisions)?.number).toBe(expected);
});
