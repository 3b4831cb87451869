import {
  CaseTag,
  Context,
  defaultOperators,
  type Emitter,
  evalToken,
  type FilterImplOptions,
  ForTag,
  Liquid,
  type Operators,
  type Tag,
  type Template,
  toValue,
  toValueSync,
} from 'liquidjs';
import type { Rendered, RenderTemplate } from '#core/kind/driver.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { type VariableReads, type WatchedVariables, watchVariables } from './variable-reads.ts';

/** Maximum tags, outputs and literals rendered per order. Each loop iteration counts. */
const MAX_STEPS = 10_000;
/** Maximum characters and items produced or scanned per order. */
const MAX_WORK = 512 * 1024;

interface Usage {
  steps: number;
  work: number;
}

/** Limits rendering by counting operations, because a timeout would not be deterministic. */
interface TemplateBudget {
  readonly used: Usage;
  readonly step: () => void;
  readonly work: (amount: number) => void;
}

/** Returns a counter that throws when the total exceeds `most` or an amount is invalid. */
function limit(used: Usage, unit: keyof Usage, most: number, problem: string): (amount: number) => void {
  return (amount) => {
    used[unit] += Math.max(0, Number(amount));
    if (!(used[unit] <= most)) throw new Error(problem);
  };
}

function newTemplateBudget(): TemplateBudget {
  const used = { steps: 0, work: 0 };
  const step = limit(used, 'steps', MAX_STEPS, `the templates take more than ${MAX_STEPS} steps`);
  return {
    step: () => step(1),
    used,
    work: limit(used, 'work', MAX_WORK, `the templates process more than ${MAX_WORK} characters`),
  };
}

type Work = TemplateBudget['work'];

/**
 * Charges the cost of stringifying or comparing a value, including nested lists.
 * @param depth the nesting level; each level stringifies the value again
 */
function chargeForValue(value: unknown, work: Work, depth = 1): void {
  work(typeof value === 'string' ? value.length : depth);
  if (Array.isArray(value)) for (const item of value) chargeForValue(item, work, depth + 1);
}

/** Like `chargeForValue`, but includes object keys and values. */
function chargeForDeepValue(value: unknown, work: Work): void {
  work(typeof value === 'string' ? value.length : 1);
  if (Array.isArray(value)) for (const item of value) chargeForDeepValue(item, work);
  else if (isObject(value)) {
    for (const [key, member] of Object.entries(value)) {
      work(key.length);
      chargeForDeepValue(member, work);
    }
  }
}

/** Charges for the top-level entries of a list or object. */
function chargeForEntries(value: unknown, work: Work): void {
  if (Array.isArray(value)) work(value.length);
  else if (typeof value === 'object' && value !== null) work(Object.keys(value).length);
  work(1);
}

function lengthOf(value: unknown): number {
  return typeof value === 'string' || Array.isArray(value) ? value.length : 1;
}

/** Maximum characters in a template and in its output. */
const MAX_TEMPLATE = 16 * 1024;
const MAX_OUTPUT = 64 * 1024;

/** Excludes tags that read files (`render`, `include`, `layout`) or produce HTML (`tablerow`). */
const TAGS = [
  ...['#', 'assign', 'break', 'case', 'comment', 'continue', 'cycle', 'decrement', 'echo', 'for', 'if'],
  ...['increment', 'liquid', 'raw', 'unless'],
];

/* Only pure filters with bounded cost are allowed: no clock, randomness or expression evaluation. */

/** Filters with constant cost. */
const CONSTANT_COST_FILTERS = ['default', 'first', 'last', 'size'];
/** Filters that iterate over a list and may read a property of each item. */
const LIST_FILTERS = [
  ...['compact', 'concat', 'find', 'has', 'map', 'reject', 'reverse', 'slice', 'sort', 'sum', 'uniq'],
  'where',
];
/** Filters that convert their input to a string or number. */
const TEXT_FILTERS = [
  ...['abs', 'append', 'at_least', 'at_most', 'base64_decode', 'base64_encode', 'capitalize', 'ceil'],
  ...['divided_by', 'downcase', 'floor', 'join', 'lstrip', 'minus', 'modulo', 'plus', 'prepend', 'remove'],
  ...['remove_first', 'remove_last', 'replace', 'replace_first', 'replace_last', 'round', 'rstrip', 'sha256'],
  ...['split', 'strip', 'strip_newlines', 'times', 'to_integer', 'truncate', 'upcase', 'url_decode'],
  'url_encode',
];

/** Keeps error messages to one line. */
const MAX_PROBLEM = 300;

type Handler = Extract<FilterImplOptions, (...args: never[]) => unknown>;
type TagClass = Liquid['tags'][string];

