import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { runInTerminal } from '#test/support/terminal.ts';
import { type Site, testOnSite } from './site.ts';

const URL = 'https://hooks.example/services/SECRET';
const QUESTION = "May alerts quote the job's log? [y/N]";

/** Runs `install` on a pseudo-terminal. */
function installAnswering(site: Site, flags: string, { podLogs = '', confirmation = 'y' } = {}) {
  const command = `'${process.execPath}' '${sharedBundle()}' install --wait 0s ${flags}`;
  const env = { ...site.env, PATH: `${site.env.PATH}:/usr/bin:/bin` };
  const answers = { 'URL (not shown):': URL, [QUESTION]: podLogs, 'Continue? [y/N]': confirmation };
  return runInTerminal(command, answers, { env, extendEnv: false });
}

testOnSite(
  'on a terminal, install hides the typed URL, asks about logs before the preview, and writes only after a yes',
  async (site) => {
    const before = await site.state();
    const declined = await installAnswering(site, '--slack -', { confirmation: '' });
    expect([declined.code, declined.output]).toEqual([1, expect.stringContaining('nothing was changed')]);
    expect(declined.output).toMatch(
      /every pod.*all sinks and the run\shistory.*\[y\/N\].*read logs in +no namespace/s,
    );
    expect(await site.state()).toBe(before);

    const accepted = await installAnswering(site, '--slack -', { podLogs: 'y' });
    expect(accepted.code, accepted.output).toBe(0);
    expect(accepted.output).toMatch(/Can read logs in +ALL namespaces/);
    expect(await site.values()).toMatchObject({
      notifications: { type: 'slack', url: URL },
      health: { enabled: true, podLogs: true },
    });
    expect(declined.output + accepted.output).not.toContain('SECRET');
  },
);

testOnSite(
  'install asks about logs only for a first chat without health.podLogs, and stores a no',
  async (site) => {
    const file = join(site.server.folder, 'logs.yaml');
    await writeFile(file, 'health: { podLogs: false }');
    async function asks(flags: string, confirmation: string) {
      const { output } = await installAnswering(site, flags, { confirmation });
      expect(output).toContain('Can read logs in');
      return output.includes(QUESTION);
    }

    for (const flags of [
      '--dry-run',
      '--set health.podLogs=false',
      `--values ${file}`,
      '--set notifications.type=webhook',
    ])
      expect(await asks(`--slack - ${flags}`, 'n'), flags).toBe(false);
    expect(await asks('--slack - --yes', 'n')).toBe(false);
    expect((await site.values()).health).toEqual({ enabled: true });
    expect(await asks('--slack - --set notifications.type=teams', 'n')).toBe(false);

    expect(await asks('--set notifications.url=null', 'y')).toBe(false);
    expect(await asks('--set notifications.existingSecret=chat', 'y')).toBe(true);
    expect((await site.values()).health).toEqual({ enabled: true, podLogs: false });
    await site.install('--set notifications.existingSecret=null --wait 0s');
    expect(await asks('--slack -', 'n')).toBe(false);
  },
);
