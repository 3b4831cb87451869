import { readText } from '#app/config/parsers.ts';
import type { Registry } from '#app/ports.ts';
import type { Context } from '#cli/define-command.ts';
import type { Driver } from '#core/kind/driver.ts';
import type { ResourceType } from '#core/object/resource.ts';

function kindPrefixes(types: readonly ResourceType[]): string[] {
  return types.flatMap(({ plural, singular, shortNames }) =>
    [plural, singular, ...shortNames].map((form) => `${form}/`),
  );
}

/** Completions for `KIND/`: every schedule kind, and the order kinds of the accepted drivers. */
export function kindCompletions(
  { kinds, drivers }: Registry,
  accepts?: (driver: Driver) => boolean,
): string[] {
  const orders = drivers.flatMap((driver) => (accepts?.(driver) ? driver.orders : []));
  return kindPrefixes([...kinds.map(({ resource }) => resource), ...orders]);
}

/** The argument `KIND/NAME`, also accepted as `KIND NAME`. */
export function objectArgument(minimum: 0 | 1, accepts?: (driver: Driver) => boolean) {
  return {
    kind: 'array',
    minimum,
    maximum: 2,
    parameter: {
      parse: readText,
      proposeCompletions(this: Context) {
        return kindCompletions(this.io, accepts);
      },
      placeholder: 'KIND/NAME',
      brief:
        'KIND is a plural, singular or short name, or kind.group, in any case. KIND NAME is also accepted',
    },
  } as const;
}

/** A required argument with fixed completions. */
export function wordArgument(placeholder: string, brief: string, words: readonly string[], maximum = 1) {
  const parameter = { parse: readText, proposeCompletions: () => words, placeholder, brief };
  return { kind: 'array', minimum: 1, maximum, parameter } as const;
}
