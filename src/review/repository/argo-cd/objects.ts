/**
 * The fields of Argo CD objects that decide what is deployed.
 * See https://argo-cd.readthedocs.io/en/stable/user-guide/application-specification/.
 */
import type * as z from 'zod/mini';
import { fields, flag, ifSet, list, mapField, text, texts } from '#review/repository/fields/declare.ts';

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
    skipCrds: flag,
    values: text,
    valuesObject: ifSet(mapField),
    parameters: list(fields({ name: text, value: text, forceString: flag })),
    fileParameters: list(fields({ name: text, path: text })),
  }),
  kustomize: fields({
    namespace: text,
    namePrefix: text,
    nameSuffix: text,
    patches: list(mapField),
    commonLabels: mapField,
    commonAnnotations: mapField,
    images: texts,
    components: texts,
    ignoreMissingComponents: flag,
  }),
  directory: fields({ recurse: flag, include: text, exclude: text }),
  plugin: ifSet(mapField),
});
export type ApplicationSource = z.output<typeof ApplicationSource>;

/** Sources are left unparsed, because `.argocd-source.yaml` is merged into them first. */
export const Application = fields({
  source: ifSet(mapField),
  sources: list(mapField),
  sourceHydrator: fields({ drySource: mapField }),
  destination: fields({ name: text, server: text, namespace: text }),
});
export type Application = z.output<typeof Application>;

/** Generators are left unparsed, because a matrix generator fills in their templates first. */
export const ApplicationSet = fields({
  generators: list(mapField),
  template: mapField,
  templatePatch: text,
  goTemplate: flag,
  goTemplateOptions: texts,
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
  elements: list(mapField),
  elementsYaml: text,
  generators: list(mapField),
  mergeKeys: texts,
});
