/** How the parameters exclude and path are read, and where an application's mounts lie on its claim. */
import { expect, test } from 'vitest';
import { selectionProblems } from '#backups/files/exclude.ts';
import { mountPoints } from '#backups/files/mounts.ts';
import type { KubeObject } from '#core/object/object.ts';
import { expressionOf, readExclude, unnamedExclusion } from '#scripts/files/exclude.ts';
import { deployment, planFor } from '#test/review/coverage/objects.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

test.each<[string, string[], string[]?]>([
  ['cache, *.log\r\n/tmp,,cache', ['cache', '*.log', '/tmp']],
  ['# Only junk. Keep config, uploads\ncache/\n  #logs, uploads', ['cache/']],
  ['# Only junk, not uploads', []],
  ['cache  # junk, not uploads\ntmp,# more, uploads', ['cache', 'tmp']],
  ['[cache, logs]', ['cache', 'logs']],
  ['[\n  "cache",\n  \'[a-z].log\'\n]', ['cache', '[a-z].log']],
  ['- cache\n- "*.log"\n-rf', ['cache', '*.log', '-rf']],
  ['[a-b].log, x[0-9]', ['[a-b].log', 'x[0-9]']],
  ["mum's photos, dad's (old), {guid}, a#b", ["mum's photos", "dad's (old)", '{guid}', 'a#b']],
  ['\\#recycle, "#snapshot", a\\,b, \\!x', ['\\#recycle', '\\#snapshot', 'a\\,b', '\\!x']],
  ['tmp, {cache,uploads,logs}/*.tmp, x', ['tmp', 'x'], ['{cache,uploads,logs}/*.tmp']],
  ['{a,{b,c},uploads,d}/x', [], ['{a,{b,c},uploads,d}/x']],
  ['{cache,\nuploads,\nlogs}/x\ntmp', ['tmp'], ['{cache,\nuploads,\nlogs}/x']],
  ['tmp, @(a,uploads,b)/x', ['tmp'], ['@(a,uploads,b)/x']],
  ['tmp, {cache,uploads', ['tmp'], ['{cache,uploads']],
  ['"cache, uploads"\n"tmp, uploads\nx', ['x'], ['"cache, uploads"', '"tmp, uploads']],
  ['cache #junk, uploads\ntmp, #more, uploads', ['tmp'], ['cache #junk, uploads', '#more, uploads']],
  ['#recycle, uploads', [], ['#recycle, uploads']],
  ['cache, *.log, !keep.log, *.tmp', ['cache', '*.tmp'], ['!keep.log']],
  ['data/*, cache, tmp, !cache/keep', ['tmp'], ['!cache/keep']],
  ['[cache]', [], ['[cache]']],
  [
    '+ a, --exclude=b, ../c, /, [z-a], [[:digit:]], [äö]x, d\\',
    [],
    ['+ a', '--exclude=b', '../c', '/', '[z-a]', '[[:digit:]]', '[äö]x', 'd\\'],
  ],
])('exclude %j has the patterns %j, and rejects %j', (value, patterns, rejected = []) => {
  const read = readExclude(value);
  expect([read.patterns, read.rejected.map(({ form }) => form)]).toEqual([patterns, rejected]);
});

test.each([
  ['logs/', 'a/logs', false],
  ['logs/', 'a/logs/', true],
  ['logs/', 'a/logs/today', true],
  ['logs', 'a/logs', true],
  ['/logs', 'a/logs', false],
  ['\\#recycle', '#recycle', true],
  ['a\\,b', 'a,b', true],
])('whether %s matches %s is %s', (pattern, path, matches) => {
  expect(expressionOf(pattern).test(path)).toBe(matches);
});

