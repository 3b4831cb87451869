import { expect, test } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { claim, type Files, flux, manifest, release, review } from './support.ts';

const CLAIM = { type: 'persistentVolumeClaim', size: '5Gi' };

function withChart(values: object, name = 'app'): Files {
  const chart = { spec: { chart: 'wiki', sourceRef: { kind: 'HelmRepository', name: 'charts' } } };
  const source = manifest('source.toolkit.fluxcd.io/v1', 'HelmRepository', 'charts', {
    spec: { url: 'https://charts.invalid' },
  });
  return {
    'cluster/ks.yaml': flux('index'),
    'index/app.yaml': flux(name, { path: 'app' }),
    'app/wiki.yaml': source + release('wiki', { chart, values }),
  };
}

const STORED = { persistence: { data: CLAIM } };

test.each([
  ['loses its storage block', {}],
  ['gets an emptyDir', { persistence: { data: { type: 'emptyDir' } } }],
])('an unrendered chart that %s gets a comment, and passes', async (_, values) => {
  const { code, comment } = await review(withChart(STORED), withChart(values));
  const text = await comment();
  expect(code).toBe(0);
  expect(text).toMatch(/^## .*1 change that may delete storage/m);
  expect(text).toContain('storage removed or replaced: persistence.data');
});

test('an unrendered chart that gets an emptyDir beside its claim gets no comment', async () => {
  const values = { persistence: { data: CLAIM, tmp: { type: 'emptyDir' } } };
  expect(await review(withChart(STORED), withChart(values))).toMatchObject({ code: 0, relevant: false });
});

test.each([
  ['recommended', '## Check failed: 1 volume or database may lose its data\n'],
  ['stops', '## 1 volume or database may lose its data'],
])(
  'with --fail-on %s, the heading says "may" about the storage of an unrendered chart',
  async (guard, heading) => {
    const text = await (await review(withChart(STORED), withChart(STORED, 'shop'), guard)).comment();
    expect(text).toContain(heading);
    expect(text).toMatch(/\*\*Possible data loss\*\*.* may be deleted/);
  },
);

test('the heading counts certain and possible losses separately', async () => {
  const side = (name: string): Files => ({ ...withChart(STORED, name), 'app/data.yaml': claim('data') });
  const { comment } = await review(side('app'), side('shop'));
  expect(await comment()).toContain(
    '1 volume or database loses its data; 1 volume or database may lose its data',
  );
});

/** Each application has a CronJob whose name comes from its own Secret. */
function applications(schedules: Readonly<Record<string, string>>): Files {
  const files = Object.entries(schedules).flatMap(([name, schedule]) => {
    const postBuild = { substituteFrom: [{ kind: 'Secret', name }] };
    return [
      [`index/${name}.yaml`, flux(name, { postBuild })],
      // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of Flux
      [`${name}/dump.yaml`, cronJob('${APP}-dump', schedule)],
    ];
  });
  return { 'cluster/ks.yaml': flux('index'), ...Object.fromEntries(files) };
}

const [ONE, TWO, THREE] = ['0 1 * * *', '0 2 * * *', '0 3 * * *'];

test.each<[string, Record<string, string>, changes: string[]]>([
  ['one is added', { blog: THREE, ledger: ONE, wiki: TWO }, ['added blog']],
  ['a copy of one is added', { blog: TWO, ledger: ONE, wiki: TWO }, ['added blog']],
  ['one is removed', { wiki: TWO }, ['removed ledger']],
  [
    'one is added and another edited',
    { blog: THREE, ledger: ONE, wiki: THREE },
    ['added blog', 'changed wiki'],
  ],
  [
    'a new one takes the old time of an edited one',
    { blog: TWO, ledger: ONE, wiki: THREE },
    ['added blog', 'changed wiki'],
  ],
])('of CronJobs with the same unknown name, %s, and no other is listed', async (_, head, changes) => {
  const { unresolved } = await review(applications({ ledger: ONE, wiki: TWO }), applications(head));
  const listed = unresolved.map(({ change, file }) => `${change} ${file.split('/').at(-2)}`);
  expect(listed.sort()).toEqual(changes);
});
