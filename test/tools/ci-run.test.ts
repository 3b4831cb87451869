/** Runs a copy of `.ci/run`, with stand-ins for the programs that install or test. */
import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { LONG_PARTS } from '#test/stages.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const STAND_INS = {
  'bin/dpkg': '#!/bin/sh\n',
  'bin/unshare': '#!/bin/sh\nexit 1\n',
  // The status of `npm ls` says that a package is not installed yet.
  'bin/npm': '#!/bin/sh\n[ "$1" != ls ] && echo "npm $*" >>calls\n',
  'bin/micromamba': `#!/bin/sh
prefix=$5
shift 7
echo "conda $*" >>calls
mkdir -p "$prefix/conda-meta"
for package; do : >"$prefix/conda-meta/\${package%=*}-\${package#*=}-0.json"; done
`,
};

async function checkout() {
  const copies = ['.ci/run', '.github/workflows/long.yaml'].map((path) => [path, readFileSync(path, 'utf8')]);
  const cwd = await temporaryFolder({ ...Object.fromEntries(copies), ...STAND_INS });
  for (const path of Object.keys(STAND_INS)) chmodSync(join(cwd, path), 0o755);
  async function run(args: readonly string[], newest = 'false') {
    writeFileSync(join(cwd, 'calls'), '');
    const env = {
      PATH: `${cwd}/bin:${process.env['PATH']}`,
      XDG_CACHE_HOME: cwd,
      MINUTEHAND_TEST_NEWEST: newest,
    };
    const { exitCode, stderr } = await execa('bash', ['.ci/run', ...args], { cwd, env, reject: false });
    const calls = readFileSync(join(cwd, 'calls'), 'utf8').match(/.+/g) ?? [];
    return { exitCode, stderr, calls };
  }
  return { tools: join(cwd, 'minutehand/tools'), run };
}

const isConda = (call: string): boolean => call.startsWith('conda ');

test.each([
  [['long', 'redis', 'postgress'], 'unknown part postgress: use postgres, mysql'],
  [['long', 'sql'], 'unknown part sql'],
  [['lnog'], 'unknown stage lnog'],
])('%j is rejected before anything is installed', async (args, message) => {
  const { run } = await checkout();
  expect(await run(args)).toEqual({ exitCode: 64, stderr: expect.stringContaining(message), calls: [] });
});

test('a long run of all parts requests an exact version of each program', async () => {
  const { run } = await checkout();
  const parts = [...LONG_PARTS.keys()];
  const { calls } = await run(['long', ...parts]);
  const fromConda = calls.filter(isConda).flatMap((call) => call.split(' ').slice(1));
  const fromNpm = calls
    .filter((call) => call.startsWith('npm install'))
    .map((call) => call.split(' ').at(-1));
  const requests = [...fromConda, ...fromNpm];
  expect(requests.filter((one) => !/^postgresql=\d+\.\d+$|[=@]\d+(\.\d+){2,}$/.test(one))).toEqual([]);
  expect(requests).toContainEqual(expect.stringMatching(/^rclone=/));
  expect(calls.at(-1)).toBe(`npm run test:long -- ${parts.join(' ')}`);
});

test('only a long run installs the other versions of the servers', async () => {
  const { run } = await checkout();
  const others = /postgresql=18|mysql-server=9|gitlab-ci-local/;
  expect((await run(['slow'])).calls.filter((call) => others.test(call))).toEqual([]);
  expect((await run(['long'])).calls.filter((call) => others.test(call))).toHaveLength(3);
});

test('a cached program is replaced only if it has another version', async () => {
  const { run, tools } = await checkout();
  await run(['slow']);
  const outdated = join(tools, 'mongodb/conda-meta/mongo-tools-1.0.0-0.json');
  await execa('sh', ['-c', `mv mongo-tools-* ${outdated}`], { cwd: join(tools, 'mongodb/conda-meta') });
  const { calls } = await run(['slow']);
  expect(calls.filter(isConda)).toEqual([expect.stringMatching(/^conda mongodb=\S+ mongo-tools=/)]);
  expect(existsSync(outdated)).toBe(false);
});

test('the weekly run requests the newest version of each series, even if the pins are cached', async () => {
  const { run } = await checkout();
  await run(['slow']);
  const { calls } = await run(['long'], 'true');
  expect(calls).toEqual(
    expect.arrayContaining([
      'conda rclone',
      'conda postgresql=17 pgvector',
      expect.stringMatching(/ npm@12$/),
    ]),
  );
});
