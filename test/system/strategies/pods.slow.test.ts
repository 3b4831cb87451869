import { expect, test } from 'vitest';
import { HAS_MOUNTS, runContainers } from '#test/cluster/backups/container.ts';
import { podOf } from './pod-of.ts';
import { describeWith, suiteResources } from './pods.ts';

describeWith(['rclone', 'busybox'], 'the containers of the strategy tests', async () => {
  const { directory } = await suiteResources();

  test.for([
    ['download', 'read-only'],
    ['restore', 'absent'],
  ])(
    'the %s container has a read-only root and no passwd entry, and its claim is %s',
    async ([name, claim], { skip }) => {
      skip(!HAS_MOUNTS, 'needs root and mount namespaces');
      const names = { Name: 'cache', Namespace: 'shop' };
      const variables = { Parameters: { claim: 'backups' }, Release: names, Backup: names };
      const pod = podOf('redis-volume', 'restoreTemplate', variables, {});
      const script = `touch file && rm "$(mktemp)" && echo writable
      mktemp -p /var/tmp 2>&1 | grep -o Read-only
      grep -c . /etc/passwd
      [ "$VOLUME" ] || echo absent
      [ -z "$VOLUME" ] || touch "$VOLUME/file" 2>/dev/null || echo read-only`;
      const containers = pod.containers
        .filter((one) => one.name === name)
        .map((one) => ({ ...one, command: ['sh', '-c', script], args: [] }));
      const [result] = await runContainers(
        { ...pod, containers },
        { 'cache-backup': {} },
        { backups: await directory() },
        { hasPasswdEntry: false },
      );
      expect(result?.output.split('\n')).toEqual(['writable', 'Read-only', '0', claim]);
    },
  );
});
