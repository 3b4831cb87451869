import type { Command } from '@stricli/core';
import type { FlagSyntax } from '#cli/args/argv.ts';
import type { Context, FlagParameter } from '#cli/define-command.ts';

export interface CommandFlags extends FlagSyntax {
  readonly flags: ReadonlyMap<string, FlagParameter>;
}

export function flagsOfCommand({ parameters }: Command<Context>): CommandFlags {
  const flags = new Map(Object.entries(parameters.flags ?? {}));
  const switches = [...flags].flatMap(([name, { kind }]) => (kind === 'boolean' ? [name] : []));
  const letters = Object.entries(parameters.aliases ?? {}).map(
    ([letter, name]) => [letter, String(name)] as const,
  );
  return {
    flags,
    switches: new Set([...switches, 'help']),
    letters: new Map([...letters, ['h', 'help']]),
  };
}
