import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { namesOf } from '#test/cluster/world/api.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { OWN_IMAGE, type Site, testOnSite } from './site.ts';

const SOON = { timeout: 30_000, interval: 200 };

async function testObjects(site: Site): Promise<string[]> {
  const objects = [...(await site.items('jobs')), ...(await site.items('pods'))];
  return namesOf(objects).filter((name) => name.includes('notify-test'));
}

const retryCommand = (output: string): string => /to test again, run minutehand (.*)/.exec(output)[1];

testOnSite(
  'install tests each added or changed chat in a restricted namespace, and exits with 3 if the message fails',
  async (site) => {
    const { url, received, behave } = await startReceiver();
    let seen = 0;
    function newPaths(): string[] {
      const paths = received.slice(seen).map(({ path }) => path);
      seen = received.length;
      return paths.sort();
    }
    await site.createNamespace('minutehand');
    await site.kubectl('label namespace minutehand pod-security.kubernetes.io/enforce=restricted');

    behave({ status: 404, text: 'no_service' });
    const flags = '--slack - --set admissionPolicies.objects=true';
    const dead = await site.minutehand(`install --yes ${flags}`, { input: `${url}/SECRET` });
    expect([dead.code, newPaths()], dead.output).toEqual([3, ['/SECRET']]);
    expect(dead.output).toMatch(/error: .* default \(slack\) failed: the response was 404: no_service/);
    expect(dead.output).toContain('A tick has succeeded.');
    expect(dead.output).not.toContain('SECRET');
    await expect.poll(() => testObjects(site), SOON).toEqual([]);

    behave('take');
    const again = await site.minutehand(retryCommand(dead.output));
    expect([again.code, again.output, newPaths()]).toEqual([0, 'default (slack): sent', ['/SECRET']]);
    await site.install('--slack - --set notifications.alertAfter=1h', { input: `${url}/SECRET` });
    await site.install('--slack - --wait 0s', { input: `${url}/skipped` });
    expect(newPaths()).toEqual([]);

    const moved = await site.minutehand(
      'install --yes --set notifications.url=null,notifications.existingSecret=chat',
    );
    expect([moved.code, moved.output]).toEqual([
      3,
      expect.stringContaining('the Secret minutehand/chat does not exist'),
    ]);
    const keys = ['url', 'a', 'b', 'pager'].map((key) => `--from-literal=${key}=${url}/${key}`);
    await site.kubectl(`create secret generic chat -n minutehand ${keys.join(' ')}`);

    const types = { url: 'slack', a: 'discord', b: 'ntfy', lost: 'teams', pager: 'webhook' };
    const sinks = Object.entries(types).map(([key, type]) => ({
      name: key === 'url' ? 'default' : key,
      type,
      urlFile: `/notifications/${key}`,
    }));
    const file = join(site.server.folder, 'sinks.yaml');
    await writeFile(file, JSON.stringify({ config: { notifications: { sinks } } }));
    await site.pushImage();
    const several = await site.minutehand(
      `install --yes --values ${file} --set image.repository=${OWN_IMAGE}`,
    );
    expect([several.code, newPaths().map((path) => path.split('?')[0])], several.output).toEqual([
      3,
      ['/a', '/b'],
    ]);
    expect(several.output).toContain('The test message was sent to a (discord), b (ntfy).');
    expect(several.output).toContain('the Secret minutehand/chat has no URL in the key lost');
    expect(retryCommand(several.output)).toBe('notify test --in-cluster --sink lost -n minutehand');
    await expect.poll(() => testObjects(site), SOON).toEqual([]);
  },
);

testOnSite('a test that a quota rejects is a warning, and Ctrl-C deletes its Job', async (site) => {
  const { url, received } = await startReceiver();
  await site.install('--set suspend=true');

  for (const resource of ['count/jobs.batch', 'pods']) {
    // No controller fills in the quota's status here.
    const none = { [resource]: '0' };
    await site.kubectl(`create quota full -n minutehand --hard=${resource}=0`);
    const status = JSON.stringify({ status: { hard: none, used: none } });
    await site.kubectl(`patch quota full -n minutehand --subresource=status --type=merge -p ${status}`);
    const output = await site.install('--slack - --wait 5s', { input: `${url}/${resource}` });
    expect(output).toMatch(/warning: .* did not admit the test: .*exceeded quota: full/);
    expect(retryCommand(output)).toBe('notify test --in-cluster --sink default -n minutehand');
    expect(await testObjects(site)).toEqual([]);
    await site.kubectl('delete quota full -n minutehand');
  }

  // A pod with a scheduling gate gets no node.
  const gates = [{ name: 'example.com/never' }];
  const patch = { spec: { jobTemplate: { spec: { template: { spec: { schedulingGates: gates } } } } } };
  await site.kubectl(`patch cronjob minutehand -n minutehand -p ${JSON.stringify(patch)}`);
  const words = [sharedBundle(), 'notify', 'test', '--in-cluster'];
  const child = execa(process.execPath, words, { env: site.env, extendEnv: false, reject: false });
  await expect.poll(() => testObjects(site), SOON).toHaveLength(2);
  child.kill('SIGINT');
  expect(await child).toMatchObject({ exitCode: 1, stdout: expect.stringContaining('interrupted') });
  await expect.poll(() => testObjects(site), SOON).toEqual([]);
  expect(received).toEqual([]);
});
