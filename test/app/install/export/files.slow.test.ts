import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { VERSION } from '#app/session/version.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { HELM, helmChart } from '#test/support/helm.ts';
import { otherVersion } from '#test/support/other-version.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { exported, runExport, type Tree, WITH_BACKUPS } from './workspace.ts';

const VALUES = 'minutehand/values.yaml';
const MAIN = 'minutehand/minutehand.yaml';
const HELM_3 = otherVersion('helm-3', 'helm');
const BACKUPS = 'backups: { bucket: backups }\nworkloadNamespaces: [shop]\n';

const objectsOf = (text: string) => parseAllDocuments(text).flatMap((one) => one.toJS() ?? []);
const objectsIn = (tree: Tree, file: string) => objectsOf(tree[`minutehand/${file}.yaml`]);
const kindsIn = (tree: Tree, file: string) => [...new Set(objectsIn(tree, file).map(({ kind }) => kind))];

let first: Promise<Tree> | undefined;
function firstExport(): Promise<Tree> {
  first ??= exported({}, WITH_BACKUPS);
  return first;
}

async function withValues(text: string): Promise<Tree> {
  return { ...(await firstExport()), [VALUES]: text };
}

async function copyOfBuild(): Promise<string> {
  const directory = await temporaryFolder();
  cpSync(dirname(sharedBundle()), directory, { recursive: true });
  return directory;
}

