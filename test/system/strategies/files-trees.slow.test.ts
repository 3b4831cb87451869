import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import { IS_LONG, RANDOM_FACTOR } from '#test/support/test-length.ts';
import { cancelAt, filesSteps, killAt, LIMITED_ROOT } from './files-steps.ts';
import {
  aclFor,
  addMountPoint,
  detailsAt,
  directoriesOf,
  plant,
  setAttribute,
  TREES,
  type Tree,
  treeAt,
} from './files-tree.ts';
import { describeWith, suiteResources } from './pods.ts';

const isExcluded = (path: string) => /(^|\/)(cache|x\.log)(\/|$)/.test(path);
const EXCLUDE = 'cache, *.log';

/** Which name of a file comes first depends on the excluded ones. */
const withoutLinks = (tree: Record<string, string>, keep: (path: string) => boolean) =>
  Object.entries(tree).flatMap(([path, text]) =>
    keep(path) ? [[path, text.replace(/same .*, /s, '')]] : [],
  );

describeWith(['tar', 'zstd'], 'random trees', async () => {
  const { directory } = await suiteResources();
  const steps = await filesSteps(directory);

  async function claimWith(tree: Tree) {
    const claim = await directory();
    onTestFinished(async () => void (await execa('chmod', ['-R', 'u+rwX', claim])));
    plant(claim, tree, await directory());
    return claim;
  }

  async function backedUp(tree: Tree, env = {}) {
    const source = await claimWith(tree);
    const original = treeAt(source);
    const { exitCode, message, dump } = await steps.backUp(source, { env });
    expect(exitCode, message).toBe(0);
    expect(treeAt(source), 'a backup writes nothing into the claim').toEqual(original);
    return { dump, original };
  }

  const IS_ROOT = UNPRIVILEGED.length > 0;
  const MOUNTS = fc.array(fc.tuple(fc.nat(9), fc.constantFrom('mounted', 'mounted.ini', 'conf/app.ini')), {
    maxLength: IS_ROOT ? 3 : 0,
  });

  test.each([['a user', UNPRIVILEGED], ...(IS_ROOT ? [['root', LIMITED_ROOT]] : [])] as [string, string[]][])(
    'as %s, a Backup passes its test, and is restored exactly over any tree, and by tar',
    async (_, user) => {
      const property = fc.asyncProperty(TREES, TREES, MOUNTS, async (tree, other, mounts) => {
        const directories = directoriesOf(tree);
        const points = mounts.map(([index, name]) => directories[index % directories.length] + name);
        // The application has the same mounts on both claims.
        const hasMount = ([name]: Tree[number]) => points.some((one) => one.startsWith(`${name}/`));
        const [source, empty] = [await claimWith(tree), await claimWith([])];
        const claim = await claimWith([...other.filter((one) => !hasMount(one)), ...tree.filter(hasMount)]);
        for (const root of [source, claim]) for (const point of points) addMountPoint(root, point);
        // The restored files must not inherit this.
        setAttribute(claim, 'system.posix_acl_default', aclFor(7));
        const inodes = () => points.map((one) => lstatSync(join(claim, one)).ino);
        const [original, placeholders] = [detailsAt(source), inodes()];
        const options = { user, env: { MOUNT_POINTS: JSON.stringify(points) } };

        const { exitCode, message, dump } = await steps.backUp(source, options);
        expect([exitCode, message.includes('warning')], message).toEqual([0, false]);
        expect(detailsAt(source), 'a backup writes nothing into the claim').toEqual(original);
        expect(await steps.test(dump, { env: { CHECK: 'true' } })).toMatchObject({ exitCode: 0 });
        const restored = await steps.restore(dump, claim, options);
        expect([restored.outcome, restored.message.includes('warning')], restored.message).toEqual([
          'restored',
          false,
        ]);
        expect([detailsAt(claim), inodes()]).toEqual([original, placeholders]);

        // tar cannot give attributes to what is read-only, unless it is root.
        const read = IS_ROOT ? detailsAt : treeAt;
        await execa('tar', ['--zstd', ...(IS_ROOT ? ['--xattrs', '--acls'] : []), '-xpf', dump, '-C', empty]);
        expect(Object.entries(read(empty))).toEqual(
          Object.entries(read(source)).filter(([path]) => !points.includes(path)),
        );
      });
      await fc.assert(property, { numRuns: 2 * RANDOM_FACTOR, endOnFailure: true });
    },
  );

  if (IS_LONG)
    test("what the Backup's or today's exclude matches stays as it is", async () => {
      const property = fc.asyncProperty(TREES, TREES, fc.boolean(), async (tree, other, isOfToday) => {
        const { dump, original } = await backedUp(tree, isOfToday ? {} : { EXCLUDE });
        const claim = await claimWith(other);
        const old = treeAt(claim);
        const holds = (path: string) =>
          Object.keys(old).some((one) => isExcluded(one) && one.startsWith(`${path}/`));
        const isFileInBackup = (path: string) =>
          original[path]?.startsWith('mode 4') === false && !isExcluded(path);
        const { outcome, message } = await steps.restore(dump, claim, { env: isOfToday ? { EXCLUDE } : {} });
        if (Object.keys(old).some((path) => holds(path) && isFileInBackup(path))) {
          expect(message).toContain('now holds excluded files');
          expect(treeAt(claim)).toEqual(old);
          return;
        }
        expect(outcome, message).toBe('restored');
        const expected = [
          ...withoutLinks(old, (path) => isExcluded(path) || holds(path)),
          ...withoutLinks(original, (path) => !isExcluded(path)),
        ];
        expect(new Map(withoutLinks(treeAt(claim), () => true) as [string, string][])).toEqual(
          new Map(expected as [string, string][]),
        );
      });
      await fc.assert(property, { numRuns: 3 * RANDOM_FACTOR, endOnFailure: true });
    });

  const file = (seed: number) => ({ kind: 'file', mode: 0o444, size: 9, seed }) as const;
  const folder = (mode: number, ...entries: Tree) => ({ kind: 'directory', mode, entries }) as const;
  const treeOf = (seed: number, name: string): Tree => [
    ['a', folder(0o555, ['file', file(seed), seed]), seed],
    ['b', folder(0o500, ['cache', file(0), 1], [name, file(seed), seed]), seed],
  ];

  test.each([
    ['kill', killAt],
    ['cancellation', cancelAt],
  ])('a %s before each change of a file leaves the old files or the new ones', async (name, disturb) => {
    const { dump, original } = await backedUp(treeOf(1, 'new'), { EXCLUDE });
    const { calls } = await steps.restore(dump, await claimWith(treeOf(2, 'old')), {
      disturbance: disturb(1000),
    });
    const outcomes = new Set<string>();
    for (let at = IS_LONG ? 1 : 2; at <= calls; at += IS_LONG ? 1 : 9) {
      const claim = await claimWith(treeOf(2, 'old'));
      const old = treeAt(claim);
      const { outcome, message } = await steps.restore(dump, claim, { disturbance: disturb(at) });
      outcomes.add(outcome);
      if (name === 'cancellation') {
        expect(['unchanged', 'restored'], message).toContain(outcome);
        expect(treeAt(claim), `at ${at}`).toEqual(outcome === 'restored' ? original : old);
        continue;
      }
      // This attempt is killed too, while it puts the old files back. The last one fails for lack of room.
      if (IS_LONG && outcome === 'partly-changed')
        await steps.restore(dump, claim, {
          env: { PLAN_CAPACITY: '1k' },
          disturbance: { ...killAt(1 + (at % 5)), calls: 'renameSync' },
        });
      await steps.restore(dump, claim, { env: { PLAN_CAPACITY: '1k' } });
      expect([old, original], `at ${at}`).toContainEqual(treeAt(claim));
    }
    expect([...outcomes]).toEqual(
      expect.arrayContaining(['unchanged', name === 'kill' ? 'partly-changed' : 'restored']),
    );
  });
});
