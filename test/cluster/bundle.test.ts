import { spawnSync } from 'node:child_process';
import { beforeAll, describe, expect, test } from 'vitest';
import type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { DEFRAG, expectedText, FAN_OUT, manifestsOf } from './examples/cases.ts';
import { mustKubectl } from './examples/must-kubectl.ts';
import { applyExample } from './examples/plant.ts';
import { shapeOf } from './readme/shape.ts';
import { installPolicies } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { createNamespace } from './world/api.ts';

/** The prefix of each type of change in the text output. */
const SIGNS = { creates: '+', deletes: '-', statuses: '~', events: '*' } as const;

/** Runs the bundle as a child process. */
async function minutehand(verb: string, ...flags: readonly string[]): Promise<string> {
  const { kubeconfig } = await sharedServer();
  const argv = [sharedBundle(), verb, '--kubeconfig', kubeconfig, ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, argv, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`minutehand ${argv.slice(1).join(' ')} ended with ${status}:\n${stderr}`);
  return stdout;
}

async function kubectl(...args: readonly string[]): Promise<string> {
  return mustKubectl(await sharedServer(), args);
}

/** Counts the changes in the text output by prefix. */
function countSigns(text: string): Readonly<Record<string, number>> {
  return Object.fromEntries(
    Object.entries(SIGNS).map(([name, sign]) => [
      name,
      text.split('\n').filter((line) => line.startsWith(`    ${sign} `)).length,
    ]),
  );
}

/** The examples' dates may be in the future, for which kubectl prints an age of `<invalid>`. */
function shapeOfDays(text: string): readonly string[] {
  return shapeOf(text.replaceAll('<invalid>', '0s'));
}

/** The rows of the table of events that `kubectl describe` ends with. */
async function eventsOf(namespace: string, name: string): Promise<readonly string[]> {
  const [, table = ''] = (await kubectl('describe', '-n', namespace, name)).split('\nEvents:\n');
  return shapeOfDays(table)
    .slice(2)
    .map((line) => line.trim());
}

describeOnServer('the bundled CLI', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    await installPolicies(server);
    for (const one of [DEFRAG, FAN_OUT]) {
      await createNamespace(server, one.namespace);
      await applyExample(server, manifestsOf(one));
    }
  });

  describe('on the policies of examples/etcd-defrag', () => {
    const { namespace, now } = DEFRAG;

    test("reconcile prints the example's expected plan and the number of applied changes", async () => {
      const plan = expectedText(DEFRAG, 'plan.txt');
      const end = 'This is a plan: nothing was written.\n';
      expect(plan.endsWith(end)).toBe(true);
      expect(countSigns(plan)).toEqual({ creates: 1, deletes: 1, statuses: 2, events: 2 });
      const said = await minutehand('reconcile', '-n', namespace, '--now', now);
      expect(said).toBe(`${plan.slice(0, -end.length)}6 changes applied.\n`);
    });

    test('a second reconcile has nothing to do', async () => {
      const said = await minutehand('reconcile', '-n', namespace, '--now', now);
      expect(said).toMatch(/^Nothing to do for 3 schedules: /);
    });

    test("kubectl describe shows the tick's events", async () => {
      expect(await eventsOf(namespace, 'etcddefragpolicies/nightly')).toEqual([
        'Normal StampedRun AGE minutehand created nightly-1795921200 for slot TIME',
      ]);
      expect(await eventsOf(namespace, 'etcddefragpolicies/quota')).toEqual([
        'Normal ConcurrencyForbidden AGE minutehand slot TIME was skipped: quota-1795920300 is still active',
      ]);
    });
  });

  describe('on the schedules of examples/snapshot-fan-out', () => {
    const { namespace, now } = FAN_OUT;

    test('reconcile prints one line per planned change, and the total', async () => {
      const flags = ['-n', namespace, '--now', now];
      const { counts } = JSON.parse(await minutehand('plan', ...flags, '-o', 'json')) as ChangeSetDocument;
      const { creates, deletes, statuses, events } = counts;
      const said = await minutehand('reconcile', ...flags);
      expect(countSigns(said)).toEqual({ creates, deletes, statuses, events });
      const sum = creates + deletes + statuses + events;
      expect(sum).toBeGreaterThan(2);
      expect(said).toMatch(new RegExp(`\n\n${sum} changes applied\\.\n$`));
    });

    test("kubectl describe shows the tick's events", async () => {
      expect(await eventsOf(namespace, 'snapshotschedules/mail-hourly')).toEqual([
        expect.stringMatching(
          /^Normal OtherRunActive AGE minutehand Waiting for a run .*: mail-before-move /,
        ),
      ]);
      expect(await eventsOf(namespace, 'snapshotschedules/metrics-hourly')).toEqual([
        expect.stringMatching(/^Normal ReplacedActiveRun AGE minutehand Cancelled for slot TIME: metrics-/),
      ]);
    });
  });

  test('kubectl get fills the printer columns of both kinds', async () => {
    const said = await kubectl('get', 'etcddefragpolicies,snapshotschedules', '-A');
    console.log(said);
    const defrag = 'vault-a etcddefragpolicy.etcd-operator.cozystack.io';
    const snapshot = 'shop snapshotschedule.kopiur.home-operations.com';
    expect(shapeOfDays(said)).toEqual([
      'NAMESPACE NAME CLUSTER SCHEDULE SUSPEND STATE LAST SCHEDULE AGE',
      `${defrag}/monthly-full archive 30 2 1 * * true Suspended AGE AGE`,
      `${defrag}/nightly kv CRON_TZ=Europe/Berlin 0 4 * * * Scheduled AGE AGE`,
      `${defrag}/quota kv */15 * * * * Scheduled AGE AGE`,
      '',
      'NAMESPACE NAME CONFIG SCHEDULE SUSPENDED STATE LAST NEXT AGE',
      `${snapshot}/critical-nightly 0 3 * * * Scheduled AGE TIME AGE`,
      `${snapshot}/mail-hourly mail 7 * * * * Scheduled AGE TIME AGE`,
      `${snapshot}/metrics-hourly metrics 7 * * * * Scheduled AGE TIME AGE`,
    ]);
  });
});
