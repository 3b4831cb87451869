import { Environment, type RegisteredFunctionHandler } from '@marcbachmann/cel-js';
import { type Call, FUNCTION_PREFIX } from './rewrite.ts';

/** Registers CEL functions under the `k8s_` prefix. */
export interface FunctionSet {
  /** @param signature for example `string.find(string): string` */
  readonly add: (signature: string, handler: RegisteredFunctionHandler) => void;
  /** Registers an operator's implementation. Expressions cannot call it by name. */
  readonly addOperator: (signature: string, handler: RegisteredFunctionHandler) => void;
  readonly has: (call: Call) => boolean;
}

/** The library accepts `async: false`, but its types omit the option. */
const SYNCHRONOUS: { readonly async?: boolean; description?: string } = { async: false };

function idOf({ name, receiver, count }: Call): string {
  return `${receiver ? '.' : ''}${name}/${count}`;
}

/** Counts arguments by commas, so argument types such as `map<string, int>` are not supported. */
function callOf(signature: string): { readonly call: Call; readonly renamed: string } {
  const match = /^(?:([\w.<>]+)\.)?(\w+)\(([^)]*)\)/.exec(signature);
  if (match === null) throw new Error(`invalid signature: ${signature}`);
  const [, receiver, name = '', args = ''] = match;
  const count = args === '' ? 0 : args.split(',').length;
  const head = receiver === undefined ? '' : `${receiver}.`;
  return {
    call: { name, receiver: receiver !== undefined, count },
    renamed: `${head}${FUNCTION_PREFIX}${signature.slice(head.length)}`,
  };
}

export function createFunctionSet(environment: Environment): FunctionSet {
  const known = new Set<string>();
  return {
    add: (signature, handler) => {
      const { call, renamed } = callOf(signature);
      known.add(idOf(call));
      environment.registerFunction(renamed, handler, SYNCHRONOUS);
    },
    addOperator: (signature, handler) => {
      environment.registerFunction(callOf(signature).renamed, handler, SYNCHRONOUS);
    },
    has: (call) => known.has(idOf(call)),
  };
}

/**
 * Tests whether the library has a function built in. It uses a throwaway Environment: after getDefinitions(),
 * an Environment leaks later registrations to all others.
 */
export function libraryFunctionMatcher(): (call: Call) => boolean {
  const known = new Set(
    new Environment()
      .getDefinitions()
      .functions.map(({ name, receiverType, params }) =>
        idOf({ name, receiver: receiverType !== null, count: params.length }),
      ),
  );
  return (call) => known.has(idOf(call));
}
