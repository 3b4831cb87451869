/** Finds the values that turn on the objects of a template, by following the blocks that enclose their `kind`. */
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { fieldAt, objectAt } from '#core/object/value-at.ts';
import { actionsIn, valuePathsIn } from '#review/repository/files/text-search.ts';

type Path = readonly string[];
/** The values that the dot and each variable can refer to. In a `range` they refer to several. */
type Bindings = ReadonlyMap<string, readonly Path[]>;

interface Block {
  readonly bindings: Bindings;
  /** Arguments for Helm's `--set` that make it render. */
  readonly switches: readonly string[];
  /** The condition of its current branch. */
  readonly condition: string;
}

const REFERENCE = String.raw`(?:\$\w*(?:\.\w+)*|(?:\.\w+)+)`;
const TEST = new RegExp(String.raw`(?:\b(not|empty|eq|ne) +\(?)?(${REFERENCE})(?: +"([\w.-]+)")?`, 'g');
const ASSIGNMENT = new RegExp(String.raw`^(?:\$\w+, *)?(?:(\$\w+) *:?= *)?\(?(${REFERENCE})?`);

function resolve(reference: string, bindings: Bindings): readonly Path[] {
  const [variable = '', ...keys] = reference.split('.');
  if (keys[0] === 'Values') return [keys.slice(1)];
  return (bindings.get(variable) ?? []).map((path) => [...path, ...keys]);
}

/** @param holds whether the condition must be true */
function switchesFor(condition: string, holds: boolean, bindings: Bindings, values: JsonObject): string[] {
  return [...condition.matchAll(TEST)].flatMap(([, operator = '', reference = '', text]) => {
    const isWanted = holds !== ['not', 'empty', 'ne'].includes(operator);
    const isComparison = text !== undefined && ['eq', 'ne'].includes(operator);
    const wanted = isComparison ? text : isWanted;
    if (isComparison && !isWanted) return [];
    return resolve(reference, bindings).flatMap((path) => {
      const current = fieldAt(values, ...path) ?? false;
      const isSwitch = isComparison || typeof current === 'boolean';
      if (!isSwitch || current === wanted || path.length === 0) return [];
      return `${path.map((key) => key.replaceAll('.', '\\.')).join('.')}=${wanted}`;
    });
  });
}

/** Applies an assignment, or the head of a `with` or `range`. */
function bind(keyword: string, code: string, bindings: Bindings, values: JsonObject): Bindings {
  const [, variable, reference = '$'] = ASSIGNMENT.exec(code) ?? [];
  let paths = resolve(reference, bindings);
  if (keyword === 'range')
    paths = paths.flatMap((path) => Object.keys(objectAt(values, ...path)).map((key) => [...path, key]));
  const result = new Map(bindings);
  if (variable !== undefined) result.set(variable, paths);
  if (keyword !== '') result.set('', paths);
  return result;
}

/** The blocks that are open at the end of the text. */
function openBlocks(text: string, values: JsonObject): readonly Block[] {
  const blocks: Block[] = [];
  let current: Block = { bindings: new Map(), switches: [], condition: '' };
  for (const { code } of actionsIn(text)) {
    const [, keyword = '', rest = code] = /^(if|with|range|define|block|else|end)\b\s*(.*)/s.exec(code) ?? [];
    const { bindings } = current;
    if (keyword === 'end') {
      current = blocks.pop() ?? current;
    } else if (keyword === 'else') {
      const skipped = switchesFor(current.condition, false, bindings, values);
      current = {
        bindings,
        switches: [...skipped, ...switchesFor(rest, true, bindings, values)],
        condition: rest,
      };
    } else if (keyword === 'if') {
      blocks.push(current);
      current = { bindings, switches: switchesFor(rest, true, bindings, values), condition: rest };
    } else if (keyword === '') {
      current = { ...current, bindings: bind(keyword, rest, bindings, values) };
    } else {
      blocks.push(current);
      current = { bindings: bind(keyword, rest, bindings, values), switches: [], condition: '' };
    }
  }
  return [...blocks, current];
}

/**
 * @param positions where the template starts the objects
 * @returns arguments for Helm's `--set`
 */
export function findSwitches(
  template: string,
  positions: readonly number[],
  values: JsonObject,
): readonly string[] {
  const found = positions
    .flatMap((position) => openBlocks(template.slice(0, position), values))
    .flatMap(({ switches }) => switches);
  const read = valuePathsIn(template);
  // A condition also tests whether a map exists.
  const isMap = (path: string): boolean =>
    isObject(fieldAt(values, ...path.split('.'))) || read.some((other) => other.startsWith(`${path}.`));
  const byPath = Map.groupBy(found, (one) => one.slice(0, one.lastIndexOf('=')));
  return [...byPath].flatMap(([path, [first]]) => (first === undefined || isMap(path) ? [] : first));
}
