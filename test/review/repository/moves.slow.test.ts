// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux variables
import { expect, it } from 'vitest';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { CHART, claim, type Files, flux, manifest, review } from './support.ts';

const JOB = cronJob('export', '0 1 * * *');
const INVALID = cronJob('report', '0 44 * * *');

function kustomization(...resources: string[]): string {
  return JSON.stringify({ resources });
}

function built(directory: string, files: Files): Files {
  return inDirectory(directory, { ...files, 'kustomization.yaml': kustomization(...Object.keys(files)) });
}

const DEPLOYED = { 'cluster/all.yaml': flux('app'), ...built('app', { 'export.yaml': JOB }) };
const DRAFT = { 'app/report.yaml': INVALID };
const MALFORMED = `${INVALID}  suspend: [\n`;
const INVALID_CHART = { ...CHART, 'chart/values.yaml': 'minute: 0\nhour: 44\nunused: "0 1 * * *"\n' };

it.each<[string, readonly string[], Files, Files]>([
  ['moves', [], DRAFT, { 'app/reports/report.yaml': INVALID }],
  ['is renamed', [], DRAFT, { 'app/weekly.yaml': INVALID }],
  ['moves with an edit', [], DRAFT, { 'drafts/report.yaml': `${INVALID}  suspend: true\n` }],
  ['moves with a syntax error', [], { 'app/report.yaml': MALFORMED }, { 'drafts/report.yaml': MALFORMED }],
  [
    'moves with its kustomization',
    [],
    built('a', { 'job.yaml': INVALID }),
    built('b', { 'job.yaml': INVALID }),
  ],
  ['moves with its chart', [], inDirectory('a', INVALID_CHART), inDirectory('b', INVALID_CHART)],
  ['moves with a new error', ['invalid'], DRAFT, { 'drafts/report.yaml': cronJob('report', '61 1 * * *') }],
  ['is copied', ['invalid'], DRAFT, { ...DRAFT, 'drafts/report.yaml': INVALID }],
  [
    'moves and is deployed',
    ['invalid'],
    DRAFT,
    built('app', { 'export.yaml': JOB, 'new/report.yaml': INVALID }),
  ],
])('an invalid draft that %s trips %j', async (_, expected, base, head) => {
  const { guards } = await review({ ...DEPLOYED, ...base }, { ...DEPLOYED, ...head });
  expect(guards).toEqual(expected);
});

it('a removed draft gets no advice on how to deploy it', async () => {
  const { unresolved } = await review({ ...DEPLOYED, ...DRAFT }, DEPLOYED);
  expect(unresolved).toMatchObject([{ change: 'removed', message: expect.stringMatching(/deploys it$/) }]);
});

const SHOP = { 'export.yaml': JOB, 'claim.yaml': claim('data'), 'report.yaml': INVALID };
const MAIL = { 'mail/digest.yaml': cronJob('digest', '0 2 * * *') };
const PLAIN = { ...MAIL, ...inDirectory('shop', SHOP) };
const STAGING = { 'shop/staging/kustomization.yaml': kustomization('../base') };

function withOverlay(files: Files): Files {
  return { ...built('shop/base', files), 'shop/prod/kustomization.yaml': kustomization('../base') };
}

it.each<[string, readonly string[], Files, Files]>([
  ['into an overlay', [], PLAIN, { ...MAIL, ...withOverlay(SHOP) }],
  ['into two overlays', [], inDirectory('shop', SHOP), { ...withOverlay(SHOP), ...STAGING }],
  ['without the job', ['stops'], PLAIN, { ...MAIL, ...withOverlay({ 'claim.yaml': claim('data') }) }],
  ['without the claim', ['deletes-data'], PLAIN, { ...MAIL, ...withOverlay({ 'export.yaml': JOB }) }],
  [
    'into an overlay beside theirs',
    ['stops'],
    built('a', { ...MAIL, 'export.yaml': JOB }),
    { ...built('a', MAIL), ...built('b', { 'export.yaml': JOB }) },
  ],
  [
    'into an overlay that existed',
    ['stops'],
    { ...MAIL, 'mail/export.yaml': JOB, ...withOverlay({ 'claim.yaml': claim('data') }) },
    { ...MAIL, ...withOverlay({ 'claim.yaml': claim('data'), 'export.yaml': JOB }) },
  ],
])('moving manifests %s trips %j', async (_, expected, base, head) => {
  expect((await review(base, head)).guards).toEqual(expected);
});

function withClaim(name: string, secret: string): Files {
  const postBuild = { substitute: { APP: 'wiki' }, substituteFrom: [{ kind: 'Secret', name: 'settings' }] };
  return { 'cluster/all.yaml': flux('app', { postBuild }) + secret, 'app/claim.yaml': claim(name) };
}

it.each([
  ['${VOLSYNC_CLAIM:-${APP}}', 'is not in Git', [], ''],
  ['${VOLSYNC_CLAIM:-${APP}-data}', 'is not in Git', ['deletes-data'], ''],
  [
    '${VOLSYNC_CLAIM:-${APP}}',
    'sets the variable',
    ['deletes-data'],
    manifest('v1', 'Secret', 'settings', { stringData: { VOLSYNC_CLAIM: 'other' } }),
  ],
])('renaming the claim wiki to %s, with a Secret that %s, trips %j', async (name, _, expected, secret) => {
  expect((await review(withClaim('wiki', secret), withClaim(name, secret))).guards).toEqual(expected);
});
