import { createWithStatus, writeOperatorStatus } from '#test/cluster/health/operators.ts';
import { NAME, ownedBy, type Site } from '#test/cluster/health/site.ts';
import { DAY, HOUR, MINUTE, type Situation, TOO_LONG } from '#test/cluster/health/situation.ts';
import { OPERATOR_TYPES } from '#test/cluster/health/types.ts';

const { cronWorkflow: CRON_WORKFLOW, workflow: WORKFLOW } = OPERATOR_TYPES;
const WORKFLOW_SPEC = { workflowTemplateRef: { name: 'export' } };

function cronWorkflow(site: Site, lastSlot: number, status: object, spec: object = {}, updated = lastSlot) {
  const object = {
    spec: { schedules: [site.daily()], workflowSpec: WORKFLOW_SPEC, ...spec },
    status: { phase: 'Active', lastScheduledTime: site.time(lastSlot), succeeded: 20, failed: 0, ...status },
  };
  return createWithStatus(site, CRON_WORKFLOW, object, -30 * DAY, updated);
}

async function workflow(site: Site, slot: number, phase: string, message?: string, takes = 2 * MINUTE) {
  const name = `${NAME}-${site.slot + slot}`;
  const metadata = {
    name,
    labels: { 'workflows.argoproj.io/cron-workflow': NAME },
    annotations: { 'workflows.argoproj.io/scheduled-time': site.time(slot) },
    ...ownedBy(await site.get(CRON_WORKFLOW)),
  };
  const active = ['Pending', 'Running'].includes(phase);
  const status = {
    phase,
    message,
    startedAt: site.time(slot),
    ...(!active && { finishedAt: site.time(slot + takes) }),
  };
  const { uid } = (await createWithStatus(site, WORKFLOW, { metadata, spec: WORKFLOW_SPEC, status }, slot))
    .metadata;
  if (active)
    await writeOperatorStatus(site, slot, CRON_WORKFLOW, NAME, { active: [{ kind: 'Workflow', name, uid }] });
}

/** The slot has failed before a Workflow was created. */
async function notSubmitted(site: Site, type: string, message: string): Promise<void> {
  await cronWorkflow(site, -DAY, { conditions: [{ type, status: 'True', message }] }, {}, 0);
  await workflow(site, -DAY, 'Succeeded');
}

export const ARGO_WORKFLOWS: readonly Situation[] = [
  {
    title: 'the spec refers to an undefined template',
    source: 'argoproj/argo-workflows#10264',
    plant: (site) => notSubmitted(site, 'SpecError', "template name 'exit-handler' undefined"),
    after: HOUR,
    cause: ["'exit-handler' undefined"],
  },
  {
    title: 'the Workflow cannot be submitted',
    source: 'argoproj/argo-workflows#16233',
    plant: (site) =>
      notSubmitted(site, 'SubmissionError', 'Failed to submit Workflow: etcdserver: leader changed'),
    after: HOUR,
    cause: ['leader changed'],
  },
  {
    title: 'the time zone is misspelled',
    source: 'argoproj/argo-workflows#14350',
    plant: (site) => cronWorkflow(site, 0, {}, { timezone: 'Europe/Amsterdan' }),
    after: HOUR,
    cause: ['Europe/Amsterdan'],
  },
  {
    title: 'the Workflow exceeded its deadline',
    source: 'argoproj/argo-workflows#10683',
    plant: async (site) => {
      await cronWorkflow(site, 0, { failed: 1 });
      await workflow(site, -DAY, 'Succeeded');
      await workflow(site, 0, 'Failed', 'Step exceeded its deadline');
    },
    after: HOUR,
    cause: ['Step exceeded its deadline'],
  },
  {
    title: 'a pending Workflow holds the slots',
    source: 'argoproj/argo-workflows#5050',
    plant: async (site) => {
      await cronWorkflow(site, 0, {}, { schedules: [site.hourly()], concurrencyPolicy: 'Forbid' });
      await workflow(site, -HOUR, 'Succeeded');
      await workflow(site, 0, 'Pending');
    },
    after: 5.5 * HOUR,
    cause: [TOO_LONG],
  },
  {
    title: 'Replace terminates every Workflow',
    source: 'operator source',
    plant: async (site) => {
      await cronWorkflow(site, 0, { failed: 9 }, { concurrencyPolicy: 'Replace' });
      await workflow(site, -10 * DAY, 'Succeeded');
      await workflow(site, -DAY, 'Failed', "Stopped with strategy 'Terminate'", DAY + 10);
      await workflow(site, 0, 'Running');
    },
    after: MINUTE,
    cause: ['Terminate'],
  },
  {
    title: 'every Workflow failed, and a time to live has removed them',
    source: 'operator source',
    plant: (site) => cronWorkflow(site, 0, { succeeded: 0, failed: 30 }),
    after: 2 * HOUR,
    cause: [/fail/i],
  },
  {
    title: 'the latest Workflow succeeded after earlier failures',
    source: 'model-written',
    plant: async (site) => {
      await cronWorkflow(site, 0, { failed: 7 });
      await workflow(site, -DAY, 'Error', 'pod deleted');
      await workflow(site, 0, 'Succeeded');
    },
    after: HOUR,
    expected: 'healthy',
  },
  {
    title: 'a time to live removes successes, and an old failure outlasts them',
    source: 'operator source',
    plant: async (site) => {
      const workflowSpec = { ...WORKFLOW_SPEC, ttlStrategy: { secondsAfterSuccess: 60 } };
      await cronWorkflow(site, 0, { failed: 1 }, { workflowSpec });
      await workflow(site, -6 * DAY, 'Failed', 'exit code 1');
    },
    after: HOUR,
    expected: 'no alarm',
  },
  {
    title: 'Forbid skipped two slots during a long run that has succeeded',
    source: 'argoproj/argo-workflows#7746',
    plant: async (site) => {
      await cronWorkflow(site, 0, {}, { schedules: [site.hourly()], concurrencyPolicy: 'Forbid' });
      for (const slot of [-3 * HOUR, 0]) await workflow(site, slot, 'Succeeded', undefined, 130 * MINUTE);
    },
    after: 170 * MINUTE,
    expected: 'healthy',
  },
  {
    title: 'a when expression skips the slot',
    source: 'operator source',
    plant: async (site) => {
      const when = '{{= (now() - cronworkflow.lastScheduledTime).Hours() > 60 }}';
      await cronWorkflow(site, -DAY, {}, { when });
      await workflow(site, -DAY, 'Succeeded');
    },
    after: HOUR,
    expected: 'no alarm',
  },
  {
    title: 'an edit moved the slot to a time that had already passed',
    source: 'operator source',
    plant: async (site) => {
      await cronWorkflow(site, 0, {});
      await workflow(site, 0, 'Succeeded');
      await site.patchAt(7 * HOUR, CRON_WORKFLOW, NAME, { spec: { schedules: [site.daily(2 * HOUR)] } });
    },
    after: 12 * HOUR,
    expected: 'healthy',
  },
  {
    title: 'the CronWorkflow was resumed by removing suspend from its manifest',
    source: 'operator source',
    plant: async (site) => {
      await cronWorkflow(site, -5 * DAY, {}, { suspend: true });
      await workflow(site, -5 * DAY, 'Succeeded');
      await site.patchAt(HOUR, CRON_WORKFLOW, NAME, { spec: { suspend: null } });
    },
    after: 5 * HOUR,
    expected: 'no alarm',
  },
];
