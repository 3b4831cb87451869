/**
 * Starting kustomize takes longer than a typical build, so small independent builds share one process. Each
 * becomes a resource of a parent kustomization, and an annotation marks which build an object came from.
 */
import { setImmediate } from 'node:timers/promises';
import { itemsAt, scalarTextAt } from '#core/object/value-at.ts';
import { catchUnresolvable } from '#review/repository/errors.ts';
import { documentTexts } from '#review/repository/walk/documents.ts';
import { digest, type Tool, type Workspace } from '#review/repository/workspace.ts';
import type { Staged } from './stage.ts';

export const KUSTOMIZE: Tool = {
  name: 'kustomize',
  commands: [
    ['kustomize', 'build'],
    ['kubectl', 'kustomize'],
  ],
  version: [
    ['kustomize', 'version'],
    ['kubectl', 'version', '--client'],
  ],
  install: 'install kustomize 5 or kubectl: https://kubectl.docs.kubernetes.io/installation/',
};
/** Builds are short and run in parallel, so Go's garbage collector and extra threads only cost time. */
const ENV = { GIT_ALLOW_PROTOCOL: '', GOGC: '400', GOMAXPROCS: '1' };
/** Above this many characters of input, memory matters more than speed. */
const LARGE_BUILD = 1_000_000;
const LARGE_ENV = { ...ENV, GOGC: '100' };

/** kustomize takes quadratic time in the number of objects. */
const MAX_BUILDS = 10;
const MAX_CHARACTERS = 30_000;
const ANNOTATION = 'minutehand.dev/build';
const MARK = /^ {4}minutehand\.dev\/build: build-(\d+)\n/m;
/** Process-wide settings and renames prevent batching, because they would affect the other builds. */
const NOT_INDEPENDENT =
  /"(?:vars|openapi|crds|configurations|sortOptions|namePrefix|nameSuffix|builtin)"|allowNameChange|metadata[./]name\b(?!space)/i;

interface Member {
  readonly staged: Staged;
  readonly words: ReadonlySet<string>;
  /** Names of generated ConfigMaps and Secrets. kustomize renames them, so other builds must not mention them. */
  readonly generated: readonly string[];
  /** Two builds that put the same file into the same namespace would collide. */
  readonly claims: ReadonlySet<string>;
}

interface Batch {
  readonly members: Member[];
  /** Undefined if the joint build failed. */
  readonly outputs: Promise<readonly string[] | undefined>;
}

export function flattenStagedTree(staged: Staged): readonly Staged[] {
  return [staged, ...staged.children.flatMap(flattenStagedTree)];
}

function sizeOf(staged: Staged): number {
  return flattenStagedTree(staged)
    .flatMap(({ files }) => [...files.values()])
    .reduce((sum, { length }) => sum + length, 0);
}

function runAlone(staged: Staged, workspace: Workspace): Promise<string> {
  const write = (): readonly string[] =>
    flattenStagedTree(staged)
      .map(({ name, files }) => workspace.write(name, files))
      .slice(0, 1);
  return workspace.run(KUSTOMIZE, write, { env: sizeOf(staged) > LARGE_BUILD ? LARGE_ENV : ENV });
}

function parentOf(children: readonly Staged[], fields: object): Staged {
  const text = JSON.stringify({ resources: children.map(({ name }) => `../${name}`), ...fields });
  return { name: digest(text), files: new Map([['kustomization.yaml', text]]), children, gaps: [] };
}

async function runTogether(
  members: readonly Member[],
  workspace: Workspace,
): Promise<readonly string[] | undefined> {
  if (members.length === 1) return undefined;
  const marked = members.map(({ staged }, index) => {
    const transformer = {
      apiVersion: 'builtin',
      kind: 'AnnotationsTransformer',
      metadata: { name: 'mark' },
      annotations: { [ANNOTATION]: `build-${index}` },
      fieldSpecs: [{ path: 'metadata/annotations', create: true }],
    };
    return parentOf([staged], { transformers: [JSON.stringify(transformer)] });
  });
  const stream = await runAlone(parentOf(marked, { buildMetadata: ['originAnnotations'] }), workspace);
  const byBuild = Map.groupBy(documentTexts(stream), (text) => MARK.exec(text)?.[1]);
  if (byBuild.has(undefined)) return undefined;
  return members.map((_, index) =>
    (byBuild.get(String(index)) ?? []).map((text) => text.replace(MARK, '')).join(''),
  );
}

function toMember(staged: Staged): Member | undefined {
  if (sizeOf(staged) > MAX_CHARACTERS) return undefined;
  const all = flattenStagedTree(staged);
  const text = all.flatMap(({ files }) => [...files.values()]).join('\n');
  if (NOT_INDEPENDENT.test(text) || text.includes(ANNOTATION)) return undefined;
  const kustomizations = all.map(({ files }) => JSON.parse(String(files.get('kustomization.yaml'))));
  const generators = kustomizations.flatMap((one) => [
    ...itemsAt(one, 'configMapGenerator'),
    ...itemsAt(one, 'secretGenerator'),
  ]);
  const names = all.flatMap(({ files }) => [...files.keys()]).filter((name) => name !== 'kustomization.yaml');
  return {
    staged,
    words: new Set(text.match(/[\w.-]+/g)),
    generated: generators.flatMap((one) => scalarTextAt(one, 'name').match(/[\w.-]+/g) ?? []),
    claims: new Set(names.map((name) => `${scalarTextAt(kustomizations[0], 'namespace')} ${name}`)),
  };
}

function affects(a: Member, b: Member): boolean {
  return a.generated.some((name) => b.words.has(name)) || [...a.claims].some((claim) => b.claims.has(claim));
}

/** Returns the output of `kustomize build`. If a batch fails, its builds are repeated one by one. */
export async function runKustomize(staged: Staged, workspace: Workspace): Promise<string> {
  const member = toMember(staged);
  if (member === undefined) return runAlone(staged, workspace);
  const open = workspace.once('batches', () => new Set<Batch>());
  const fits = ({ members }: Batch): boolean =>
    members.length < MAX_BUILDS && !members.some((other) => affects(other, member) || affects(member, other));
  const batch: Batch = [...open].find(fits) ?? {
    members: [],
    outputs: setImmediate().then(() => {
      open.delete(batch);
      return catchUnresolvable(
        () => runTogether(batch.members, workspace),
        () => undefined,
      );
    }),
  };
  open.add(batch);
  const index = batch.members.push(member) - 1;
  return (await batch.outputs)?.[index] ?? runAlone(staged, workspace);
}
