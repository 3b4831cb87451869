import { expect, test } from 'vitest';
import { get, kubectl, SYSTEM } from '#test/system/node/support/cluster.ts';
import { helm, minutehandWithoutConfig } from '#test/system/node/support/installation.ts';
import { receivedMessages } from '#test/system/node/support/servers.ts';
import { runTickPod } from '#test/system/node/support/tick-pod.ts';

export function defineTickPods(): void {
  test('the namespace enforces the restricted Pod Security level', async () => {
    await expect(kubectl(`run plain --image=plain --dry-run=server -n ${SYSTEM}`)).rejects.toThrow(
      'violates PodSecurity "restricted',
    );
  });

  test('a tick succeeds with its mounted token and configuration', async () => {
    const { pod, log } = await runTickPod('first');
    expect(pod.status.containerStatuses).toMatchObject([{ state: { terminated: { exitCode: 0 } } }]);
    expect(log).not.toMatch(/forbidden|"level":"(warn|error)/);
    expect((await get(`lease/minutehand -n ${SYSTEM}`)).spec.renewTime).toBeDefined();
  });

  test('helm test delivers a message to the notification sink', async () => {
    await helm('test');
    expect(await receivedMessages()).toMatchObject([{ test: true }]);
  });

  test('notify test --in-cluster delivers a message from the own image', async () => {
    const before = await receivedMessages();
    expect(await minutehandWithoutConfig('notify test --in-cluster')).toBe('default (webhook): sent');
    expect((await receivedMessages()).slice(before.length)).toMatchObject([{ test: true }]);
  });
}
