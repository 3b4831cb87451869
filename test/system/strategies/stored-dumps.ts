import { expect } from 'vitest';
import { type Claims, type Image, runContainers, type Secrets } from '#test/cluster/backups/container.ts';
import { podOf } from './pod-of.ts';

interface Site {
  readonly strategy: string;
  readonly parameters: Record<string, string>;
  readonly secrets: Secrets;
  readonly directory: string;
  readonly claims?: Claims;
  readonly image?: Image;
}

/** Runs the pods of a strategy for the application "db". A directory stands in for the storage. */
export function podsOf({ strategy, parameters, secrets, directory, claims, image }: Site) {
  const names = { Name: 'db', Namespace: 'shop', UID: '', Record: '' };
  async function run(template: string, own: Record<string, string>, Check = '') {
    const variables = {
      Parameters: { bucket: 'unused', ...parameters, ...own },
      Release: names,
      BackupJob: names,
      Application: { kind: 'StatefulSet' },
      Backup: { ...names, ApplicationRef: { Name: 'db', Kind: 'StatefulSet' } },
      RestoreJob: { Parameters: own },
      Verify: { Check },
    };
    const standIns = {
      upload: `for f in dump roles; do [ ! -f $f ] || cp $f ${directory}; done`,
      download: `cp ${directory}/* .`,
    };
    const results = await runContainers(
      podOf(strategy, template, variables, standIns),
      secrets,
      claims,
      image,
    );
    const { exitCode, message, output } = results.find(({ name }) => !name.endsWith('load')) ?? results[0];
    return { ok: exitCode === 0, exitCode, message, output };
  }
  return {
    backUp: (own = {}) => run('template', own),
    restore: (own = {}) => run('restoreTemplate', own),
    verify: (check = '', own = {}) => run('verifyTemplate', own, check),
  };
}

export const passes = (text = '') => ({ ok: true, message: expect.stringContaining(text) });
export const fails = (text: string) => ({ ok: false, message: expect.stringContaining(text) });
