import { expect, test } from 'vitest';
import { apply, endOf, get, kubectl, list, SHOP } from '#test/system/node/support/cluster.ts';
import { minutehand, tickUntil } from '#test/system/node/support/installation.ts';
import { podSpec, shell } from '#test/system/node/support/manifests.ts';

/** Runs a Job to its end, and until none of its pods is running or has a finalizer. */
async function runJob(name: string, spec: object, script: string, restartPolicy = 'Never') {
  const template = { spec: podSpec(shell(script), { restartPolicy }) };
  await apply({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name },
    spec: { managedBy: 'minutehand.dev/job', template, ...spec },
  });
  const end = await tickUntil(`the Job ${name} ends`, async () => endOf(await get(`job/${name}`)));
  const pods = await list(`pods -l job-name=${name}`);
  for (const { metadata, status } of pods) {
    expect(metadata.finalizers).toBeUndefined();
    expect(status.phase).toMatch(/Succeeded|Failed/);
  }
  return { end, status: (await get(`job/${name}`)).status };
}

export function defineManagedJobs(): void {
  test('an Indexed Job runs each index once', async () => {
    const spec = { completionMode: 'Indexed', completions: 2, parallelism: 2 };
    const { end, status } = await runJob('shards', spec, 'echo "index $JOB_COMPLETION_INDEX on $(hostname)"');
    expect({ end, status }).toMatchObject({
      end: { type: 'Complete' },
      status: { succeeded: 2, completedIndexes: '0,1' },
    });
    expect((await kubectl('logs -l job-name=shards')).split('\n').sort()).toEqual([
      'index 0 on shards-0',
      'index 1 on shards-1',
    ]);
  });

  test('a failure policy fails the Job by its exit code', async () => {
    const podFailurePolicy = {
      rules: [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [42] } }],
    };
    const result = await runJob(
      'fatal',
      { podFailurePolicy },
      'echo no input >/dev/termination-log; exit 42',
    );
    expect(result).toMatchObject({
      end: { type: 'Failed', reason: 'PodFailurePolicy' },
      status: { failed: 1 },
    });
    expect(await minutehand(`explain job/fatal -n ${SHOP}`)).toMatch(/exited with 42.*no input/);
  });

  test('container restarts reach the backoff limit, and the condition keeps the cause', async () => {
    const { end, status } = await runJob('looping', { backoffLimit: 1 }, 'exit 7', 'OnFailure');
    expect(end).toMatchObject({ type: 'Failed', reason: 'BackoffLimitExceeded' });
    expect(end.message).toContain('exited with 7');
    expect(status.failed).toBe(1);
  });

  test('a deadline stops the pod', async () => {
    const result = await runJob('slow', { activeDeadlineSeconds: 20 }, 'sleep 3600');
    expect(result).toMatchObject({
      end: { type: 'Failed', reason: 'DeadlineExceeded' },
      status: { failed: 1 },
    });
  });
}
