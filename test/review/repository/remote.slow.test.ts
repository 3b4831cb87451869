import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { parseBaseUrl } from '#review/repository/sources/remote.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { argo, CHART, diff, type Files, manifest, next, release } from './support.ts';

/** Serves a chart repository, a manifest and a Git repository on loopback. */
async function startServer() {
  const cwd = await temporaryFolder({
    ...CHART,
    'base/job.yaml': cronJob('r', '0 4 * * *'),
    'base/kustomization.yaml': 'resources: [job.yaml]',
  });
  const run = (program: string, args: string, input?: Buffer): Buffer =>
    execFileSync(program, args.split(' '), {
      cwd,
      input,
      stdio: 'pipe',
      env: { ...process.env, GIT_PROTOCOL: 'version=2' },
    });
  for (const args of [
    'init -qb main',
    'add .',
    '-c user.name=test -c user.email=test@example.invalid commit -qm base',
  ])
    run('git', args);
  for (const args of ['package chart', 'repo index .']) run('helm', args);
  const requests: string[] = [];
  const server = createServer(async (request, response) => {
    const path = request.url ?? '';
    requests.push(path);
    if (!path.includes('git-upload-pack'))
      return void readFile(join(cwd, path)).then(
        (body) => response.end(body),
        () => response.writeHead(404).end(),
      );
    const isGet = request.method === 'GET';
    response.setHeader('content-type', `application/x-git-upload-pack-${isGet ? 'advertisement' : 'result'}`);
    response.end(
      run('git', `upload-pack --stateless-rpc ${isGet ? '--advertise-refs .' : '.'}`, await buffer(request)),
    );
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  vi.stubEnv('HELM_CACHE_HOME', join(cwd, 'helm'));
  vi.stubEnv('no_proxy', '127.0.0.1');
  onTestFinished(() => {
    server.close();
    vi.unstubAllEnvs();
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests,
    cache: ['--cache-dir', join(cwd, 'cache')],
  };
}

function helmRelease(url: string, version = '1.0.0'): Files {
  const chart = { spec: { chart: 'chart', version, sourceRef: { kind: 'HelmRepository', name: 's' } } };
  return {
    'r.yaml':
      manifest('source.toolkit.fluxcd.io/v1', 'HelmRepository', 's', { spec: { url } }) +
      release('r', { chart, releaseName: 'r', targetNamespace: 'apps', values: { hour: 4 } }),
  };
}

const overlay = (text: string): Files => ({ 'kustomization.yaml': `namespace: apps\n${text}` });

it.each<readonly [string, string, (url: string) => Files]>([
  ['a HelmRelease', 'remote-chart', helmRelease],
  [
    'an Application',
    'remote-chart',
    (repoURL) => ({
      'a.yaml': argo('r', { repoURL, chart: 'chart', targetRevision: '1.x', helm: { values: 'hour: 4' } }),
    }),
  ],
  [
    'helmCharts',
    'remote-chart',
    (url) =>
      overlay(
        `helmCharts: [{name: chart, repo: "${url}", version: 1.0.0, releaseName: r, valuesInline: {hour: 4}}]`,
      ),
  ],
  [
    'another Git repository',
    'other-repository',
    (url) => ({ 'a.yaml': argo('r', { repoURL: `${url}/kit.git`, path: 'base' }) }),
  ],
  ['a remote file', 'remote-base', (url) => overlay(`resources: ["${url}/base/job.yaml"]`)],
  ['a remote base', 'remote-base', (url) => overlay(`resources: ["${url}/kit.git//base?ref=main"]`)],
])('downloads %s only with --fetch, and then uses the cache', async (_, reason, filesOf) => {
  const { url, requests, cache } = await startServer();
  expect([(await next(filesOf(url), ...cache)).found, requests]).toEqual([[reason], []]);
  expect(await next(filesOf(url), ...cache, '--fetch')).toMatchObject({
    found: ['apps/r 04:00'],
    unresolved: [],
  });
  requests.length = 0;
  expect([(await next(filesOf(url), ...cache)).found, requests]).toEqual([['apps/r 04:00'], []]);
});

it('--fetch downloads an OCI chart by the tag latest', async () => {
  const cwd = await temporaryFolder(CHART);
  execFileSync('helm', ['package', 'chart'], { cwd });
  const certificate = selfSigned('127.0.0.1');
  const answers = {
    '/token?service=registry': JSON.stringify({ token: 'anonymous' }),
    '/v2/charts/chart/manifests/latest': JSON.stringify({
      layers: [{ mediaType: 'application/vnd.cncf.helm.chart.content.v1.tar+gzip', digest: 'sha256:1' }],
    }),
    '/v2/charts/chart/blobs/sha256:1': await readFile(join(cwd, 'chart-1.0.0.tgz')),
  };
  const server = createTlsServer(certificate, ({ url = '', headers }, response) => {
    const challenge = `Bearer realm="https://${headers.host}/token",service="registry"`;
    if (url.startsWith('/v2/') && headers.authorization !== 'Bearer anonymous')
      response.writeHead(401, { 'www-authenticate': challenge }).end();
    else response.writeHead(url in answers ? 200 : 404).end(answers[url]);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  await writeFile(join(cwd, 'ca.pem'), certificate.cert);
  vi.stubEnv('CURL_CA_BUNDLE', join(cwd, 'ca.pem'));
  vi.stubEnv('no_proxy', '127.0.0.1');
  onTestFinished(() => {
    server.close();
    vi.unstubAllEnvs();
  });
  const url = `oci://127.0.0.1:${(server.address() as AddressInfo).port}/charts/chart`;
  const files = {
    'r.yaml':
      manifest('source.toolkit.fluxcd.io/v1', 'OCIRepository', 's', {
        spec: { url, ref: { tag: 'latest' } },
      }) + release('r', { chartRef: { kind: 'OCIRepository', name: 's' } }),
  };
  const { found, stderr, unresolved } = await next(files, '--fetch');
  expect(found, stderr + JSON.stringify(unresolved)).toEqual(['flux-system/r 01:00']);
});

it('diff does not report a schedule as removed if the new chart version is unavailable', async () => {
  const { url, cache } = await startServer();
  expect(await diff(helmRelease(url), helmRelease(url, '2.0.0'), ...cache, '--fetch')).toMatchObject({
    schedules: [],
    guards: ['unresolved'],
    unresolved: [{ touchesSchedule: true }],
  });
});

it.each<[string, head: (url: string) => Files, flags: string[], isRelevant: boolean]>([
  ['a new version that --fetch cannot download', (url) => helmRelease(url, '3.0.0'), ['--fetch'], true],
  ['a new version without --fetch', (url) => helmRelease(url, '3.0.0'), [], false],
  ['another file, although a download fails', () => ({ 'README.md': 'text' }), ['--fetch'], false],
])(
  'a change to %s passes, and gets a comment only for its own download',
  async (_, head, flags, isRelevant) => {
    const { url, cache } = await startServer();
    const base = helmRelease(url, '2.0.0');
    const cwd = await temporaryFolder({
      ...inDirectory('old', base),
      ...inDirectory('new', { ...base, ...head(url) }),
    });
    const args = ['diff', '--repo', 'new', '--base', 'old', '--fail-on', 'recommended', '-o', 'markdown'];
    const { code, stdout } = await runMinutehand([...args, ...cache, ...flags], { cwd });
    expect([code, !stdout.includes('minutehand:unrelated')]).toEqual([0, isRelevant]);
    expect(/^## .*1 change whose chart could not be fetched/m.test(stdout)).toBe(isRelevant);
  },
);

it('URLs in other kustomization fields cause no network request', async () => {
  const { url, requests } = await startServer();
  for (const field of [
    'patches: [{path: URL}]',
    'components: [URL]',
    'Bases: [URL]',
    'crds: [URL]',
    'transformers: [URL]',
    'configMapGenerator: [{name: c, files: [URL]}]',
    'openapi: {path: URL}',
  ]) {
    const files = {
      ...overlay(`resources: [job.yaml]\n${field.replace('URL', `"${url}/base/job.yaml"`)}`),
      'job.yaml': cronJob('job', '0 1 * * *'),
    };
    expect((await next(files)).unresolved, field).toHaveLength(1);
  }
  expect(requests).toEqual([]);
});

it.each([
  ['https://git.example/a/b/c/d?ref=v1', 'https://git.example/a/b', 'c/d', 'v1'],
  ['git@git.example:a/b/c.git/d', 'git@git.example:a/b/c.git', 'd', 'HEAD'],
  ['ssh://git@git.example/a/b/c//d?version=x', 'ssh://git@git.example/a/b/c', 'd', 'x'],
  ['https://git.example/a/b', 'https://git.example/a/b', '', 'HEAD'],
])('splits the remote base URL %s into repository, path and ref', (url, repository, path, ref) => {
  expect(parseBaseUrl(url)).toEqual({ repository, path, ref });
});
