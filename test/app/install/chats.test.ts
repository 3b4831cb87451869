import { expect, test } from 'vitest';
import { unstartedTest } from '#app/health/notify/cluster-test.ts';
import { compareChats } from '#app/install/chats.ts';
import { readManifest } from '#app/install/manifest.ts';
import { testNotices } from '#app/install/test-chats.ts';
import { installation } from '#test/support/installation.ts';
import { REGISTRY } from '#test/support/registry.ts';

const CHAT = { name: 'ops', type: 'slack', urlFile: '/notifications/url' };
const SECOND = { name: 'dev', type: 'discord', urlEnv: 'DEV' };
const PAGERS = ['webhook', 'alertmanager'].map((type) => ({
  name: type,
  type,
  urlFile: '/notifications/url',
}));
const fromSecret = (key: string) => [{ name: 'DEV', valueFrom: { secretKeyRef: { name: 'dev', key } } }];

function manifestOf({ sinks = [CHAT], secretName = 'own', url = 'eA==', env = [] }) {
  const [configMap, cronJob] = installation({ notifications: { sinks } }, { env });
  const pod = cronJob.spec.jobTemplate.spec.template.spec;
  pod.volumes.push({ name: 'urls', secret: { secretName } });
  pod.containers[0].volumeMounts = [{ name: 'urls', mountPath: '/notifications' }];
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'own' }, data: { url } };
  return readManifest(
    REGISTRY,
    [configMap, cronJob, secret].map((one) => JSON.stringify(one)).join('\n---\n'),
  );
}

const BOTH = { sinks: [CHAT, SECOND], env: fromSecret('a') };

test.each([
  ['a first installation with a chat', ['ops'], true, undefined, {}],
  ['a chat beside a webhook', ['ops'], true, { sinks: PAGERS }, { sinks: [...PAGERS, CHAT] }],
  ['a webhook and Alertmanager', [], false, undefined, { sinks: PAGERS }],
  ['the same chat', [], false, {}, {}],
  [
    'other filters and waits',
    [],
    false,
    {},
    { sinks: [{ ...CHAT, namespaces: ['shop'], alertAfter: '1h' }] },
  ],
  ['a removed chat', [], false, BOTH, {}],
  ['a second chat', ['dev'], false, {}, BOTH],
  ['another type', ['ops'], false, {}, { sinks: [{ ...CHAT, type: 'teams' }] }],
  ['another URL of one chat', ['ops'], false, BOTH, { ...BOTH, url: 'eQ==' }],
  ['another Secret', ['ops'], false, { secretName: 'a' }, { secretName: 'b' }],
  ['another file', ['ops'], false, {}, { sinks: [{ ...CHAT, urlFile: '/notifications/b' }] }],
  ["another key for a chat's variable", ['dev'], false, BOTH, { ...BOTH, env: fromSecret('b') }],
  [
    "a value for a chat's variable",
    ['dev'],
    false,
    { ...BOTH, env: [] },
    { ...BOTH, env: [{ name: 'DEV', value: 'x' }] },
  ],
])('%s tests %j, and adding the first chat is %s', async (_, names, addsFirst, before, after) => {
  const changes = compareChats(before && (await manifestOf(before)), await manifestOf(after));
  expect([changes.changed.map(({ name }) => name), changes.addsFirst]).toEqual([names, addsFirst]);
});

test.each([
  [true, 'error'],
  [false, 'warning'],
])(
  'a failed chat in a test with admitted=%s is one %s, with a command for that chat and cluster',
  (admitted, severity) => {
    const sinks = [
      { name: 'ops', type: 'slack', error: null },
      { name: 'dev', type: 'teams', error: 'the cause' },
    ];
    const command = "minutehand notify test --in-cluster --sink dev -n minutehand --context 'a b'";
    expect(testNotices({ admitted, sinks }, { context: 'a b' })).toEqual([
      { severity, message: expect.stringMatching(/dev \(teams\).*: the cause$/) },
      { severity: 'note', message: `to test again, run ${command}` },
    ]);
  },
);

test("a failed test of the chart's own chat says how to replace its URL", () => {
  const sinks = [{ name: 'default', type: 'slack', error: 'the response was 404' }];
  expect(testNotices({ admitted: true, sinks }, {})[1].message).toContain('--slack -');
});

test("a test of the chart's own chat that never started is an error without advice about the URL", () => {
  const result = unstartedTest([{ name: 'default', type: 'slack' }], 'no installation');
  expect(testNotices(result, {})).toEqual([
    { severity: 'error', message: expect.stringContaining('no installation') },
    { severity: 'note', message: expect.stringContaining('to test again') },
  ]);
});
