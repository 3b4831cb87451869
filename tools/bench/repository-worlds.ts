import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cronJob } from '#test/support/repository-files.ts';

type Files = Readonly<Record<string, string>>;

/** A generated GitOps repository with one schedule per app. */
export interface RepositoryWorld {
  readonly unit: string;
  readonly filesOf: (index: number) => Files;
  /** Gives one app another schedule. */
  readonly edit: (index: number, schedule: string) => Files;
}

const APPS_PER_TEAM = 20;

function fluxKustomization(name: string, path: string): string {
  return `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: ${name}, namespace: flux-system}
spec:
  interval: 1h
  path: ./${path}
  prune: true
  sourceRef: {kind: GitRepository, name: flux-system}
`;
}

/** Every app has its own Flux Kustomization, a Deployment, a Service, a generated ConfigMap and a CronJob. */
function appFiles(index: number): Files {
  const [name, team] = [`app-${index}`, `team-${Math.floor(index / APPS_PER_TEAM)}`];
  return {
    'cluster/sync.yaml': fluxKustomization('flux-system', 'cluster'),
    [`cluster/${team}.yaml`]: fluxKustomization(team, `teams/${team}`),
    [`teams/${team}/${name}.yaml`]: fluxKustomization(name, `apps/${name}`),
    [`apps/${name}/kustomization.yaml`]: `namespace: ${team}
resources: [workload.yaml, job.yaml]
configMapGenerator: [{name: ${name}, literals: [index=${index}]}]
`,
    [`apps/${name}/job.yaml`]: cronJob(name, `${index % 60} ${index % 24} * * *`),
    [`apps/${name}/workload.yaml`]: `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      containers: [{name: main, image: "registry.example/app:1", envFrom: [{configMapRef: {name: ${name}}}]}]
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
`,
  };
}

function releaseFile(index: number, schedule: string): Files {
  return {
    [`teams/team-${Math.floor(index / APPS_PER_TEAM)}/app-${index}.yaml`]: `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: app-${index}, namespace: apps}
spec:
  interval: 1h
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}
  values: {schedule: "${schedule}"}
`,
  };
}

/** Every app is a HelmRelease of one chart, which has the objects of the apps above. */
function releaseFiles(index: number): Files {
  const team = `team-${Math.floor(index / APPS_PER_TEAM)}`;
  const workload = appFiles(0)['apps/app-0/workload.yaml'] ?? '';
  return {
    'cluster/sync.yaml': fluxKustomization('flux-system', 'cluster'),
    [`cluster/${team}.yaml`]: fluxKustomization(team, `teams/${team}`),
    'chart/Chart.yaml': 'apiVersion: v2\nname: app\nversion: 1.0.0\n',
    'chart/templates/job.yaml': cronJob('{{ .Release.Name }}', '{{ .Values.schedule }}'),
    'chart/templates/workload.yaml': workload.replaceAll('app-0', '"{{ .Release.Name }}"'),
    ...releaseFile(index, `${index % 60} ${index % 24} * * *`),
  };
}

export const KUSTOMIZE_APPS: RepositoryWorld = {
  unit: 'apps',
  filesOf: appFiles,
  edit: (index, schedule) => ({ [`apps/app-${index}/job.yaml`]: cronJob(`app-${index}`, schedule) }),
};
export const HELM_RELEASES: RepositoryWorld = {
  unit: 'Helm releases',
  filesOf: releaseFiles,
  edit: releaseFile,
};

export function writeFiles(directory: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
}
