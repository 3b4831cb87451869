/**
 * The fields of Argo CD objects that decide what is deployed.
 * See https://argo-cd.readthedocs.io/en/stable/user-guide/application-specification/.
 */
import type * as z from 'zod/mini';
import { data, fields, flag, ifSet, list, text, texts } from '#source/repository/declare.ts';

const capabilities = { apiVersions: texts, kubeVersion: text };
/** The `helmCharts` of a kustomization have these fields too. */
export const Capabilities = fields(capabilities);

export const ApplicationSource = fields({
  repoURL: text,
  targetRevision: text,
  path: text,
  chart: text,
  ref: text,
  helm: fields({
    ...capabilities,
    releaseName: text,
    namespace: text,
    valueFiles: texts,
    ignoreMissingValueFiles: flag,
    values: text,
    valuesObject: ifSet(data),
    parameters: list(fields({ name: text, value: text, forceString: flag })),
    fileParameters: list(fields({ name: text, path: text })),
  }),
  kustomize: fields({
    namespace: text,
    namePrefix: text,
    nameSuffix: text,
    patches: list(data),
    commonLabels: data,
    commonAnnotations: data,
    images: texts,
    components: texts,
    ignoreMissingComponents: flag,
  }),
  directory: fields({ recurse: flag, include: text, exclude: text }),
  plugin: ifSet(data),
});
export type ApplicationSource = z.output<typeof ApplicationSource>;

/** Sources are left unparsed, because `.argocd-source.yaml` is merged into them first. */
export const Application = fields({
  source: ifSet(data),
  sources: list(data),
  sourceHydrator: fields({ drySource: data }),
  destination: fields({ name: text, server: text, namespace: text }),
  syncPolicy: fields({ automated: fields({ enabled: flag, prune: flag }) }),
});
export type Application = z.output<typeof Application>;

/** Generators are left unparsed, because a matrix generator fills in their templates first. */
export const ApplicationSet = fields({
  generators: list(data),
  template: data,
  templatePatch: text,
  goTemplate: flag,
  goTemplateOptions: texts,
  syncPolicy: fields({ preserveResourcesOnDeletion: flag }),
});
export type ApplicationSet = z.output<typeof ApplicationSet>;

const PathRule = fields({ path: text, exclude: flag });
export type PathRule = z.output<typeof PathRule>;

export const GitGenerator = fields({
  repoURL: text,
  revision: text,
  pathParamPrefix: text,
  directories: list(PathRule),
  files: list(PathRule),
});

/** The options of the list, matrix and merge generators. */
export const GeneratorOptions = fields({
  elements: list(data),
  elementsYaml: text,
  generators: list(data),
  mergeKeys: texts,
});

export const Selector = fields({
  matchLabels: data,
  matchExpressions: list(fields({ key: text, operator: text, values: texts })),
});

export const Metadata = fields({ labels: data, annotations: data, finalizers: texts });
