import { readText } from '#app/session/config/parsers.ts';
import type { Registry } from '#app/session/ports.ts';
import { invalidOptions } from '#app/session/result.ts';
import type { Context } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import type { Driver } from '#core/kind/driver.ts';

/** Completions for `KIND/`: every schedule kind, and the order kinds of the accepted drivers. */
export function kindCompletions(
  { kinds, drivers }: Registry,
  accepts?: (driver: Driver) => boolean,
): string[] {
  const orders = drivers.flatMap((driver) => (accepts?.(driver) ? driver.orders : []));
  return [...kinds.map(({ resource }) => resource), ...orders].flatMap(({ plural, singular, shortNames }) =>
    [plural, singular, ...shortNames].map((form) => `${form}/`),
  );
}

/** The argument `KIND/NAME`, also accepted as `KIND NAME`. */
export function objectArgument(minimum: 0 | 1, accepts?: (driver: Driver) => boolean) {
  const brief =
    'KIND is a plural, singular or short name, or kind.group, in any case. KIND NAME is also accepted';
  return { ...wordArgument('KIND/NAME', brief, (io) => kindCompletions(io, accepts), 2), minimum };
}

/** A required argument, and the words that complete it. */
export function wordArgument(
  placeholder: string,
  brief: string,
  words: (io: Io) => readonly string[],
  maximum = 1,
) {
  function proposeCompletions(this: Context) {
    return words(this.io);
  }
  const parameter = { parse: readText, proposeCompletions, placeholder, brief };
  return { kind: 'array', minimum: 1, maximum, parameter } as const;
}

/** Turns `KIND NAME...` into `KIND/NAME...`. */
export function referencesOf(args: readonly string[]): readonly string[] {
  const [kind, ...rest] = args;
  return kind?.includes('/') || rest.length === 0 ? args : rest.map((name) => `${kind}/${name}`);
}

/** The `KIND/NAME` or `KIND` of a command that takes one object. It is empty without arguments. */
export function referenceOf(args: readonly string[]): string {
  const [first = '', second] = referencesOf(args);
  if (second === undefined) return first;
  throw invalidOptions(`this command takes one object: run it once for "${first}" and once for "${second}"`);
}