test('the checksum of an exclusion differs by pattern, and is its own checksum', () => {
  const [one, other] = ['files uploads/a.pdf', 'files uploads/b.pdf'].map(unnamedExclusion);
  expect([one, unnamedExclusion(one)]).toEqual([expect.stringMatching(/^files #\w{6}$/), one]);
  expect(other).not.toBe(one);
});

const at = (name: string, mountPath: string, more = {}) => ({ name, mountPath, ...more });

function application(volumeMounts: object[], ofInitContainer: object[] = []): KubeObject {
  const spec = {
    containers: [{ name: 'wiki', volumeMounts }],
    initContainers: [{ name: 'setup', volumeMounts: ofInitContainer }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'wiki' },
    spec: { template: { spec } },
  } as KubeObject;
}

test.each<[Record<string, string>, string, RegExp]>([
  [{ exclude: 'cache, config/cache, ./config/x, /configs' }, '', /^$/],
  [{ exclude: '!keep' }, '', /^doubt error: "!keep" in the parameter exclude is an exception/],
  [{ exclude: 'a, /*' }, '', /^fails .* leaves no file/],
  [{ exclude: '/config/cache/' }, '', /^doubt .*did you mean "\/cache\/"\?.* write "\.\/config\/cache\/"$/],
  [{ exclude: '/config/cache' }, 'wiki', /did you mean "\/cache"/],
  [{ exclude: '/config/cache', path: '.' }, 'wiki', /did you mean "\/wiki\/cache"/],
  [{ exclude: '/config/cache', path: '.' }, 'config', /^$/],
  [{ path: '/config' }, '', /^doubt .*did you mean "\."/],
  [{ path: '/config/uploads' }, 'wiki', /did you mean "wiki\/uploads"/],
  [{ path: '/config/uploads' }, 'config', /^$/],
  [{ path: 'config/uploads' }, '', /^$/],
])('%j with the subPath %j at /config gives %s', (parameters, subPath, expected) => {
  const problems = selectionProblems(parameters, application([at('data', '/config/', { subPath })]));
  const texts = problems.map(
    ({ effect, severity = '', what, fix }) => `${effect} ${severity}: ${what}; ${fix}`,
  );
  expect(texts.join('\n')).toMatch(expected);
});

test.each<[string, Record<string, string>, RegExp]>([
  ['files', { exclude: '*.log, !keep.log' }, /^error: "!keep.log" .* is an exception/],
  ['files', { exclude: '/data/cache/' }, /^warning: .* starts with the container's directory/],
  ['files', { path: '/data/uploads' }, /^warning: the parameter path starts with/],
  ['files', { path: '../uploads' }, /^error: the parameter path is/],
  ['files', { exclude: 'cache/', path: 'uploads' }, /^$/],
  ['archive', { exclude: '!keep.log' }, /^$/],
])('without its class %s in the input, a Plan with %j gives %s', async (name, parameters, expected) => {
  const [plan] = planFor(name, parameters);
  const { json } = await runOnObjects(['validate'], [plan, deployment()], { now: '2027-01-12T12:00:00Z' });
  const found = json.diagnostics.filter(({ code }) => code === 'InvalidField');
  expect(found.map(({ severity, what }) => `${severity}: ${what}`).join('\n')).toMatch(expected);
});

test.each<[string, string[], object[], object[]?]>([
  ['a file two levels deep', ['conf/app.ini'], [at('data', '/data/'), at('settings', '/data/conf/app.ini')]],
  ['a subPath', ['wiki/tmp'], [at('data', '/data', { subPath: 'wiki' }), at('tmp', '/data/tmp')]],
  ['a mount beside the claim', [], [at('data', '/data'), at('tmp', '/database')]],
  ['a mount within another volume', ['a'], [at('data', '/data'), at('a', '/data/a'), at('b', '/data/a/b')]],
  [
    'a directory that is mounted onto itself',
    [],
    [at('data', '/data'), at('data', '/data/a', { subPath: 'a' })],
  ],
  ['a variable', [], [at('data', '/data', { subPathExpr: '$(POD)' }), at('tmp', '/data/tmp')]],
  ['an init container', ['seed'], [at('tmp', '/srv/tmp')], [at('data', '/srv'), at('seed', '/srv/seed')]],
])('%s gives the mount points %j', (_, expected, mounts, ofInitContainer) => {
  expect(mountPoints(application(mounts, ofInitContainer), 'data')).toEqual(expected);
});
