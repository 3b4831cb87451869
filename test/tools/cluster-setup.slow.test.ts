import { spawnSync } from 'node:child_process';
import { chmod, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { BINARIES, REQUIRED } from '#test/cluster/support/assets.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const PROGRAM = fileURLToPath(new URL('../../tools/cluster/setup.ts', import.meta.url));

/** Runs the set-up script with only this environment. */
function setUp(environment: Readonly<Record<string, string>>) {
  const options = { env: environment, encoding: 'utf8' } as const;
  const { status, signal, stdout, stderr } = spawnSync(process.execPath, [PROGRAM], options);
  return { end: status ?? signal, lines: stdout.split('\n').slice(0, -1), stderr };
}

async function executables(names: readonly string[], text = ''): Promise<string> {
  const directory = await temporaryFolder(Object.fromEntries(names.map((name) => [name, text])));
  for (const name of names) await chmod(join(directory, name), 0o755);
  return directory;
}

/**
 * A directory for the PATH with a fake `go` of this version. `build` is the shell code that writes `$output`.
 */
function fakeGo(version: string, build = 'exit 1'): Promise<string> {
  return executables(
    ['go'],
    `#!/bin/sh
if [ "$1" = env ]; then echo ${version}; exit; fi
while [ "$1" != -o ]; do shift; done
output=$2
${build}
`,
  );
}

describe('cluster:setup with KUBEBUILDER_ASSETS', () => {
  test('lists the binaries that it finds and the optional ones that are missing', async () => {
    const directory = await executables(REQUIRED);
    const { end, lines } = setUp({ KUBEBUILDER_ASSETS: directory });
    expect(end).toBe(0);
    expect(lines.slice(0, 5).map((line) => line.split(/\s+/))).toEqual([
      ...REQUIRED.map((name) => [name, join(directory, name)]),
      ['kube-controller-manager', 'MISSING'],
      ['kube-state-metrics', 'MISSING'],
    ]);
    expect(lines[5]).toContain('without kube-controller-manager');
    expect(lines[6]).toContain('without kube-state-metrics');
  });

  test('fails if a required binary is missing', async () => {
    const directory = await executables(['etcd', 'kubectl']);
    const { end, stderr } = setUp({ KUBEBUILDER_ASSETS: directory });
    expect(end).toBe(1);
    expect(stderr).toBe(
      `There is no kube-apiserver in KUBEBUILDER_ASSETS, ${directory}. Add what is missing, or unset KUBEBUILDER_ASSETS to build it.\n`,
    );
  });
});

describe('cluster:setup with a cache', () => {
  test('builds the missing binaries once, and reuses them on the next run', async () => {
    const cache = await temporaryFolder();
    const go = await fakeGo(
      'go1.99.1',
      `echo "$0 $*" >>${cache}/calls; echo built >$output; /bin/chmod 755 $output`,
    );
    const directory = join(cache, 'cluster', 'bin');
    const first = setUp({ MINUTEHAND_CACHE: cache, PATH: go });
    expect(first).toMatchObject({ end: 0 });
    expect(first.lines.map((line) => line.replace(/\(built in \d+ s\)/, '(built)').split(/\s+/))).toEqual(
      BINARIES.map((name) => [name, join(directory, name), '(built)']),
    );
    expect((await readdir(directory)).sort()).toEqual([...BINARIES].sort());

    const second = setUp({ MINUTEHAND_CACHE: cache, PATH: '/nonexistent' });
    expect(second).toMatchObject({ end: 0, stderr: '' });
    expect(second.lines.map((line) => line.split(/\s+/))).toEqual(
      BINARIES.map((name) => [name, join(directory, name)]),
    );
    expect((await readFile(join(cache, 'calls'), 'utf8')).trim().split('\n')).toHaveLength(BINARIES.length);
  });

  test('takes Kubernetes from conda-forge when micromamba is installed, and compiles only the rest', async () => {
    const cache = await temporaryFolder();
    const go = await fakeGo('go1.99.1', 'echo compiled >$output; /bin/chmod 755 $output');
    const micromamba = await executables(
      ['micromamba'],
      `#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
/bin/mkdir -p $2/bin
for name in ${BINARIES.join(' ')}; do echo prebuilt >$2/bin/$name; /bin/chmod 755 $2/bin/$name; done`,
    );
    expect(setUp({ MINUTEHAND_CACHE: cache, PATH: `${go}:${micromamba}` }).end).toBe(0);
    const origin = (name: string) => readFile(join(cache, 'cluster/bin', name), 'utf8');
    expect([await origin('kube-apiserver'), await origin('etcd')]).toEqual(['prebuilt\n', 'compiled\n']);

    const selected = { MINUTEHAND_CACHE: cache, MINUTEHAND_TEST_KUBERNETES: '1.30.3' };
    const { end, stderr } = setUp({ ...selected, PATH: go });
    expect([end, stderr]).toEqual([1, expect.stringMatching(/^Kubernetes 1\.30\.3 could not be installed/)]);
    const { lines } = setUp({ ...selected, PATH: micromamba });
    expect(lines.slice(0, 2).map((line) => line.split(/\s+/)[1])).toEqual([
      join(cache, 'cluster/bin/etcd'),
      join(cache, 'cluster/conda-1.30.3/bin/kube-apiserver'),
    ]);
  });

  test('uses XDG_CACHE_HOME, or else ~/.cache', async () => {
    const home = await temporaryFolder();
    const go = await fakeGo('go1.99.1');
    expect(setUp({ HOME: home, PATH: go }).end).toBe(1);
    expect(await readdir(join(home, '.cache', 'minutehand', 'cluster'))).toEqual(['bin']);
    expect(setUp({ HOME: home, XDG_CACHE_HOME: join(home, 'x'), PATH: go }).end).toBe(1);
    expect(await readdir(join(home, 'x', 'minutehand', 'cluster'))).toEqual(['bin']);
  });

  test('says how to install Go if it is missing', async () => {
    const { end, stderr } = setUp({ MINUTEHAND_CACHE: await temporaryFolder(), PATH: '/nonexistent' });
    expect(end).toBe(1);
    expect(stderr).toMatch(/^No Go was found .* Install Go 1\.\d+ or newer .* or set KUBEBUILDER_ASSETS/);
  });

  test('says which Go is needed if it is too old', async () => {
    const go = await fakeGo('go1.19.4');
    const { end, stderr } = setUp({ MINUTEHAND_CACHE: await temporaryFolder(), PATH: go });
    expect(end).toBe(1);
    expect(stderr).toMatch(/^Go is too old: go1\.19\.4\. Install Go 1\.\d+ or newer/);
  });

  test('prints the last lines of a failed build, and removes its output', async () => {
    const cache = await temporaryFolder();
    const go = await fakeGo(
      'go1.99.1',
      'i=0; while [ $i -lt 50 ]; do i=$((i+1)); echo "line $i" >&2; done; echo half >$output; exit 3',
    );
    const { end, lines, stderr } = setUp({ MINUTEHAND_CACHE: cache, PATH: go });
    expect([end, lines]).toEqual([1, []]);
    expect(stderr).toContain('etcd could not be built:\nline 3');
    expect(stderr).toMatch(/line 50\ngo build ended with 3\n$/);
    expect(await readdir(join(cache, 'cluster', 'bin'))).toEqual([]);
  });

  test('leaves no partial binary under the final name if it is killed during a build', async () => {
    const cache = await temporaryFolder();
    const go = await fakeGo('go1.99.1', 'echo half >$output; kill -9 $PPID');
    expect(setUp({ MINUTEHAND_CACHE: cache, PATH: go }).end).toBe('SIGKILL');
    const left = await readdir(join(cache, 'cluster', 'bin'));
    expect(left).toEqual([expect.stringMatching(/^etcd\.\d+\.unfinished$/)]);
  });
});
