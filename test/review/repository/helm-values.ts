import { argo, CHART, type Files, manifest, release, SOURCE } from './support.ts';

const FILES = { ...CHART, 'chart/loses.yaml': 'hour: 2', 'chart/wins.yaml': 'hour: 7' };
const MAPS = Object.entries({ loses: 2, wins: 7 }).map(([name, hour]) =>
  manifest('v1', 'ConfigMap', name, { data: { 'values.yaml': `hour: ${hour}` } }),
);

function flux(files: string[], maps: string[], values = {}): Files {
  const spec = {
    chart: './chart',
    sourceRef: SOURCE,
    valuesFiles: ['values', ...files].map((name) => `chart/${name}.yaml`),
  };
  const valuesFrom = maps.map((name) => ({ kind: 'ConfigMap', name }));
  return {
    ...FILES,
    'cluster/all.yaml': MAPS.join('') + release('r', { chart: { spec }, valuesFrom, values }),
  };
}

const application = (helm: object): Files => ({
  ...FILES,
  'cluster/all.yaml': argo('r', { path: 'chart', helm }),
});

function kustomization(chart: object): Files {
  const helmCharts = [{ name: 'chart', releaseName: 'r', ...chart }];
  return { ...FILES, 'kustomization.yaml': JSON.stringify({ helmGlobals: { chartHome: '.' }, helmCharts }) };
}

/** In each case, the values that take precedence set the hour to 7. */
export const RELEASE_CASES = Object.entries({
  'Flux: a later values file over an earlier one': flux(['loses', 'wins'], []),
  'Flux: valuesFrom over values files': flux(['loses'], ['wins']),
  'Flux: a later valuesFrom over an earlier one': flux([], ['loses', 'wins']),
  'Flux: inline values over valuesFrom': flux([], ['loses'], { hour: 7 }),
  'Argo CD: a later values file over an earlier one': application({
    valueFiles: ['loses.yaml', 'wins.yaml'],
  }),
  'Argo CD: inline values over values files': application({ valueFiles: ['loses.yaml'], values: 'hour: 7' }),
  'Argo CD: valuesObject over values': application({ values: 'hour: 2', valuesObject: { hour: 7 } }),
});

export const KUSTOMIZE_CASES = Object.entries({
  'kustomize: inline values over the values file': kustomization({
    valuesFile: 'chart/loses.yaml',
    valuesInline: { hour: 7 },
  }),
  'kustomize: the values file over merged inline values': kustomization({
    valuesFile: 'chart/wins.yaml',
    valuesInline: { hour: 2 },
    valuesMerge: 'merge',
  }),
  'kustomize: additional files over inline values': kustomization({
    additionalValuesFiles: ['chart/wins.yaml'],
    valuesInline: { hour: 2 },
  }),
});
