/**
 * Divides the rendered chart and the program into the generated files of `install --export`. The program is
 * Minutehand's own code, split into parts that each fill one ConfigMap.
 */

import { RELEASE } from '#app/install/helm.ts';
import { programParts } from '#app/install/stored-program.ts';
import { JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import { compareText } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { objectAt, textAt } from '#core/object/value-at.ts';
import { checksumLine, EXPORT_HEADER, MAIN_FILE } from '#source/files/export-header.ts';
import { parseFile } from '#source/parse.ts';
import type { ProgramArchive } from '#source/program-archive.ts';

export interface YamlWriter {
  readonly toYaml: (value: unknown) => string;
}

/** The namespace and the CRDs, which must remain when Minutehand is removed. */
const KEPT_FILE = 'kept.yaml';
const PROGRAM_FILE = 'program.yaml';
const STRATEGIES_FILE = 'strategies.yaml';
export const GENERATED_FILES: readonly string[] = [KEPT_FILE, PROGRAM_FILE, MAIN_FILE, STRATEGIES_FILE];

const KEPT_WARNING =
  '# Deleting these objects deletes all Plans and Backups. Never run kubectl delete on this file, or with -k.\n';

/** Flux and Argo CD must never prune the namespace: it holds the user's Secrets, and the Leases with the run history. */
const NAMESPACE: KubeObject = {
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: {
    name: RELEASE,
    annotations: {
      'argocd.argoproj.io/sync-options': 'Delete=false,Prune=false',
      'kustomize.toolkit.fluxcd.io/prune': 'disabled',
    },
  },
};

/**
 * For the ConfigMaps with the parts of the program. A part is too large for a client-side apply. Without PruneLast,
 * Argo CD would prune the old program before it applies the new one. It stops a failed sync only between waves, so the
 * parts come first: if one is rejected, nothing else has changed.
 */
const PART_ANNOTATIONS = {
  'argocd.argoproj.io/sync-options': 'ServerSideApply=true,PruneLast=true',
  'argocd.argoproj.io/sync-wave': '-1',
};

export function kustomizationText({ toYaml }: YamlWriter): string {
  const type = { apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization' };
  return toYaml({ ...type, resources: GENERATED_FILES });
}

/**
 * Tells Flux to create the CRD only if it is missing, because an export cannot see whether another operator has
 * installed it. The CRD of the strategies is Minutehand's own, so Flux must always apply it.
 */
function createdOnlyIfMissing(crd: KubeObject): KubeObject {
  if (textAt(crd.spec, 'group') === JOB_BACKUP_STRATEGY.group) return crd;
  const annotations = { ...crd.metadata.annotations, 'kustomize.toolkit.fluxcd.io/ssa': 'IfNotPresent' };
  return { ...crd, metadata: { ...crd.metadata, annotations } };
}

/**
 * Chooses the file for a YAML document. The strategies get their own, because their long templates would hide the roles
 * from a reviewer.
 */
function fileOf(document: string): string {
  if (/^kind: CustomResourceDefinition$/m.test(document)) return KEPT_FILE;
  return /^kind: JobBackupStrategy$/m.test(document) ? STRATEGIES_FILE : MAIN_FILE;
}

function toYamlDocuments({ toYaml }: YamlWriter, objects: readonly KubeObject[]): string {
  return objects.map((one) => `---\n${toYaml(one)}`).join('');
}

function keptText(writer: YamlWriter, documents: string): string {
  const crds = parseFile('the chart', documents).objects.map(({ object }) => createdOnlyIfMissing(object));
  crds.sort((a, b) => compareText(a.metadata.name, b.metadata.name));
  return KEPT_WARNING + toYamlDocuments(writer, [NAMESPACE, ...crds]);
}

function crdKindsIn(files: ReadonlyMap<string, string>): readonly string[] {
  const { objects } = parseFile(KEPT_FILE, files.get(KEPT_FILE) ?? '');
  return objects.flatMap(({ object }) => textAt(object.spec, 'names', 'kind') ?? []);
}

/** The parts of the program in an earlier export. */
export function programPartsIn(files: ReadonlyMap<string, string>): readonly string[] {
  const { objects } = parseFile(PROGRAM_FILE, files.get(PROGRAM_FILE) ?? '');
  return objects.flatMap(({ object }) =>
    Object.values(objectAt(object as JsonObject, 'binaryData')).map(String),
  );
}

/** The kinds whose CRDs only the earlier files have. */
export function removedCrds(
  earlier: ReadonlyMap<string, string>,
  next: ReadonlyMap<string, string>,
): readonly string[] {
  const kept = crdKindsIn(next);
  return crdKindsIn(earlier).filter((kind) => !kept.includes(kind));
}

/**
 * Returns the text of each file, by name.
 * @param values the text of values.yaml
 * @param program undefined if the ticks run the user's own image
 */
export function generatedFiles(
  writer: YamlWriter,
  rendered: string,
  values: string,
  program: ProgramArchive | undefined,
): ReadonlyMap<string, string> {
  // Helm 3 and 4 differ in the blank lines between documents.
  const documents = rendered.split(/^(?=---$)/m).map((one) => `${one.trimEnd()}\n`);
  const textOf = (file: string): string => documents.filter((one) => fileOf(one) === file).join('');
  const parts = program ? programParts(program, { annotations: PART_ANNOTATIONS }) : [];
  const bodies = {
    [KEPT_FILE]: keptText(writer, textOf(KEPT_FILE)),
    [PROGRAM_FILE]: toYamlDocuments(writer, parts),
    [MAIN_FILE]: checksumLine(values) + textOf(MAIN_FILE),
    [STRATEGIES_FILE]: textOf(STRATEGIES_FILE),
  };
  return new Map(Object.entries(bodies).map(([file, body]) => [file, `${EXPORT_HEADER}\n${body}`]));
}
