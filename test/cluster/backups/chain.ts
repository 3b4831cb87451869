import { BACKUP_CLASS, PLAN } from '#backups/api/resources.ts';
import { endJobs } from '#test/cluster/built-in/end-pods.ts';
import { until } from '#test/cluster/support/until.ts';
import { MERGE, mustRequest, pathOf, remove } from '#test/cluster/world/api.ts';
import type { Write } from '#test/cluster/world/command-line.ts';
import { backupJobs, jobs, minutehand, PLAN_NAME, restoreJobs, type Tenant, tick } from './world.ts';

/** Simulates the scheduler and kubelet for every Job of the tenant. */
export function endPods({ server, namespace }: Tenant): Promise<void> {
  return endJobs(server, namespace, () => true);
}

async function phases(tenant: Tenant): Promise<string> {
  const orders = [...(await backupJobs(tenant)), ...(await restoreJobs(tenant))];
  return orders.map(({ status }) => String(status['phase'] ?? '-')).join(' ');
}

export interface Step {
  readonly did: string;
  readonly code: number;
  /** The phases of the BackupJobs, followed by those of the RestoreJobs. */
  readonly phases: string;
  readonly jobs: number;
}

async function step(tenant: Tenant, did: string): Promise<Step> {
  const { code, stdout, stderr } = await tick(tenant);
  if (code !== 0) throw new Error(`${did} ended with ${code}:\n${stdout}${stderr}`);
  return { did, code, phases: await phases(tenant), jobs: (await jobs(tenant)).length };
}

/** Runs a backup from the Plan's slot to its end, with one tick per step. */
export async function backUp(tenant: Tenant): Promise<readonly Step[]> {
  const started = await step(tenant, 'the Plan fires');
  await endPods(tenant);
  const ended = await step(tenant, 'the end is recorded');
  return [started, ended, await step(tenant, 'nothing is left')];
}

export async function restore(tenant: Tenant, backup: string): Promise<readonly Step[]> {
  const made = await minutehand(tenant, 'restore', `backup/${backup}`, '--yes', '--without-undo');
  if (made.code !== 0) throw new Error(made.stdout + made.stderr);
  const started = await step(tenant, 'the Job is created');
  await endPods(tenant);
  return [started, await step(tenant, 'the end is recorded')];
}

/** Replaces the strategies of a class with this entry. */
export async function editClass({ server }: Tenant, name: string, strategy: object): Promise<void> {
  const where = { type: BACKUP_CLASS, namespace: '', name };
  await mustRequest(server, 'PATCH', pathOf(where), { spec: { strategies: [strategy] } }, MERGE);
}

export async function deletePlan(tenant: Tenant): Promise<void> {
  const { server, namespace } = tenant;
  await remove(server, { type: PLAN, namespace, name: PLAN_NAME });
  await until('what the Plan owned is gone', async () => {
    const taken = (await jobs(tenant)).filter(({ name }) => name.endsWith('-backup'));
    const left = [...(await backupJobs(tenant)), ...taken];
    return left.length === 0 ? true : undefined;
  });
}

class Killed extends Error {}

/** Runs a tick that is killed after `most` writes, and returns them. */
async function killedTick(tenant: Tenant, most: number): Promise<readonly Write[]> {
  const written: Write[] = [];
  try {
    await tick(tenant, (write) => {
      if (written.length === most) throw new Killed('killed');
      written.push(write);
    });
  } catch (error) {
    if (!(error instanceof Killed)) throw error;
  }
  return written;
}

const MOST_TICKS = 40;

/**
 * Runs ticks that are each killed after one write until nothing is left, and returns the writes. A tick that only
 * repeats the previous write is allowed one more.
 */
export async function tickOneWriteAtATime(tenant: Tenant): Promise<readonly string[]> {
  const lines: string[] = [];
  let most = 1;
  for (let count = 0; count < MOST_TICKS; count += 1) {
    const written = (await killedTick(tenant, most)).map(({ verb, key }) => `${verb} ${key.kind}`);
    const [last] = written.slice(-1);
    if (last === undefined) return lines;
    most = last === lines.at(-1) ? most + 1 : 1;
    lines.push(...written);
    await endPods(tenant);
  }
  throw new Error(`it never comes to an end:\n${lines.join('\n')}`);
}
