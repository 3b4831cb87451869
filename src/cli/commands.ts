import type { DefinedCommand } from './define-command.ts';

type Loaders = Readonly<Record<string, () => Promise<{ readonly command: DefinedCommand }>>>;

/** The commands, grouped as in the help. Each is loaded on demand to keep start-up fast. */
export const COMMAND_GROUPS: Readonly<Record<string, Loaders>> = {
  'Basic commands': {
    reconcile: () => import('./command/reconcile.ts'),
    plan: () => import('./command/plan.ts'),
  },
  'Review commands': {
    diff: () => import('./command/diff.ts'),
    validate: () => import('./command/validate.ts'),
  },
  'Inspection commands': {
    status: () => import('./command/status.ts'),
    coverage: () => import('./command/coverage.ts'),
    next: () => import('./command/next.ts'),
    timeline: () => import('./command/timeline.ts'),
    simulate: () => import('./command/simulate.ts'),
    explain: () => import('./command/explain.ts'),
    get: () => import('./command/get.ts'),
  },
  'Manual commands': {
    run: () => import('./command/run.ts'),
    restore: () => import('./command/restore.ts'),
    verify: () => import('./command/verify.ts'),
    import: () => import('./command/import.ts'),
    download: () => import('./command/download.ts'),
    delete: () => import('./command/delete.ts'),
    backfill: () => import('./command/backfill.ts'),
    suspend: () => import('./command/suspend.ts'),
    resume: () => import('./command/resume.ts'),
    adopt: () => import('./command/adopt.ts'),
  },
  'Other commands': {
    capture: () => import('./command/capture.ts'),
    notify: () => import('./command/notify.ts'),
    completion: () => import('./command/completion.ts'),
    version: () => import('./command/version.ts'),
  },
};

export function isCommand(name: string): boolean {
  return Object.values(COMMAND_GROUPS).some((group) => Object.hasOwn(group, name));
}

/** Loads the named command, or all commands if none has that name. */
export async function loadCommands(name?: string): Promise<ReadonlyMap<string, DefinedCommand>> {
  const all = Object.values(COMMAND_GROUPS).flatMap((group) => Object.entries(group));
  const named = all.filter(([key]) => key === name);
  const loading = (named.length > 0 ? named : all).map(
    async ([key, load]) => [key, (await load()).command] as const,
  );
  return new Map(await Promise.all(loading));
}
