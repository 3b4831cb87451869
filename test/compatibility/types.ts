/** Describes exported types by their structure, so that internal names and files can change. */
import { join, resolve } from 'node:path';
import { API, type Checker, SignatureKind, SymbolFlags, type Type } from 'typescript/sync';
import { inDirectory } from './interfaces.ts';

/** A type, with the variants of a union merged. */
interface Shape {
  /** Primitives, literals and built-in classes. */
  readonly is: string[];
  /** The index of the shape of each `.field`, element `[]`, parameter `(0)` and result `()`. */
  readonly members: Record<string, number>;
  /** The fields that every variant has, and the parameters that a call needs. */
  readonly required: string[];
}
type Member = readonly [name: string, type: Type, isRequired?: boolean];

const ROOT = resolve(import.meta.dirname, '../..');
const variantsOf = (type: Type): readonly Type[] => (type.isUnionType() ? type.getTypes() : [type]);

function describeType(checker: Checker, type: Type): { is: string; members: Member[] } {
  const primitive = type.isIntersectionType() && type.getTypes().find((one) => one.isIntrinsicType());
  if (primitive) return describeType(checker, primitive);
  if (!type.isObjectType() && !type.isIntersectionType())
    return {
      is: type.isIntrinsicType() || type.isLiteralType() ? checker.typeToString(type) : 'generic',
      members: [],
    };
  const parts = type.isTypeReference() ? checker.getTypeArguments(type) : [];
  if (checker.isArrayLikeType(type)) return { is: 'array', members: parts.map((one) => ['[]', one]) };
  const symbol = type.getSymbol();
  if (symbol?.declarations[0]?.path.includes('/node_modules/') && !symbol.name.startsWith('__'))
    return { is: symbol.name, members: parts.map((one, index) => [`<${index}>`, one]) };
  const fields = checker
    .getPropertiesOfType(type)
    .filter(({ name }) => !name.startsWith('__'))
    .map(
      (one): Member => [`.${one.name}`, checker.getTypeOfSymbol(one), !(one.flags & SymbolFlags.Optional)],
    );
  const calls = [SignatureKind.Call, SignatureKind.Construct]
    .flatMap((kind) => checker.getSignaturesOfType(type, kind))
    .flatMap((signature): Member[] => [
      ['()', checker.getReturnTypeOfSignature(signature)],
      ...signature.parameters.map((_, index): Member => {
        const one = checker.getParameterType(signature, index);
        return [`(${index})`, one, !checker.isTypeAssignableTo(checker.getUndefinedType(), one)];
      }),
    ]);
  const entries = checker.getIndexInfosOfType(type).map(({ valueType }): Member => ['[key]', valueType]);
  return { is: 'object', members: [...fields, ...calls, ...entries] };
}

function shapesOf(checker: Checker, exports: Member[]): Shape[] {
  const queue: Type[][] = [];
  const indexes = new Map<string, number>();
  const indexOf = (members: Member[]) => {
    const types = [...new Set(members.flatMap(([, type]) => variantsOf(type)))];
    const key = types
      .map(({ id }) => id)
      .sort()
      .join();
    if (!indexes.has(key)) indexes.set(key, queue.push(types));
    return indexes.get(key);
  };
  const merge = (variants: ReturnType<typeof describeType>[]): Shape => {
    const groups = [
      ...Map.groupBy(
        variants.flatMap(({ members }) => members),
        ([name]) => name,
      ),
    ];
    const objects = variants.filter(({ is }) => is === 'object').length || 1;
    return {
      is: [...new Set(variants.map(({ is }) => is))].filter((is) => is !== 'undefined'),
      members: Object.fromEntries(groups.map(([name, members]) => [name, indexOf(members)])),
      required: groups
        .filter(([, all]) => all.filter(([, , isRequired]) => isRequired).length >= objects)
        .map(([name]) => name),
    };
  };
  const shapes = [merge([{ is: 'module', members: exports }])];
  for (const types of queue) shapes.push(merge(types.map((type) => describeType(checker, type))));
  return shapes;
}

/** The shapes that the exports of a source or declaration file reach. The first is the module. */
export function exportedShapes(file: string): Promise<Shape[]> {
  const config = {
    extends: join(ROOT, 'tsconfig.json'),
    compilerOptions: { typeRoots: [join(ROOT, 'node_modules/@types')] },
    include: [file],
  };
  return inDirectory({ 'tsconfig.json': JSON.stringify(config) }, async (cwd) => {
    const api = new API({ cwd });
    try {
      const [{ checker, program }] = api
        .createSnapshot({ openProjects: [join(cwd, 'tsconfig.json')] })
        .getProjects();
      const module = checker.getSymbolAtLocation(program.getSourceFile(file));
      const exports = checker.getExportsOfModule(module).map((one): Member => {
        const symbol = one.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one;
        return symbol.flags & SymbolFlags.Value
          ? [one.name, checker.getTypeOfSymbol(symbol)]
          : [`type ${one.name}`, checker.getDeclaredTypeOfSymbol(symbol)];
      });
      return shapesOf(checker, exports);
    } finally {
      api.close();
    }
  });
}

/** `flow` is 1 for what the library gives to a user, -1 for what it takes, and 0 for a type that can be either. */
function changesOf(before: Shape, after: Shape, flow: number): string[] {
  const only = (names: string[], others: string[]) => names.filter((name) => !others.includes(name));
  const flowOf = (name: string) => memberFlow(name, flow);
  return [
    ...only(before.is, after.is).map((is) => ` is no longer ${is}`),
    ...only(Object.keys(before.members), Object.keys(after.members)).map((name) => `${name} is removed`),
    ...only(after.required, before.required)
      .filter((name) => flowOf(name) < 0)
      .map((name) => `${name} is now required`),
    ...only(before.required, after.required)
      .filter((name) => flowOf(name) > 0 && name in after.members)
      .map((name) => `${name} is now optional`),
  ];
}

function memberFlow(name: string, flow: number): number {
  if (name.startsWith('type ')) return 0;
  return /^\(\d/.test(name) ? -flow : flow;
}

/** Lists each change that is not an addition, by its shortest path. */
export function brokenTypes(released: Shape[], current: Shape[]): string[] {
  const pairs = new Map([['', { path: '', before: released[0], after: current[0], flow: 1 }]]);
  for (const { path, before, after, flow: outer } of pairs.values())
    for (const [name, old] of Object.entries(before.members)) {
      const [index, flow] = [after.members[name], memberFlow(name, outer)];
      const key = `${old} ${index} ${flow}`;
      if (index !== undefined && !pairs.has(key))
        pairs.set(key, { path: path + name, before: released[old], after: current[index], flow });
    }
  return [...pairs.values()].flatMap(({ path, before, after, flow }) =>
    changesOf(before, after, flow).map((change) => path + change),
  );
}