/** Rejects objects and non-finite numbers, which have no useful string form. */
function rejectUnprintable(value: unknown, what: string): void {
  const plain = toValue(value);
  if (Array.isArray(plain)) for (const item of plain) rejectUnprintable(item, what);
  else if (typeof plain === 'object' && plain !== null)
    throw new Error(`${what} an object: select one of its fields or use the json filter`);
  else if (typeof plain === 'number' && !Number.isFinite(plain))
    throw new Error(`${what} an invalid number (${plain})`);
}

function asJson(this: ThisParameterType<Handler>, value: unknown, ...more: readonly unknown[]): unknown {
  if (more.length > 0) throw new Error('the json filter takes no arguments');
  chargeForDeepValue(value, this.context.memoryLimit.use);
  return JSON.stringify(toValue(value));
}

/** Wraps a filter to charge for its input before it runs and for its output afterwards. */
function bounded(name: string, handler: Handler): Handler {
  const isText = TEXT_FILTERS.includes(name);
  return function* apply(value: unknown, ...args: readonly unknown[]): Generator {
    const { use } = this.context.memoryLimit;
    const isList = Array.isArray(value);
    const rounds = isList && !isText ? value.length : 1;
    use(1);
    for (const arg of args) chargeForValue(arg, (amount) => use(amount * rounds));
    chargeForValue(value, use);
    if (isText || (name === 'slice' && !isList))
      for (const given of [value, ...args]) rejectUnprintable(given, `${name} was given`);
    const made: unknown = yield handler.call(this, value, ...args);
    if (typeof made === 'number') rejectUnprintable(made, `${name} returned`);
    use(lengthOf(made));
    return made;
  };
}

type WeighSides = (left: unknown, right: unknown, work: Work) => void;

/** Equality scans both operands if both have a length. Comparing with `empty` scans an object's keys. */
const weighEqual: WeighSides = (left, right, work) => {
  const isSized = (value: unknown): boolean => typeof value === 'string' || Array.isArray(value);
  const weighSide = isSized(left) && isSized(right) ? chargeForValue : chargeForEntries;
  for (const side of [left, right]) weighSide(side, work);
};

const weighBoth: WeighSides = (left, right, work) => {
  for (const side of [left, right]) chargeForValue(side, work);
};

const WEIGHED: Readonly<Record<string, WeighSides>> = {
  '==': weighEqual,
  '!=': weighEqual,
  '<': weighBoth,
  '>': weighBoth,
  '<=': weighBoth,
  '>=': weighBoth,
  contains: weighBoth,
};

function boundedOperators(): Operators {
  const bounded = Object.entries(defaultOperators).map(([name, operator]): [string, Operators[string]] => [
    name,
    // `not` is unary, so its second argument is the context.
    (left: unknown, right: unknown, context: Context = right as Context) => {
      const { use } = context.memoryLimit;
      use(1);
      WEIGHED[name]?.(left, right, use);
      return operator(left, right, context);
    },
  ]);
  return Object.fromEntries(bounded);
}

/** Charges in advance for the data that a tag will scan. */
function weighTag(tag: Tag, context: Context): void {
  const { use } = context.memoryLimit;
  use(tag.token.end - tag.token.begin);
  if (tag instanceof ForTag) chargeForEntries(toValueSync(evalToken(tag.collection, context)), use);
  if (tag instanceof CaseTag) {
    const rounds = tag.branches.reduce((count, { values }) => count + values.length, 0);
    chargeForValue(toValueSync(tag.value.value(context, true)), (amount) => use(amount * rounds));
  }
}

function boundedTag(known: TagClass): TagClass {
  return new Proxy(known, {
    construct(Known, args: ConstructorParameters<TagClass>): Tag {
      const tag = new Known(...args);
      const render = tag.render.bind(tag);
      tag.render = (context, emitter) => {
        weighTag(tag, context);
        return render(context, emitter);
      };
      return tag;
    },
  });
}

function createEngine(): Liquid {
  const engine = new Liquid({
    strictVariables: true,
    strictFilters: true,
    lenientIf: true,
    ownPropertyOnly: true,
    // Disables file lookups.
    templates: {},
    parseLimit: MAX_TEMPLATE,
    operators: boundedOperators(),
  });
  for (const [name, tag] of Object.entries(engine.tags)) {
    if (TAGS.includes(name)) engine.registerTag(name, boundedTag(tag));
    else delete engine.tags[name];
  }
  for (const [name, filter] of Object.entries(engine.filters)) {
    const handler = typeof filter === 'function' ? filter : filter.handler;
    if (LIST_FILTERS.includes(name) || TEXT_FILTERS.includes(name))
      engine.registerFilter(name, bounded(name, handler));
    else if (!CONSTANT_COST_FILTERS.includes(name)) engine.unregisterFilter(name);
  }
  engine.registerFilter('json', asJson);
  return engine;
}

