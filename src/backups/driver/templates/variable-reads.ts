/** Records which variables a rendering reads, however the template reaches them. */

import type { JsonObject } from '#core/object/object.ts';

/** Everything that a rendering can have learned from its variables. */
export interface VariableReads {
  /** The names of all variables, because a template can test whether one exists. */
  readonly names: string;
  readonly values: readonly (readonly [name: string, json: string])[];
}

export interface WatchedVariables {
  readonly record: (render: (scope: JsonObject) => void) => VariableReads;
  /** Whether these variables would give the same answer to each of the reads. */
  readonly agreeWith: (reads: VariableReads) => boolean;
}

export function watchVariables(variables: JsonObject): WatchedVariables {
  const names = JSON.stringify(Object.keys(variables));
  const texts = new Map<string, string>();
  const jsonOf = (name: string): string =>
    texts.getOrInsertComputed(name, () => JSON.stringify(variables[name]) ?? '');

  function record(render: (scope: JsonObject) => void): VariableReads {
    const read = new Set<string>();
    function get(target: JsonObject, name: string | symbol): unknown {
      if (typeof name === 'string') read.add(name);
      return Reflect.get(target, name);
    }
    // The variables are copied because `increment` changes them.
    render(new Proxy({ ...variables }, { get }));
    return { names, values: [...read].map((name) => [name, jsonOf(name)]) };
  }

  function agreeWith(reads: VariableReads): boolean {
    return reads.names === names && reads.values.every(([name, json]) => jsonOf(name) === json);
  }

  return { record, agreeWith };
}