describe.skipIf(!HELM)('install --export (needs helm)', () => {
  test('a first export stores its flags as values, and has no Secret and no hook', async () => {
    const tree = await firstExport();
    expect(parse(tree[VALUES])).toEqual({
      backups: { bucket: 'backups/production' },
      config: { etcdDefragPolicy: 'observe', snapshotSchedule: 'observe' },
      handover: ['cronJob'],
      health: { enabled: true },
      workloadNamespaces: ['shop'],
    });
    expect(kindsIn(tree, 'kept')).toEqual(['Namespace', 'CustomResourceDefinition']);
    expect(kindsIn(tree, 'strategies')).toEqual(['JobBackupStrategy']);
    expect(kindsIn(tree, 'minutehand')).toEqual(expect.arrayContaining(['CronJob', 'BackupClass', 'Role']));
    expect(tree[MAIN]).not.toMatch(/^kind: (Secret|Pod)$/m);
    expect(tree[MAIN]).toContain('missing or changed; apply the whole export again');
    expect(objectsIn(tree, 'program')[0].metadata.annotations).toEqual({
      'argocd.argoproj.io/sync-options': 'ServerSideApply=true,PruneLast=true',
      'argocd.argoproj.io/sync-wave': '-1',
    });
  });

  test('a class files of the user gets a warning that says how to switch', async () => {
    const classes = '{ files: { type: command, image: debian, parameters: { dump: tar -cz . } } }';
    const { stderr } = await runExport(await withValues(BACKUPS.replace(' }', `, classes: ${classes} }`)));
    expect(stderr).toMatch(/your class files hides the built-in one.*remove backups.classes.files/);
  });

  test("kept.yaml has the chart's CRDs, protected from pruning, and Flux updates only our own", async () => {
    const [namespace, ...crds] = objectsIn(await firstExport(), 'kept');
    for (const { metadata } of [namespace, ...crds])
      expect(metadata.annotations).toMatchObject({
        'kustomize.toolkit.fluxcd.io/prune': 'disabled',
        'argocd.argoproj.io/sync-options': 'Delete=false,Prune=false',
      });
    for (const { metadata } of crds)
      expect(metadata.annotations['argocd.argoproj.io/compare-options']).toBe('IgnoreExtraneous');
    const updated = crds.filter(
      ({ metadata }) => metadata.annotations['kustomize.toolkit.fluxcd.io/ssa'] !== 'IfNotPresent',
    );
    expect(updated.map(({ spec }) => spec.names.kind)).toEqual(['JobBackupStrategy']);
    const rendered = objectsOf(await helmChart(['template', 'minutehand', '--include-crds'], BACKUPS));
    const specsOf = (objects: typeof crds) =>
      new Set(objects.filter(({ spec }) => spec?.names).map(({ spec }) => spec));
    expect(specsOf(crds)).toEqual(specsOf(rendered));
  });

  test('Argo CD applies the program first, then the roles, the CronJobs with their settings, and the strategies', async () => {
    const alerts = 'notifications: { type: slack, existingSecret: chat, summary: "0 8 * * 1" }';
    const tree = await exported({ [VALUES]: BACKUPS + alerts });
    const objects = ['kept', 'program', 'minutehand', 'strategies'].flatMap((file) => objectsIn(tree, file));
    const waves = Object.groupBy(
      objects,
      (one) => one.metadata.annotations?.['argocd.argoproj.io/sync-wave'] ?? 0,
    );
    const kindsOf = (wave: number) => new Set(waves[wave].map(({ kind }) => kind));
    expect(waves[-1]).toEqual(objectsIn(tree, 'program'));
    expect(kindsOf(1)).toEqual(new Set(['BackupClass', 'ConfigMap', 'CronJob']));
    expect(waves[2]).toEqual(objectsIn(tree, 'strategies'));
    expect([...kindsOf(0).intersection(kindsOf(1))]).toEqual(['ConfigMap']);
    expect(waves[1].find(({ kind }) => kind === 'ConfigMap').metadata.name).toBe('minutehand');
  });

  test('a second export changes nothing', async () => {
    const tree = await firstExport();
    const again = await runExport(tree, '-o json');
    expect(JSON.parse(again.stdout)).toMatchObject({ earlierVersion: VERSION, changedFiles: [] });
    expect(again.tree).toEqual(tree);
  });

  test.skipIf(!HELM_3)('Helm 3 writes the same bytes as Helm 4', async () => {
    expect(await exported({}, WITH_BACKUPS, { helm: HELM_3 })).toEqual(await firstExport());
  });

  test('a build from a copy of the sources in another directory writes the same bytes', async () => {
    const cwd = await temporaryFolder();
    await execa('cp', [
      '-r',
      'src',
      'tools',
      'charts',
      'package.json',
      'package-lock.json',
      'tsconfig.json',
      cwd,
    ]);
    await execa('ln', ['-s', join(process.cwd(), 'node_modules'), cwd]);
    await execa(process.execPath, ['tools/build/bundle.ts', '--outfile=dist/minutehand.mjs'], { cwd });
    const bundle = join(cwd, 'dist/minutehand.mjs');
    expect(await exported({}, WITH_BACKUPS, { bundle })).toEqual(await firstExport());
  });

  test("the program has the bytes of the build's archive, however this Node would compress it", async () => {
    const directory = await copyOfBuild();
    const archive = join(directory, 'program.zst');
    const packed = zstdCompressSync(zstdDecompressSync(readFileSync(archive)));
    writeFileSync(archive, packed);
    const tree = await exported({}, '', { bundle: join(directory, 'minutehand.mjs') });
    const parts = objectsIn(tree, 'program').flatMap(({ binaryData }) => Object.values<string>(binaryData));
    expect(parts.join('') === packed.toString('base64')).toBe(true);
  });

  test('a build of the same code by another version of zstd leaves an export as it is', async () => {
    const directory = await copyOfBuild();
    const archive = join(directory, 'program.zst');
    writeFileSync(archive, zstdCompressSync(zstdDecompressSync(readFileSync(archive))));
    const before = await firstExport();
    const { tree } = await runExport(before, '', { bundle: join(directory, 'minutehand.mjs') });
    expect(Object.keys(tree).filter((file) => tree[file] !== before[file])).toEqual([]);
  });

  test('another build of the same version is marked in the summary', async () => {
    const directory = await copyOfBuild();
    appendFileSync(join(directory, 'program.cjs'), '// patched\n');
    const before = await firstExport();
    const { stdout, tree } = await runExport(before, '', { bundle: join(directory, 'minutehand.mjs') });
    const [was, is] = [before, tree].map((one) => /minutehand-program-(\w+)-0/.exec(one[MAIN])[1]);
    expect(stdout).toMatch(new RegExp(`Program +build ${is} in ConfigMaps.*\\(was: build ${was} in`));
  });

  test("a changed value appears in the summary, and the user's files keep their bytes", async () => {
    const own = {
      [VALUES]: `# ours\n${BACKUPS}`,
      'minutehand/kustomization.yaml': '# ours',
      'minutehand/chat.yaml': '# ours',
    };
    const { stdout, tree } = await runExport({ ...(await firstExport()), ...own });
    expect(stdout).toMatch(/Backups +backups \(was: backups\/production\)/);
    expect(stdout).not.toMatch(/Program.*(was|build)/);
    expect(tree).toMatchObject(own);
    expect(tree[MAIN]).not.toContain('backups/production');
  });

  test('an emptied and a deleted file are written again', async () => {
    const tree = await firstExport();
    const { 'minutehand/kept.yaml': _, ...rest } = tree;
    expect(await exported({ ...rest, 'minutehand/program.yaml': '' })).toEqual(tree);
  });

  test('--dry-run names the files, and writes none', async () => {
    const { stdout, tree } = await runExport({}, '--dry-run');
    expect([stdout, tree]).toEqual([expect.stringContaining('would write kept.yaml'), {}]);
  });

  test.each([
    ['notifications: { url: "https://hooks.example/SECRET" }', 'notifications.existingSecret'],
    ['heartbeat: { url: "https://ping.example/SECRET" }', 'heartbeat.existingSecret'],
    ['shards: [1', 'minutehand/values.yaml'],
    ['shard: 2', 'minutehand/values.yaml:1: the chart has no value shard; did you mean "shards"?'],
    ['notifications: { urll: "https://hooks.example/SECRET" }', 'did you mean "url"?'],
    ['extraArgs: [--no-such-flag]', 'no tick could run'],
    [`backups: { claim: "\${CLAIM}" }\nworkloadNamespaces: [shop]`, 'claim'],
    [`backups: { bucket: "backups/\${CLUSTER}" }\nworkloadNamespaces: [shop]`, 'Flux does not substitute'],
  ])('the values %j exit with 64, change nothing, and name %s', async (values, advice) => {
    const before = await withValues(values);
    const { code, stderr, tree } = await runExport(before);
    expect([code, stderr]).toEqual([64, expect.stringContaining(advice)]);
    expect(stderr).not.toContain('SECRET');
    expect(tree).toEqual(before);
  });

  test.each([
    ['0.100.0', 1, `has Minutehand 0.100.0, but this command is ${VERSION}`],
    ['0.9.0', 0, `Upgrade Minutehand 0.9.0 to ${VERSION}`],
  ])('an export of %s exits with %i, and says: %s', async (version, expected, text) => {
    const current = await firstExport();
    const before = { ...current, [MAIN]: current[MAIN].replaceAll(VERSION, version) };
    const { code, stdout, stderr, tree } = await runExport(before);
    expect([code, stdout + stderr]).toEqual([expected, expect.stringContaining(text)]);
    expect(tree).toEqual(expected === 0 ? current : before);
  });

  test('removing the handover warns that its CronJobs stop', async () => {
    const { stderr } = await runExport(await withValues(BACKUPS));
    expect(stderr.split('warning:')).toEqual([
      '',
      expect.stringContaining('each handed-over CronJob stops running'),
    ]);
  });

  test('removing the last namespace changes no file', async () => {
    const before = await withValues('handover: [cronJob]\nworkloadNamespaces: []');
    const { code, stderr, tree } = await runExport(before);
    expect([code, stderr]).toEqual([64, expect.stringContaining('managed Jobs; list their namespaces')]);
    expect(tree).toEqual(before);
  });

  test('turning backups off warns of the strategies, and names the CRDs that leave kept.yaml', async () => {
    const { stderr } = await runExport(await withValues('handover: [cronJob]\nworkloadNamespaces: [shop]'));
    expect(stderr.split('warning:')).toEqual([
      '',
      expect.stringContaining('removes the strategies'),
      expect.stringContaining('no longer has the CRDs of BackupJob, Backup, Plan and RestoreJob;'),
    ]);
  });

  test('repeating the first command with its flags changes nothing', async () => {
    const tree = await firstExport();
    expect(await runExport(tree, WITH_BACKUPS)).toMatchObject({
      code: 0,
      tree,
      stdout: expect.stringContaining('is up to date'),
    });
  });

  test('an own image leaves program.yaml without objects, and is named in a warning', async () => {
    const { stderr, tree } = await runExport(await withValues('image: { repository: registry.example/own }'));
    expect(objectsIn(tree, 'program')).toEqual([]);
    expect(stderr).toContain(`the ticks need the image registry.example/own:${VERSION}`);
  });

  test.each(['false', 'no'])("crds.backupClass: %s leaves out all of Cozystack's CRDs", async (word) => {
    const tree = await exported({ [VALUES]: `${BACKUPS}crds: { backupClass: ${word} }` });
    const names = objectsIn(tree, 'kept').map(({ metadata }) => metadata.name);
    expect(names).toEqual(['minutehand', 'jobbackupstrategies.jobdriver.backups.cozystack.io']);
  });

  test("OpenShift's API in export.apiVersions leaves the tick's user to the platform", async () => {
    const tree = await exported({ [VALUES]: 'export: { apiVersions: [security.openshift.io/v1] }' });
    const userOf = (one: Tree) =>
      objectsIn(one, 'minutehand').find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec
        .securityContext.runAsUser;
    expect([userOf(await firstExport()), userOf(tree)]).toEqual([expect.any(Number), undefined]);
  });
});