/** Charges for reads. LiquidJS's own limits use a timer and a counter that a reversed range can refill. */
function watch(context: Context, budget: TemplateBudget): Context {
  context.memoryLimit.use = budget.work;
  context.renderLimit.check = budget.step;
  const read = context.readProperty.bind(context);
  context.readProperty = (holder, key) => {
    if (key === 'size') chargeForEntries(holder, budget.work);
    const value: unknown = read(holder, key);
    budget.work(typeof value === 'string' ? value.length : 1);
    return value;
  };
  const spawn = context.spawn.bind(context);
  context.spawn = (scope) => watch(spawn(scope), budget);
  return context;
}

function createContext(variables: JsonObject, budget: TemplateBudget): Context {
  const context = new Context(variables, ENGINE.options, { sync: true }, { liquid: ENGINE });
  watch(context, budget);
  // A property of null is undefined, for example `Backup.Name` without a Backup.
  const read = context.readProperty.bind(context);
  context.readProperty = (holder, key) => (holder === null ? undefined : read(holder, key));
  return context;
}

function textOf(value: unknown): string {
  const plain = toValue(value);
  if (plain === null || plain === undefined) return '';
  return Array.isArray(plain) ? plain.map(textOf).join('') : String(plain);
}

/** Collects output up to the maximum length. */
function createEmitter({ work }: TemplateBudget): Emitter {
  return {
    buffer: '',
    write(value: unknown): void {
      chargeForValue(value, work);
      rejectUnprintable(value, 'the template renders');
      this.buffer += textOf(value);
      if (this.buffer.length > MAX_OUTPUT) throw new Error(`more than ${MAX_OUTPUT} characters`);
    },
  };
}

function problemOf(error: unknown): string {
  const [line = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  return line.slice(0, MAX_PROBLEM);
}

const ENGINE = createEngine();

/** A successful rendering, and what it took from the budget. */
interface Output extends Usage {
  readonly reads: VariableReads;
  readonly text: string;
}

interface KnownTemplate {
  readonly parsed: Template[];
  last?: Output;
}

const MAX_KNOWN = 500;
/**
 * All Plans of a class render the same templates, and most of them from the same parameters. Tags and filters are
 * pure, so a template that reads the same values gives the same output, whichever Plan it is rendered for.
 */
const knownTemplates = new Map<string, KnownTemplate>();

/** Throws, and keeps nothing, if the template is invalid or too long. */
function parseOnce(template: string): KnownTemplate {
  return knownTemplates.getOrInsertComputed(template, () => {
    const parsed = ENGINE.parse(template);
    if (knownTemplates.size >= MAX_KNOWN) knownTemplates.clear();
    return { parsed };
  });
}

function render(parsed: Template[], variables: WatchedVariables, budget: TemplateBudget): Output {
  const { used } = budget;
  const before = { ...used };
  const emitter = createEmitter(budget);
  const reads = variables.record((scope) => {
    const context = createContext(scope, budget);
    toValueSync(ENGINE.renderer.renderTemplates(parsed, context, emitter));
  });
  return { reads, text: emitter.buffer, steps: used.steps - before.steps, work: used.work - before.work };
}

function failureOf(error: unknown): Rendered {
  const problem = problemOf(error);
  // LiquidJS reports it as `undefined variable: Parameters.buckt`.
  const [, undefinedVariable] = /^undefined variable: ([\w.]+)/.exec(problem) ?? [];
  return { ok: false, problem, ...(undefinedVariable && { undefinedVariable }) };
}

/** Returns false, and charges nothing, if the budget does not cover the cost. */
function chargeAgain({ steps, work }: Usage, used: Usage): boolean {
  const fits = used.steps + steps <= MAX_STEPS && used.work + work <= MAX_WORK;
  if (!fits) return false;
  used.steps += steps;
  used.work += work;
  return true;
}

function renderOrReuse(template: string, variables: WatchedVariables, budget: TemplateBudget): string {
  const known = parseOnce(template);
  const { last } = known;
  if (last && variables.agreeWith(last.reads) && chargeAgain(last, budget.used)) return last.text;
  known.last = render(known.parsed, variables, budget);
  return known.last.text;
}

/** Rendering is deterministic: it does not depend on the machine or the time. */
export const renderTemplate: RenderTemplate = (variables) => {
  const budget = newTemplateBudget();
  const watched = watchVariables(variables);
  return (template) => {
    try {
      return { ok: true, text: renderOrReuse(template, watched, budget) };
    } catch (error) {
      return failureOf(error);
    }
  };
};

export function syntaxProblem(template: string): string | undefined {
  try {
    ENGINE.parse(template);
    return undefined;
  } catch (error) {
    return problemOf(error);
  }
}
