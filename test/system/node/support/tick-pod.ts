import { expect } from 'vitest';
import { endOf, eventually, get, kubectl, list, SYSTEM } from './cluster.ts';

/**
 * Runs the pod of the chart's CronJob once, expects it to succeed, and returns it with its log. The deadlines are
 * removed, because an emulator can need longer for its first run of a program or while other pods run.
 */
export async function runTickPod(name: string) {
  const { spec } = (await get(`cronjob/minutehand -n ${SYSTEM}`)).spec.jobTemplate;
  delete spec.activeDeadlineSeconds;
  delete spec.template.spec.activeDeadlineSeconds;
  const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name }, spec };
  await kubectl(`create -f - -n ${SYSTEM}`, JSON.stringify(job));
  const end = await eventually(`the tick ${name} ends`, async () =>
    endOf(await get(`job/${name} -n ${SYSTEM}`)),
  );
  const log = await kubectl(`logs job/${name} -n ${SYSTEM}`);
  expect(end.type, log).toBe('Complete');
  const [pod] = await list(`pods -l job-name=${name} -n ${SYSTEM}`);
  return { pod, log };
}
