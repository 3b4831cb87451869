import type { ASTNode } from '@marcbachmann/cel-js';

/** A syntax tree node without source positions. */
export interface AstNode {
  readonly op: string;
  readonly args: unknown;
}

/** A function that an expression calls; `receiver` is whether it is called on a value. */
export interface Call {
  readonly name: string;
  readonly receiver: boolean;
  readonly count: number;
}

/** The prefix of the CEL functions that Minutehand registers, because the library's own cannot be overridden. */
export const FUNCTION_PREFIX = 'k8s_';

/** Functions whose names have two parts, which look like a call on a value. */
const QUALIFIED: Readonly<Record<string, readonly string[]>> = {
  ip: ['isCanonical'],
  sets: ['contains', 'equivalent', 'intersects'],
  strings: ['quote'],
};
const PREDICATES: readonly string[] = ['all', 'exists', 'exists_one', 'filter'];
const ROUND: AstNode = { op: 'call', args: [`${FUNCTION_PREFIX}round`, []] };

function isTerm(value: unknown): value is AstNode {
  return typeof value === 'object' && value !== null && 'op' in value && 'args' in value;
}

function call(name: string, ...args: readonly AstNode[]): AstNode {
  return { op: 'call', args: [FUNCTION_PREFIX + name, args] };
}

function* below(value: unknown): Generator<AstNode> {
  if (isTerm(value)) yield value;
  else if (Array.isArray(value)) for (const one of value) yield* below(one);
}

export function* allAstNodes(term: AstNode): Generator<AstNode> {
  yield term;
  for (const one of below(term.args)) yield* allAstNodes(one);
}

function callOn(
  term: AstNode,
): { readonly name: string; readonly on: AstNode; readonly args: readonly AstNode[] } | undefined {
  if (term.op !== 'rcall') return undefined;
  const [name, on, args] = term.args as readonly [string, AstNode, readonly AstNode[]];
  return { name, on, args };
}

export function functionCallsIn(root: AstNode): readonly Call[] {
  return [...allAstNodes(root)].flatMap((term): readonly Call[] => {
    const on = callOn(term);
    if (on !== undefined) {
      const name = qualifiedName(on);
      return [{ name: name ?? on.name, receiver: name === undefined, count: on.args.length }];
    }
    if (term.op !== 'call') return [];
    const [name, args] = term.args as readonly [string, readonly AstNode[]];
    return [{ name, receiver: false, count: args.length }];
  });
}

/** Recognizes a namespaced function such as `sets.contains`, which parses as a method call on `sets`. */
function qualifiedName({ name, on }: { readonly name: string; readonly on: AstNode }): string | undefined {
  const holder = on.op === 'id' ? String(on.args) : '';
  const names = Object.hasOwn(QUALIFIED, holder) ? QUALIFIED[holder] : undefined;
  return names?.includes(name) === true ? `${holder}_${name}` : undefined;
}

/** Whether the term is a plain field selection, the only form the library accepts in `has`. */
function isChain(term: AstNode): boolean {
  if (term.op === 'id') return true;
  return (term.op === '.' || term.op === '.?') && isChain((term.args as readonly [AstNode])[0]);
}

type Walk = (term: AstNode) => AstNode;

/** Wraps a loop's predicate so that each iteration is metered. */
function counted(predicate: AstNode): AstNode {
  return { op: '?:', args: [ROUND, predicate, { op: 'value', args: false }] };
}

function loop(name: string, on: AstNode, args: readonly AstNode[]): AstNode | undefined {
  const [variable, first, second] = args;
  if (variable === undefined || first === undefined) return undefined;
  if (PREDICATES.includes(name) && args.length === 2)
    return { op: 'rcall', args: [name, on, [variable, counted(first)]] };
  if (name !== 'map') return undefined;
  const made = second === undefined ? [ROUND, first] : [counted(first), second];
  return { op: 'rcall', args: [name, on, [variable, ...made]] };
}

function rewriteCallOn(term: AstNode, isOwn: (call: Call) => boolean, walk: Walk): AstNode {
  const on = callOn(term);
  if (on === undefined) return term;
  const args = on.args.map(walk);
  const qualified = qualifiedName(on);
  if (qualified !== undefined) return call(qualified, ...args);
  const { name } = on;
  const receiver = walk(on.on);
  const looped = loop(name, receiver, args);
  if (looped !== undefined) return looped;
  const own = isOwn({ name, receiver: true, count: args.length }) ? FUNCTION_PREFIX + name : name;
  return { op: 'rcall', args: [own, receiver, args] };
}

function rewriteCall(term: AstNode, isOwn: (call: Call) => boolean, walk: Walk): AstNode {
  const [name, terms] = term.args as readonly [string, readonly AstNode[]];
  const args = terms.map(walk);
  const [first] = args;
  if (name === 'has' && first?.op === '.' && !isChain(first)) return hasOf(first);
  return {
    op: 'call',
    args: [isOwn({ name, receiver: false, count: args.length }) ? FUNCTION_PREFIX + name : name, args],
  };
}

/** Rewrites `has(a[0].b)` by binding `a[0]` to a variable. */
function hasOf(field: AstNode): AstNode {
  const [holder, name] = field.args as readonly [AstNode, string];
  const id: AstNode = { op: 'id', args: 'k8s_holder' };
  const has: AstNode = { op: 'call', args: ['has', [{ op: '.', args: [id, name] }]] };
  return { op: 'rcall', args: ['bind', { op: 'id', args: 'cel' }, [id, holder, has]] };
}

/** Rewrites literals that the library cannot serialise exactly: doubles and characters outside the BMP. */
function literal(term: AstNode): AstNode {
  if (typeof term.args === 'number')
    return { op: 'call', args: ['double', [{ op: 'value', args: String(term.args) }]] };
  if (typeof term.args !== 'string' || !/[\uD800-\uDFFF]/.test(term.args)) return term;
  return call('text', { op: 'value', args: encodeURIComponent(term.args.toWellFormed()) });
}

function map(value: unknown, walk: Walk): unknown {
  if (isTerm(value)) return walk(value);
  return Array.isArray(value) ? value.map((one) => map(one, walk)) : value;
}

const OPERATORS = { '==': 'equal', '!=': 'equal', in: 'in', '+': 'add' } as const;

/** Replaces the functions and operators on which the library differs from Kubernetes, and meters loops. */
export function rewriteForKubernetes(root: AstNode, isOwn: (call: Call) => boolean): ASTNode {
  function walk(term: AstNode): AstNode {
    switch (term.op) {
      case 'value':
        return literal(term);
      case 'call':
        return rewriteCall(term, isOwn, walk);
      case 'rcall':
        return rewriteCallOn(term, isOwn, walk);
      case '==':
      case '!=':
      case 'in':
      case '+': {
        const made = call(OPERATORS[term.op], ...(term.args as readonly AstNode[]).map(walk));
        return term.op === '!=' ? { op: '!_', args: made } : made;
      }
      default:
        return { op: term.op, args: map(term.args, walk) };
    }
  }
  // The library's serialiser reads only `op` and `args`.
  return walk(root) as unknown as ASTNode;
}
