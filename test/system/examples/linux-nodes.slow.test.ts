/** The images exist only for Linux, and a cluster's Windows nodes need not have a taint. */
import { describe, expect, test } from 'vitest';
import { withSettings } from '#backups/driver/job/pod-settings.ts';
import { HELM, helmChart, renderedObjects } from '#test/support/helm.ts';

const OS = 'kubernetes.io/os';
const BETA_OS = 'beta.kubernetes.io/os';
const LINUX = { [OS]: 'linux' };
const TEMPLATES = ['template', 'restoreTemplate', 'verifyTemplate', 'checkTemplate', 'deleteTemplate'];
const ALL_PODS = { handover: ['cronJob'], notifications: { existingSecret: 'chat', summary: '0 8 * * 1' } };

const term = (key: string) => ({ matchExpressions: [{ key, operator: 'In', values: ['linux'] }] });
const required = (key: string) => ({
  nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [term(key)] } },
});
const preferred = (key: string) => ({
  nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: term(key) }] },
});
const SPREAD = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: OS }] } };

async function render(values: object) {
  const text = await helmChart(['template', 'minutehand'], JSON.stringify(values));
  return renderedObjects(text, 'CronJob|Pod|BackupClass|JobBackupStrategy');
}

function chartSelectors(objects): object {
  const owners = objects.filter(({ kind }) => ['CronJob', 'Pod'].includes(kind));
  const entries = owners.map(({ metadata, spec }) => {
    const pod = spec.jobTemplate?.spec.template.spec ?? spec;
    return [metadata.name, pod.nodeSelector ?? {}];
  });
  return Object.fromEntries(entries);
}

/** The selector of each kind of pod of a class, as the Job driver merges it. */
function classSelectors(objects, name: string): object[] {
  const named = (wanted: string) => objects.find(({ metadata }) => metadata.name === wanted).spec;
  const [{ strategyRef, parameters }] = named(name).strategies;
  const strategy = named(strategyRef.name);
  const settings = JSON.parse(parameters['minutehand.dev/job'] ?? '{}');
  return TEMPLATES.map((field) => {
    const { nodeSelector } = withSettings(strategy[field], strategy.defaults, settings).spec;
    // That template adds the application's own selector, for the class files.
    const { $json: _template, ...fixed } = nodeSelector;
    return fixed;
  });
}

describe.skipIf(!HELM)("the operating system of the chart's pods (needs helm)", () => {
  test.each([
    ['no placement', LINUX, {}],
    ['a selector for a pool', { ...LINUX, pool: 'ops' }, { nodeSelector: { pool: 'ops' } }],
    ['an affinity for a pool', LINUX, { affinity: required('pool') }],
    ['a toleration of the label', LINUX, { tolerations: [{ key: OS, operator: 'Exists' }] }],
    ['the label as a topology key', LINUX, { affinity: SPREAD }],
    ['a selector for Windows', { [OS]: 'windows' }, { nodeSelector: { [OS]: 'windows' } }],
    ['a selector with the beta label', { [BETA_OS]: 'linux' }, { nodeSelector: { [BETA_OS]: 'linux' } }],
    ['a required operating system', {}, { affinity: required(OS) }],
    [
      'a preferred one and a pool',
      { pool: 'ops' },
      { affinity: preferred(OS), nodeSelector: { pool: 'ops' } },
    ],
  ])('with %s, every pod selects %j', async (_, expected, placement) => {
    const objects = await render({ ...ALL_PODS, ...placement, backups: { bucket: 'b', pods: placement } });
    expect(chartSelectors(objects)).toEqual({
      minutehand: expected,
      'minutehand-summary': expected,
      'minutehand-notify-test': expected,
      'minutehand-hand-back-first': expected,
    });
    for (const name of ['postgres', 'redis', 'sqlite'])
      expect(classSelectors(objects, name), name).toEqual(TEMPLATES.map(() => expected));
  });

  test("an operating system in one class's affinity leaves the other classes and the tick on Linux", async () => {
    const classes = { postgres: { pods: { affinity: required(OS) } } };
    const objects = await render({ backups: { claim: 'b', pods: { nodeSelector: { pool: 'a' } }, classes } });
    expect(classSelectors(objects, 'postgres')[0]).toEqual({ pool: 'a' });
    expect(classSelectors(objects, 'redis')[0]).toEqual({ ...LINUX, pool: 'a' });
    expect(chartSelectors(objects)).toEqual({ minutehand: LINUX });
  });
});
