import { describe, expect, test } from 'vitest';
import { VERSION } from '#app/session/version.ts';
import { STANDARD_DEADLINE, strategyFindings } from '#backups/driver/strategy.ts';
import {
  backupClass,
  backupJob,
  createdObject,
  planOrder,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { allScripts } from '#tools/gen/scripts.ts';
import { shippedStrategies } from '#tools/gen/strategies.ts';

const FAIL = allScripts()['shared/fail.sh'];
const [MAJOR, MINOR, PATCH] = VERSION.split('.').map(Number);

const running = (path: string, scripts: object, more = {}) =>
  strategy({
    scripts,
    template: {
      spec: { containers: [{ name: 'main', image: 'mover', command: ['sh', `/scripts/${path}`] }] },
    },
    ...more,
  });
const start = (object) => planOrder({ objects: [backupJob(), backupClass(), object] });

function filesOf(object) {
  const { metadata, spec } = createdObject(start(object), 'Job').spec.template;
  const items = spec.volumes?.[0].downwardAPI.items ?? [];
  return Object.fromEntries(
    items.map(({ path, fieldRef }) => [path, metadata.annotations[fieldRef.fieldPath.split("'")[1]]]),
  );
}

describe("a pod's scripts", () => {
  const OWN = '. "/scripts/shared/fail.sh"';

  test.each([
    ['a named directory', 'shared/fail.sh', { 'shared/*': VERSION }, { 'shared/fail.sh': FAIL }],
    ['an older version', 'shared/fail.sh', { 'shared/*': '0.9.99' }, { 'shared/fail.sh': FAIL }],
    ['no named directory, so that the image keeps its own /scripts', 'shared/fail.sh', {}, {}],
    ['another named directory', 'shared/fail.sh', { 'redis/*': VERSION }, {}],
    [
      "a copy with its own script of a shipped one's name",
      'shared/fail.sh',
      { 'shared/fail.sh': 'own' },
      { 'shared/fail.sh': 'own' },
    ],
    [
      'an own script that uses a named directory',
      'own/dump.sh',
      { 'own/dump.sh': OWN, 'shared/*': VERSION },
      { 'own/dump.sh': OWN, 'shared/fail.sh': FAIL },
    ],
    [
      'scripts that an earlier release has left in a named directory',
      'shared/fail.sh',
      { 'shared/*': VERSION, 'shared/fail.sh': 'old', 'shared/removed.sh': 'old' },
      { 'shared/fail.sh': FAIL },
    ],
  ])('with %s', (_, path, scripts, expected) => {
    expect(filesOf(running(path, scripts))).toEqual(expected);
  });
});

describe('scripts that the program lacks', () => {
  const newer = [`${MAJOR}.${MINOR}.${PATCH + 1}`, `${MAJOR}.${MINOR + 100}.0`, `${MAJOR + 1}.0.0`];

  test.each([
    ...newer.map((version) => ['shared/*', version, `Minutehand ${version} or later`]),
    ['oracle/*', newer[0], 'upgrade Minutehand'],
    ['postgresql/*', VERSION, 'no scripts postgresql/*; use one of command, files'],
    ['shared/*', 'latest', `write a version such as ${VERSION}`],
  ])('with %s: %s, the backup waits, and validation reports it', (key, version, text) => {
    const object = running('shared/fail.sh', { [key]: version });
    const detail = expect.stringContaining(text);
    expect(start(object)).toMatchObject({ state: 'waiting', reason: 'StrategyNotReady', detail });
    expect(strategyFindings(object)).toMatchObject([{ severity: 'error', path: ['spec', 'scripts', key] }]);
  });
});

test('validation warns of an own script in a named directory', () => {
  const scripts = { 'shared/*': VERSION, 'own/a.sh': ':', 'a.sh': ':' };
  expect(strategyFindings(running('a.sh', scripts))).toEqual([]);
  expect(strategyFindings(running('a.sh', { ...scripts, 'shared/fail.sh': ':' }))).toMatchObject([
    { severity: 'warning', path: ['spec', 'scripts', 'shared/fail.sh'] },
  ]);
});

describe('a script that the strategy does not provide', () => {
  const shared = { 'shared/*': VERSION };

  test.each([
    ['its directory is not named', 'a.sh', { 'a.sh': '. /scripts/shared/fail.sh' }, 'add shared/*'],
    [
      'its name is misspelled',
      'a.sh',
      { ...shared, 'a.sh': '. "/scripts/shared/fial.sh"' },
      'correct its name',
    ],
    ['a named directory lacks it', 'shared/mine.sh', shared, 'correct its name'],
    ['a named directory needs it', 'storage/upload.sh', { 'storage/*': VERSION }, 'add shared/*'],
  ])('is reported if %s', (_, path, scripts, fix) => {
    const expected = { severity: 'warning', fix: expect.stringContaining(fix) };
    expect(strategyFindings(running(path, scripts))).toMatchObject([expected]);
  });

  test.each([
    ["the image's own", 'shared/fail.sh', {}],
    ['in another directory', 'a.sh', { 'a.sh': '/opt/scripts/b.sh; $HOME/scripts/b.sh; ./scripts/b.sh' }],
    ['chosen by a variable', 'a.sh', { 'a.sh': '. /scripts/$ENGINE/b.sh; . /scripts/b-$ENGINE.sh' }],
    ['in a script that no pod gets', 'a.sh', { 'a.sh': ':', 'unused.sh': '. /scripts/b.sh' }],
  ])('is not reported if it is %s', (_, path, scripts) => {
    expect(strategyFindings(running(path, scripts))).toEqual([]);
  });

  test('is in no shipped strategy', () => {
    expect(shippedStrategies().flatMap(strategyFindings)).toEqual([]);
  });
});

test.each([
  [STANDARD_DEADLINE.written, 14_400],
  [600, 600],
])("a strategy's deadline %d gives the Job %d seconds", (activeDeadlineSeconds, seconds) => {
  const object = running('a.sh', {}, { activeDeadlineSeconds });
  expect(createdObject(start(object), 'Job').spec.activeDeadlineSeconds).toBe(seconds);
});
