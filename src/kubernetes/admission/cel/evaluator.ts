import { Environment, EvaluationError, ParseError, type ParseResult, serialize } from '@marcbachmann/cel-js';
import { addConversions } from './conversions.ts';
import { addFormatFunction } from './format-function.ts';
import { createFunctionSet, libraryFunctionMatcher } from './function-set.ts';
import { addIpFunctions } from './ip-functions.ts';
import { addListFunctions } from './list-functions.ts';
import { CostLimitError, createCostMeter, MAX_EXPRESSION_LENGTH, type Meter } from './meter.ts';
import { addOperators } from './operators.ts';
import { addQuantityFunctions } from './quantity-functions.ts';
import {
  type AstNode,
  allAstNodes,
  type Call,
  FUNCTION_PREFIX,
  functionCallsIn,
  rewriteForKubernetes,
} from './rewrite.ts';
import { addSemverFunctions } from './semver-functions.ts';
import { addStringFunctions } from './string-functions.ts';
import { UnknownOfflineError } from './unknown.ts';
import { addUrlFunctions } from './url-functions.ts';

/** The result of an expression. `open` means that it cannot be evaluated offline. */
export type CelResult =
  | { readonly state: 'value'; readonly value: unknown }
  | { readonly state: 'error'; readonly message: string }
  | { readonly state: 'open'; readonly reason: string };

interface CelProgram {
  /** All identifiers in the expression, including loop variables. */
  readonly names: ReadonlySet<string>;
  readonly term: AstNode;
  readonly run: (variables: Scope) => CelResult;
}

export type Scope = ReadonlyMap<string, unknown>;

export type CelCompileResult =
  { readonly ok: true; readonly program: CelProgram } | { readonly ok: false; readonly reason: string };

export interface CelEvaluator {
  /** @param names the variables that the expression may read */
  readonly compile: (expression: string, names: readonly string[]) => CelCompileResult;
  readonly evaluate: (expression: string, names: readonly string[], variables: Scope) => CelResult;
  /** Called when an expression reads a value that only the API server knows. */
  readonly reportUnknown: (reason: UnknownOfflineError) => void;
  /** Adds one object's allowance to the cost budget. */
  readonly grant: () => void;
}

const LIMITS = {
  maxAstNodes: 5000,
  maxDepth: 100,
  maxListElements: 1000,
  maxMapEntries: 1000,
  maxCallArguments: 16,
};

function createBase(meter: Meter) {
  const environment = new Environment({
    homogeneousAggregateLiterals: false,
    enableOptionalTypes: true,
    limits: LIMITS,
  });
  const ofLibrary = libraryFunctionMatcher();
  const own = createFunctionSet(environment);
  addOperators(own, meter);
  addConversions(own);
  addStringFunctions(own, meter);
  addFormatFunction(own, meter);
  addListFunctions(own, meter);
  addQuantityFunctions(own, environment);
  addUrlFunctions(own, environment);
  addIpFunctions(own, environment);
  addSemverFunctions(own, environment);
  return { environment, own, isKnown: (call: Call) => own.has(call) || ofLibrary(call) };
}

/** Drops the source excerpt that the library appends to its messages. */
function messageOf(error: unknown): string {
  const [line = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  return line.replaceAll(FUNCTION_PREFIX, '').slice(0, 200);
}

/** Expressions that use this variable cannot be evaluated offline. */
const AUTHORIZER = 'authorizer';

/** The library converts map keys to strings, so it cannot distinguish `1` from `'1'`. */
function hasNonStringKeys({ op, args }: AstNode): boolean {
  if (op !== 'map') return false;
  return (args as readonly (readonly [AstNode, AstNode])[]).some(
    ([key]) => key.op === 'value' && typeof key.args !== 'string',
  );
}

/** Returns a reason if the library lacks a feature of the expression or differs from Kubernetes on it. */
function unsupportedFeature(term: AstNode, isKnown: (call: Call) => boolean): string | undefined {
  if (namesOf(term).has(AUTHORIZER)) return 'authorization checks need an API server';
  if ([...allAstNodes(term)].some(hasNonStringKeys))
    return 'maps with non-string keys are not supported offline';
  // Kubernetes has no `bind`; the rewriter uses it internally.
  const call = functionCallsIn(term).find((one) => !isKnown(one) || one.name === 'bind');
  return call === undefined ? undefined : `the function ${call.name} is not supported offline`;
}

function namesOf(term: AstNode): ReadonlySet<string> {
  return new Set([...allAstNodes(term)].flatMap(({ op, args }) => (op === 'id' ? [String(args)] : [])));
}

/** Compiles and runs expressions, which share one cost budget. */
export function createCelEvaluator(): CelEvaluator {
  const meter = createCostMeter();
  const { environment, own, isKnown } = createBase(meter);
  const byNames = new Map<string, Environment>();
  const compiled = new Map<string, CelCompileResult>();
  let unknownRead: UnknownOfflineError | undefined;
  let depth = 0;

  function environmentFor(names: readonly string[]): Environment {
    const id = names.join(' ');
    const known = byNames.get(id);
    if (known !== undefined) return known;
    const made = environment.clone();
    for (const name of names) made.registerVariable(name, 'dyn');
    byNames.set(id, made);
    return made;
  }

  function failed(error: unknown): CelResult {
    if (error instanceof CostLimitError || error instanceof UnknownOfflineError)
      return { state: 'open', reason: error.message };
    // An error after reading an unknown value might not occur on the API server.
    if (unknownRead !== undefined) return { state: 'open', reason: unknownRead.message };
    if (error instanceof EvaluationError) return { state: 'error', message: messageOf(error) };
    return { state: 'open', reason: messageOf(error) };
  }

  function compile(expression: string, names: readonly string[]): CelCompileResult {
    const id = `${names.join(' ')}\n${expression}`;
    const made = compiled.get(id) ?? compileNew(expression, names);
    compiled.set(id, made);
    return made;
  }

  function compileNew(expression: string, names: readonly string[]): CelCompileResult {
    if (expression.length > MAX_EXPRESSION_LENGTH)
      return { ok: false, reason: `it has more than ${MAX_EXPRESSION_LENGTH} characters` };
    const scope = environmentFor(names);
    try {
      const { ast } = scope.parse(expression);
      const reason = unsupportedFeature(ast, isKnown);
      if (reason !== undefined) return { ok: false, reason };
      const parsed = scope.parse(serialize(rewriteForKubernetes(ast, own.has)));
      const { valid, error } = parsed.check();
      if (!valid) return { ok: false, reason: messageOf(error) };
      const program: CelProgram = { names: namesOf(ast), term: ast, run: (values) => run(parsed, values) };
      return { ok: true, program };
    } catch (error) {
      // Deep nesting overflows the parser's stack with a RangeError.
      if (error instanceof ParseError || error instanceof RangeError)
        return { ok: false, reason: messageOf(error) };
      throw error;
    }
  }

  function run(parsed: ParseResult, variables: Scope): CelResult {
    // The cost of a variable is charged to the expression that reads it.
    if (depth++ === 0) meter.begin();
    const before = unknownRead;
    unknownRead = undefined;
    try {
      return { state: 'value', value: parsed(variables) };
    } catch (error) {
      return failed(error);
    } finally {
      depth--;
      unknownRead = before;
    }
  }

  return {
    compile,
    evaluate: (expression, names, variables) => {
      const made = compile(expression, names);
      return made.ok ? made.program.run(variables) : { state: 'open', reason: made.reason };
    },
    grant: meter.grant,
    reportUnknown: (reason) => {
      unknownRead = reason;
    },
  };
}
