import { expect } from 'vitest';
import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { OWN_IMAGE, type Site, testOnSite, WITHOUT_COLLECTOR } from './site.ts';

/** Runs the summary's pod with the chart's account, and returns its log. */
async function sendSummary(site: Site, job: string): Promise<string> {
  await site.kubectl(`create job ${job} --from=cronjob/minutehand-summary -n minutehand`);
  return site.logOf(job);
}

testOnSite(
  "the chart's summary runs with the stored program and an own image, and is no installation",
  async (site) => {
    const { url, received } = await startReceiver();
    const lastMessage = (): string => JSON.parse(String(received.at(-1)?.body)).text;
    await site.createNamespace('shop');
    await site.kubectl('create cronjob report -n shop --image=busybox --schedule=@yearly');
    await site.kubectl('patch cronjob report -n shop -p {"spec":{"suspend":true}}');
    await site.kubectl('create cronjob audit -n shop --image=busybox --schedule=@yearly');
    await site.kubectl('create secret generic login -n shop --from-literal=user=a');
    await site.kubectl('set env cronjob/audit --from=secret/login -n shop');
    const values = `--set notifications.url=${url} --set notifications.summary=@weekly`;
    const refused = await site.minutehand(`install --yes ${values} --set notifications.type=webhook`);
    expect(refused.output).toContain('notifications.summary needs a chat sink');
    const invalid = await site.minutehand(
      `install --dry-run ${values} --set notifications.summary=@fortnightly`,
    );
    expect(invalid.output).toContain('notifications.summary is invalid');
    expect((await site.minutehand(`install --dry-run ${values}`)).output).toContain(
      'a summary at @weekly UTC',
    );

    await site.install(values);
    // The account may not read Secrets, which must not make the week incomplete.
    expect(await sendSummary(site, 'first')).toMatch(/^default \(slack\): sent\n.*could not be read: Secret/);
    expect(lastMessage()).toMatch(
      /no runs\*\n2 schedules: 0 runs succeeded\.\nLast successful tick: \S+\nMinutehand was installed on .*\nSuspended: `CronJob shop\/report`$/,
    );
    const preview = await site.minutehand('notify summary --dry-run');
    expect(preview.output).toMatch(/Last successful tick.*shop\/report/s);
    const advice = (await site.minutehand('notify summary')).output;
    const [run] = /run cronjob\S+ -n minutehand/.exec(advice);
    const sent = received.length;
    expect((await site.minutehand(`${run} --wait 90s`)).code).toBe(0);
    expect(received).toHaveLength(sent + 1);
    const suspension = await site.minutehand('suspend --all -n minutehand');
    expect(suspension.output).toContain('minutehand-summary was left out');

    await site.pushImage();
    await site.mustHelm(
      `upgrade minutehand charts/minutehand --reuse-values --set image.repository=${OWN_IMAGE},shards=2`,
    );
    await sendSummary(site, 'second');
    expect(lastMessage()).toMatch(/the record is incomplete.*No successful tick is recorded/s);
    const annotate = (shard: number, time: string) =>
      site.kubectl('create -f -', {
        apiVersion: 'coordination.k8s.io/v1',
        kind: 'Lease',
        metadata: {
          name: `minutehand-${shard}`,
          namespace: 'minutehand',
          annotations: { [LAST_COMPLETED_ANNOTATION]: time },
        },
      });
    await annotate(0, new Date().toISOString());
    await annotate(1, '2026-01-01T00:00:00Z');
    await sendSummary(site, 'third');
    expect(lastMessage()).toContain('Last successful tick: 2026-01-01T00:00:00Z. Ticks have stopped');
  },
  WITHOUT_COLLECTOR,
);
