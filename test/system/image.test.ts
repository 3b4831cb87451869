import { existsSync, readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { validate } from 'dockerfile-utils';
import { describe, expect, test } from 'vitest';
import { all, copies, single, stagesOf } from '#test/support/dockerfile.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { readDocuments } from '#test/system/examples/cluster-files.ts';

const { scripts, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
const stages = stagesOf(readFileSync('Dockerfile', 'utf8'));
const [build, pipeline, cache, final] = stages;

/** The bundle's entry point, relative to the repository root. Its other files are in the same directory. */
const BUNDLE = /--outfile=(\S+)/.exec(scripts.build)?.[1] ?? '';
const NODE_MAJOR = devDependencies.node.split('.')[0];

describe('the Dockerfile', () => {
  test('has a pipeline target with the programs that --repo runs', () => {
    expect(pipeline?.from).toBe(`node:${NODE_MAJOR}-alpine AS pipeline`);
    expect(all(pipeline, 'RUN')[0]?.split(' ')).toEqual(expect.arrayContaining(['git', 'helm', 'kustomize']));
  });

  test("builds on the builder's platform with the project's Node version", () => {
    expect(build?.from).toBe(`--platform=$BUILDPLATFORM node:${NODE_MAJOR}-trixie-slim AS build`);
    expect(all(build, 'RUN')).toEqual(['npm ci --ignore-scripts --no-audit --no-fund', 'npm run build']);
  });

  test('uses the same distroless image for the compile cache and the final stage', () => {
    const image = `gcr.io/distroless/nodejs${NODE_MAJOR}-debian13`;
    expect(cache?.from).toBe(`${image}:nonroot AS cache`);
    expect(final?.from).toBe(`${image}:nonroot`);
    expect(all(final, 'RUN')).toEqual([]);
  });

  test('copies exactly the paths that .dockerignore allows, and all of them exist', () => {
    const ignored = readFileSync('.dockerignore', 'utf8').trim().split('\n');
    expect(ignored[0]).toBe('*');
    const allowed = ignored.slice(1).map((line) => line.replace(/^!/, ''));
    const sources = stages
      .flatMap(copies)
      .flatMap(({ from, sources: paths }) => (from === undefined ? paths : []));
    expect(sources).toEqual(expect.arrayContaining(['package.json', 'src', 'examples/etcd-defrag']));
    for (const source of sources) {
      expect([source, existsSync(source)]).toEqual([source, true]);
      expect([source, allowed.includes(source)]).toEqual([source, true]);
    }
    for (const path of allowed) expect([path, sources.includes(path)]).toEqual([path, true]);
  });

  test('copies the bundle through each stage and uses it as the entry point', () => {
    const folder = single(cache, 'WORKDIR');
    expect(copies(cache)[0]).toEqual({
      from: 'build',
      sources: [posix.join(single(build, 'WORKDIR'), posix.dirname(BUNDLE))],
      target: './',
    });
    expect(copies(final)[0]).toEqual({ from: 'cache', sources: [folder], target: './' });
    expect(single(final, 'WORKDIR')).toBe(folder);
    const program = posix.join(folder, posix.basename(BUNDLE));
    expect(JSON.parse(single(final, 'ENTRYPOINT'))).toEqual(['/nodejs/bin/node', program]);
    for (const words of all(cache, 'RUN'))
      expect(JSON.parse(words).slice(0, 2)).toEqual(['/nodejs/bin/node', program]);
  });

  test('uses the same compile cache path and user in the cache stage and the final stage', () => {
    expect(single(final, 'ENV')).toBe(single(cache, 'ENV'));
    const [name, folder = ''] = single(final, 'ENV').split('=');
    expect(name).toBe('NODE_COMPILE_CACHE');
    const user = single(final, 'USER');
    expect(single(cache, 'USER')).toBe(user);
    expect(copies(final).slice(1)).toEqual([
      { from: 'cache', owner: user, sources: [folder], target: folder },
    ]);
  });

  test('fills the compile cache with plan and reconcile commands that succeed', async () => {
    const from = new Map(
      copies(cache).flatMap(({ sources, target }) =>
        sources.map((source) => {
          const into = target.endsWith('/') ? posix.join(target, posix.basename(source)) : target;
          return [into, source] as const;
        }),
      ),
    );
    const home = posix.dirname(single(cache, 'ENV').split('=')[1] ?? '');
    const scratch = await temporaryFolder();
    const verbs: (string | undefined)[] = [];
    for (const words of all(cache, 'RUN')) {
      const argv: readonly string[] = JSON.parse(words).slice(2);
      const here = argv.map((word) => from.get(word) ?? word.replace(`${home}/`, `${scratch}/`));
      expect(here.filter((word) => word.startsWith('/') && !word.startsWith(scratch))).toEqual([]);
      expect(here.filter((word) => word.startsWith('examples/') && statSync(word))).toHaveLength(2);
      expect((await runMinutehand(here)).code).toBe(0);
      verbs.push(here[0]);
    }
    expect(verbs).toEqual(['plan', ...JSON.parse(single(final, 'CMD'))]);
  });

  test('runs as the same numeric non-root user as the example CronJob', () => {
    const [cronJob] = readDocuments('examples/cluster/base/cron-job.yaml');
    const user = /^(\d+):(\d+)$/.exec(single(final, 'USER'));
    expect(Number(user?.[1])).toBeGreaterThan(0);
    expect(JSON.stringify(cronJob)).toContain(`"runAsUser":${user?.[1]},"runAsGroup":${user?.[2]},`);
  });

  test('passes the linter', () => {
    expect(validate(readFileSync('Dockerfile', 'utf8'))).toEqual([]);
    expect(validate('FROM node:24\nCOPY only-one\n')).not.toEqual([]);
  });

  test('sets the OCI labels for title, description, version, licence and base image', () => {
    const { version, license } = JSON.parse(readFileSync('package.json', 'utf8'));
    const labels = new Map(
      all(final, 'LABEL').map((words) => {
        const [, key = '', value = ''] = /^org\.opencontainers\.image\.([a-z.]+)="(.*)"$/.exec(words) ?? [];
        return [key, value] as const;
      }),
    );
    expect(Object.fromEntries(labels)).toEqual({
      title: 'Minutehand',
      description: expect.stringMatching(/\w/),
      version,
      licenses: license,
      'base.name': final?.from,
    });
  });

  test('runs reconcile by default', () => {
    expect(JSON.parse(single(final, 'CMD'))).toEqual(['reconcile']);
  });
});
