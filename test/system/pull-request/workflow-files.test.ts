import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { EXAMPLE } from './repository.ts';
import { ACTION, ACTION_NAME, onlyJob, parseWorkflow, parseYaml, readExample } from './workflow.ts';

const FILES = readdirSync(EXAMPLE).filter((name) => name.startsWith('github') && name.endsWith('.yaml'));

test('the Action passes inputs to the shell only as variables', () => {
  for (const { run = '' } of ACTION.runs.steps) expect(run).not.toContain('${{');
});

describe.each(FILES)('the workflow %s', (name) => {
  const workflow = parseWorkflow(readExample(name));
  const job = onlyJob(workflow);

  test('grants no default permissions, and only the needed write permissions to its job', () => {
    expect(workflow.permissions).toEqual({});
    expect(Object.keys(job.permissions ?? {})).not.toEqual([]);
    const written = Object.entries(job.permissions ?? {}).filter(([, right]) => right !== 'read');
    expect(Object.fromEntries(written)).toEqual(
      {
        'github.yaml': { 'pull-requests': 'write', 'security-events': 'write' },
        'github-cache.yaml': {},
        'github-fork-safe-report.yaml': {},
        'github-fork-safe-comment.yaml': { 'pull-requests': 'write' },
      }[name],
    );
  });

  test('pins a version of every action, and has either uses or run in each step', () => {
    const used = job.steps.flatMap(({ uses }) => uses ?? []);
    expect(used.length).toBeGreaterThan(0);
    for (const action of used.filter((one) => one !== ACTION_NAME))
      expect(action).toMatch(/^(?:actions|github)\/[\w/-]+@v\d+$/);
    for (const { uses, run } of job.steps)
      expect([uses, run].filter((one) => one !== undefined)).toHaveLength(1);
  });

  test('keeps the credentials of the checkout only in a merge queue', () => {
    const checkouts = job.steps.filter(({ uses }) => uses?.startsWith('actions/checkout@'));
    expect(checkouts.length).toBeGreaterThan(0);
    const kept = 'merge_group' in workflow.on && `\${{ github.event_name == 'merge_group' }}`;
    for (const step of checkouts) expect(step.with).toMatchObject({ 'persist-credentials': kept });
  });

  test('passes expressions to the shell only as variables, and uses bash', () => {
    for (const { run = '' } of job.steps) expect(run).not.toContain('${{');
    expect(job.defaults?.run?.shell).toBe('bash');
  });
});

describe('the two fork-safe workflows', () => {
  const report = parseWorkflow(readExample('github-fork-safe-report.yaml'));
  const comment = parseWorkflow(readExample('github-fork-safe-comment.yaml'));

  test('agree on the workflow name and the artifact name', () => {
    expect(comment.on).toEqual({ workflow_run: { workflows: [report.name], types: ['completed'] } });
    const artifactOf = (action: string, steps = onlyJob(report).steps): unknown =>
      steps.find(({ uses }) => uses?.startsWith(action))?.with?.['name'];
    expect(artifactOf('actions/download-artifact', onlyJob(comment).steps)).toBe(
      artifactOf('actions/upload-artifact'),
    );
  });

  test('give no secret to the report workflow, and never check out the fork in the comment workflow', () => {
    expect(readExample('github-fork-safe-report.yaml')).not.toMatch(/secrets\.|github\.token/);
    expect(Object.keys(report.on)).toEqual(['pull_request', 'merge_group']);
    for (const step of onlyJob(comment).steps)
      if (step.uses?.startsWith('actions/checkout@'))
        expect(step.with?.['repository']).toBe('OWNER/minutehand');
  });
});

test('gitlab-ci.yaml runs for merge requests and keeps its reports, also when a guard trips', () => {
  const { minutehand: job } = parseYaml(readExample('gitlab-ci.yaml')) as {
    readonly minutehand: Record<string, object>;
  };
  expect(job.rules).toEqual([{ if: '$CI_PIPELINE_SOURCE == "merge_request_event"' }]);
  expect(job.variables).toMatchObject({ GIT_DEPTH: 0 });
  expect(job.artifacts).toEqual({
    when: 'always',
    paths: ['reports'],
    reports: { junit: 'reports/junit.xml' },
  });
  expect(Object.keys(job.variables)).not.toContain('MINUTEHAND_TOKEN');
});

test("the docs, the pipelines and the Action's default use the same guards", () => {
  expect(ACTION.inputs['fail-on']?.default).toBe('recommended');
  const texts = [
    ...['gitlab-ci.yaml', 'github.yaml'].map(readExample),
    ...['README.md', 'docs/guides/pull-requests.md'].map((page) => readFileSync(page, 'utf8')),
  ];
  for (const text of texts) {
    const asked = new Set(
      [...text.matchAll(/fail-on:? ((?:fires-now|recommended)[\w-]*)/g)].map(([, guards]) => guards),
    );
    expect([...asked]).toEqual(['recommended']);
  }
});
