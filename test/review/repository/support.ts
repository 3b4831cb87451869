import { stringify } from 'yaml';
import type { ForecastDocument } from '#core/forecast/forecast-document.ts';
import type { DiffDocument } from '#review/diff/documents/diff-schema.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

export type Files = Readonly<Record<string, string>>;

export const NOW = ['--now', '2026-10-14T00:00:00Z'];
export const REPO_URL = 'https://git.example.invalid/fleet.git';

export function manifest(apiVersion: string, kind: string, name: string, rest: object): string {
  return `---\n${stringify({ apiVersion, kind, metadata: { name, namespace: 'flux-system' }, ...rest })}`;
}

export const SOURCE = { kind: 'GitRepository', name: 'flux-system' };

/** Flux rejects an object without a namespace. */
const NAMESPACE_PATCH = {
  target: { kind: 'CronJob' },
  patch: '- {op: add, path: /metadata/namespace, value: default}',
};

export function flux(name: string, spec: object = {}): string {
  return manifest('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', name, {
    spec: {
      interval: '10m',
      prune: true,
      path: name,
      sourceRef: SOURCE,
      patches: [NAMESPACE_PATCH],
      ...spec,
    },
  });
}

export function release(name: string, spec: object): string {
  return manifest('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, { spec: { interval: '10m', ...spec } });
}

export function argo(name: string, source: object, more: object = {}): string {
  const spec = {
    project: 'default',
    source: { repoURL: REPO_URL, ...source },
    destination: { namespace: 'apps' },
    ...more,
  };
  return manifest('argoproj.io/v1alpha1', 'Application', name, { spec });
}

/** A chart with one CronJob, which is named after the release. */
export const CHART = inDirectory('chart', {
  'Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
  'values.yaml': 'minute: 0\nhour: 1\n',
  'templates/job.yaml': cronJob('{{ .Release.Name }}', '{{ .Values.minute }} {{ .Values.hour }} * * *'),
});

/** `found` has `namespace/name HH:MM` for each schedule, and the reason of each unresolved entry. */
export async function nextIn(cwd: string, ...flags: string[]) {
  const { code, stdout, stderr } = await runMinutehand(
    ['next', '--repo', '.', '-o', 'json', ...NOW, ...flags],
    { cwd },
  );
  const { schedules = [], unresolved = [] }: Partial<ForecastDocument> = JSON.parse(stdout || '{}');
  const listed = schedules.map(
    ({ namespace, name, slots }) => `${namespace}/${name} ${slots[0]?.slot.slice(11, 16)}`,
  );
  return {
    code,
    stderr,
    schedules,
    unresolved,
    found: [...listed, ...unresolved.map(({ reason }) => reason)],
  };
}

export async function next(files: Files, ...flags: string[]) {
  return nextIn(await temporaryFolder(files), ...flags);
}

export async function diffIn(cwd: string, ...flags: string[]) {
  const { code, stdout, stderr } = await runMinutehand(
    ['diff', '-o', 'json', '--fail-on', 'invalid,stops,unresolved', ...NOW, ...flags],
    { cwd },
  );
  const document: DiffDocument = JSON.parse(stdout);
  const found = [
    ...document.schedules.map(({ change, name }) => `${change} ${name}`),
    ...document.unresolved.map(({ change, reason }) => `${change} ${reason}`),
  ];
  return { ...document, code, stderr, found, guards: document.tripped.map(({ guard }) => guard) };
}

/** Checks a change as a pipeline does. `head` has all files, so it can also remove some. */
export async function review(base: Files, head: Files, failOn = 'recommended') {
  const cwd = await temporaryFolder({ ...inDirectory('old', base), ...inDirectory('new', head) });
  const args = ['diff', '--repo', 'new', '--base', 'old', '--fail-on', failOn, ...NOW];
  const json = await runMinutehand([...args, '-o', 'json'], { cwd });
  const document: DiffDocument = JSON.parse(json.stdout);
  const comment = async (): Promise<string> =>
    (await runMinutehand([...args, '-o', 'markdown'], { cwd })).stdout;
  return { ...document, code: json.code, guards: document.tripped.map(({ guard }) => guard).sort(), comment };
}

export function claim(name: string): string {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  return manifest('v1', 'PersistentVolumeClaim', name, { spec });
}

export async function diff(base: Files, edits: Files, ...flags: string[]) {
  const cwd = await temporaryFolder({
    ...inDirectory('old', base),
    ...inDirectory('new', { ...base, ...edits }),
  });
  return diffIn(cwd, '--repo', 'new', '--base', 'old', ...flags);
}
