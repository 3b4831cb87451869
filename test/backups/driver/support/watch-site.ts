import { instant } from '#core/time/instant.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { faultyStore } from '#test/system/properties/support/faulty-store.ts';
import type { BackupCluster } from './site.ts';

/** Runs commands on a site, with a run history and a notification sink in memory. */
export function watchSite(site: BackupCluster, config: object = {}) {
  const notifications = { sinks: [{ name: 'ops', type: 'webhook', urlEnv: 'HOOK' }], remindAfter: 'never' };
  /** The status of each notification. */
  const events: string[] = [];
  async function run(line: string): Promise<string> {
    const store = faultyStore(site.store, async (write) => site.intercept?.(write));
    const { stdout, stderr } = await runMinutehand([...line.split(' '), '--config', 'config.yaml'], {
      env: { HOOK: 'http://hook.example/' },
      clock: () => site.now * 1000,
      readText: async () =>
        JSON.stringify({ lease: 'minutehand/minutehand', jobDriver: 'manage', notifications, ...config }),
      openCluster: async () => ({ ok: true, store: { ...store, diagnostics: () => [] } }),
      push: async ({ body }) => {
        events.push(...JSON.parse(String(body)).events.map(({ status }) => status));
        return { state: 'taken' };
      },
    });
    return stdout || stderr;
  }
  function tick(minutes = 1): Promise<string> {
    site.now = instant(site.now + 60 * minutes);
    return run('reconcile');
  }
  return { run, tick, events };
}
