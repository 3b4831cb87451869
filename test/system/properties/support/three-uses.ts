import { writeFile } from 'node:fs/promises';
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { dailySchedule } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

export const NAMESPACES = ['shop', 'wiki'];

/** 06:00 UTC is 15:00 in Tokyo and 01:00 in Bogota. */
export const scenarios = fc.record({
  config: fc.record(
    {
      defaults: fc.record({ timeZone: fc.constantFrom('UTC', 'Asia/Tokyo', 'America/Bogota') }),
      namespaces: fc.subarray(NAMESPACES, { minLength: 1 }),
      backupPlan: fc.constantFrom('manage', 'manage', 'off'),
      cronJob: fc.constantFrom('observe', 'observe', 'off'),
      selector: fc.constantFrom('tier', 'tier=gold'),
    },
    { requiredKeys: [] },
  ),
  args: fc.constantFrom([], [], ['-l', 'tier=silver'], ['--selector=tier']),
  schedules: fc
    .array(
      fc.tuple(
        fc.constantFrom('Plan', 'CronJob'),
        fc.constantFrom(6, 6, 15, 1),
        fc.constantFrom(...NAMESPACES),
        fc.constantFrom('gold', 'silver'),
      ),
      { minLength: 6, maxLength: 10 },
    )
    .map((all) =>
      all.map(([kind, hour, namespace, tier], index) =>
        dailySchedule(kind, hour, { name: `s${index}`, namespace, labels: { tier } }),
      ),
    ),
});

interface Cluster {
  /** The kubeconfig files of a user and of the ticks. */
  readonly user: string;
  readonly account: string;
  /** The manifests of the installation. */
  readonly manifests: string;
  readonly config: string;
  /** Deletes all runs, and returns their names. */
  readonly takeRuns: () => Promise<string[]>;
}

const drawn = (names: string[]) => names.flatMap((name) => /^s\d/.exec(name)?.[0] ?? []).sort();

/** Checks that every use predicts which schedules the installed tick starts at 06:00 UTC. Returns their number. */
export async function expectOneAnswer({ args, schedules }, cluster: Cluster, today: number): Promise<number> {
  const cwd = await temporaryFolder({
    'config.yaml': cluster.config,
    'base.yaml': cluster.manifests,
    'schedules.json': list(...schedules),
  });
  const at = (days: number, time: string) =>
    `--now ${new Date(today + days * 86_400_000).toISOString().slice(0, 11)}${time}Z`;
  const [before, due] = [at(2, '05:30:00'), at(2, '06:00:20')];
  async function run(line: string) {
    const { code, stdout, stderr } = await runMinutehand(line.trim().split(' '), { cwd });
    expect(code, `${line}\n${stderr}`).toBe(0);
    return stdout;
  }
  async function tick(
    now: string,
    how = `--config config.yaml --kubeconfig ${cluster.account} ${args.join(' ')}`,
  ) {
    await run(`reconcile ${now} ${how}`);
    return drawn(await cluster.takeRuns());
  }
  const starting = async (line: string, starts: (schedule) => unknown) =>
    drawn(
      JSON.parse(await run(`${line} -o json`))
        .schedules.filter(starts)
        .map(({ name }) => name),
    );
  const fires = ({ verdict }) => verdict.code === 'fired';
  const [user, files] = [`--kubeconfig ${cluster.user}`, '-f base.yaml -f schedules.json'];

  await tick(before);
  await writeFile(`${cwd}/capture.json`, await run(`capture ${user} ${due}`));
  const answers = {
    plan: await starting(`plan ${user} ${due}`, fires),
    capture: await starting('plan --from capture.json', fires),
    next: await starting(`next ${user} ${before} --for 1h`, ({ slots }) => slots.length),
    nextInFiles: await starting(`next ${files} ${before} --for 1h`, ({ slots }) => slots.length),
    simulate: await starting(`simulate ${user} ${before} --for 1h`, ({ runs }) => runs),
    diff: await starting(
      `diff ${files} --base base.yaml ${before} --window 1h`,
      ({ firings }) => firings.after,
    ),
  };
  const started = await tick(due);
  await tick(at(3, '05:30:00'));
  const all = { ...answers, oneShot: await tick(at(3, '06:00:20'), user) };
  expect(all).toEqual(Object.fromEntries(Object.keys(all).map((use) => [use, started])));
  return started.length;
}
