import type { DefinedCommand } from './define-command.ts';

type Loaders = Readonly<Record<string, () => Promise<{ readonly command: DefinedCommand }>>>;

/** The commands, grouped as in the help. Each is loaded on demand to keep start-up fast. */
export const COMMAND_GROUPS: Readonly<Record<string, Loaders>> = {
  'Find a failure': {
    status: () => import('./command/status.ts'),
    explain: () => import('./command/explain.ts'),
    logs: () => import('./command/logs.ts'),
    coverage: () => import('./command/coverage.ts'),
  },
  'Check a change': {
    diff: () => import('./command/diff.ts'),
    validate: () => import('./command/validate.ts'),
    next: () => import('./command/next.ts'),
    timeline: () => import('./command/timeline.ts'),
    simulate: () => import('./command/simulate.ts'),
  },
  'Back up and restore': {
    run: () => import('./command/run.ts'),
    get: () => import('./command/get.ts'),
    verify: () => import('./command/verify.ts'),
    restore: () => import('./command/restore.ts'),
    download: () => import('./command/download.ts'),
    import: () => import('./command/import.ts'),
    delete: () => import('./command/delete.ts'),
  },
  'Run ticks and control schedules': {
    install: () => import('./command/install.ts'),
    plan: () => import('./command/plan.ts'),
    reconcile: () => import('./command/reconcile.ts'),
    suspend: () => import('./command/suspend.ts'),
    resume: () => import('./command/resume.ts'),
    mute: () => import('./command/mute.ts'),
    backfill: () => import('./command/backfill.ts'),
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
