import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { onLoopback } from '#test/support/on-loopback.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const ADVISORY = {
  id: 1,
  title: 'Overflow',
  url: 'https://a.example',
  severity: 'low',
  vulnerable_versions: '*',
};

test.each([
  ['fails for a bundled package', '@kubernetes/client-node', 1, '@kubernetes/client-node: Overflow'],
  ['ignores a dependency that is not bundled', 'undici', 0, 'No advisories for 1 '],
  ['fails if the registry has no audit endpoint', undefined, 1, 'returned no report: npm'],
])('the audit %s', async (_title, vulnerable, exitCode, output) => {
  const registry = createServer(({ method }, response) => {
    if (method === 'POST' && vulnerable) response.end(JSON.stringify({ [vulnerable]: [ADVISORY] }));
    else response.writeHead(404).end('{}');
  });
  const manifest = readFileSync('package.json', 'utf8');
  const purl = `pkg:npm/%40kubernetes/client-node@${JSON.parse(manifest).devDependencies['@kubernetes/client-node']}`;
  const cwd = await temporaryFolder({
    'package.json': manifest,
    'package-lock.json': readFileSync('package-lock.json', 'utf8'),
    'dist/sbom.cdx.json': JSON.stringify({ components: [{ purl }] }),
  });
  const env = {
    PATH: process.env.PATH ?? '',
    npm_config_registry: `http://${await onLoopback(registry)}`,
    npm_config_noproxy: '127.0.0.1',
    npm_config_cache: join(cwd, 'cache'),
  };
  const run = execa({ cwd, env, extendEnv: false, reject: false, all: true });
  const result = await run`${process.execPath} ${resolve('tools/build/audit.ts')}`;
  expect(result).toMatchObject({ exitCode, all: expect.stringContaining(output) });
});
