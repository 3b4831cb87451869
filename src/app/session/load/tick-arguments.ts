/** Reads the command line of a CronJob that runs ticks. */

import { parseSettingFlags, type TickFlags } from '#app/session/config/overrides.ts';
import type { Ports, TickArguments } from '#app/session/ports.ts';
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import type { Json } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt } from '#core/object/value-at.ts';

export type TickParser = Pick<Ports, 'parseTickArguments'>;

/** `unchecked`: the host has no parser. `flags` then has what can be read without it, as for an invalid line. */
export type CommandLine = { readonly flags: TickFlags } & (TickArguments | { readonly state: 'unchecked' });

/** Replaces `$(NAME)` as the kubelet does, which leaves it if the container has no such variable. */
function expandVariables(word: string, container: Json | undefined): string {
  return word.replace(/\$\$|\$\(([^)]+)\)/g, (reference, name: string | undefined) => {
    if (name === undefined) return '$';
    const variable = itemsAt(container, 'env').findLast((one) => textAt(one, 'name') === name);
    if (variable === undefined)
      return itemsAt(container, 'envFrom').length > 0 ? PLACEHOLDER_PREFIX + name : reference;
    const value = textAt(variable, 'value') ?? '';
    const isUnknown = memberAt(variable, 'valueFrom') !== undefined || value.includes('$(');
    return isUnknown ? PLACEHOLDER_PREFIX + name : value;
  });
}

/** Flux substitutes `${NAME}` in a manifest before it reaches a cluster. */
function maskSubstitutions(word: string): string {
  return word.replace(/\$\{(\w+)[^}]*\}/g, `${PLACEHOLDER_PREFIX}$1`);
}

/** Whether the arguments go to this program, and not to a shell or another wrapper. */
export function takesArguments(container: Json | undefined): boolean {
  const program = itemsAt(container, 'command').at(-1);
  return program === undefined || /(^|\/)minutehand(\.mjs)?$/.test(String(program));
}

/** Most installations have no flags of their own, and need not load the parser. */
function isStandard(args: readonly string[]): boolean {
  return args.length === 0 || args.join('\n') === 'reconcile\n--config\n/config/config.yaml';
}

/** @param isApplied the container was read from a cluster */
export async function readCommandLine(
  { parseTickArguments }: TickParser,
  container: Json | undefined,
  isApplied: boolean,
): Promise<CommandLine> {
  const expanded = itemsAt(container, 'args').map((word) => expandVariables(String(word), container));
  const args = isApplied ? expanded : expanded.map(maskSubstitutions);
  const flags = parseSettingFlags(args);
  if (isStandard(args) || !takesArguments(container)) return { state: 'valid', flags };
  if (parseTickArguments === undefined) return { state: 'unchecked', flags };
  return { flags, ...(await parseTickArguments(args)) };
}
