import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ACCEPTED, documentWith, REJECTED } from '#test/source/yaml/kubectl-rows.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { needsKubernetes } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { manifestOf } from './validate/cron-jobs.ts';

const ROWS = readFileSync(new URL('../fixtures/cronjob-validation.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line));

/** Mistakes that only a server finds. */
const MISSED: readonly string[] = [
  'pod securityContext: {sysctls: [{name: net.core.somaxconn=1024}]}',
  'pod hostPID: true, shareProcessNamespace: true',
  'pod dnsConfig: {nameservers: [192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4]}',
  'container env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1Mi}}}]',
  'container resources: {limits: {nvidia.com/gpu: 0.5}}',
  'container volumeMounts: [{name: data, mountPath: /data, mountPropagation: Bidirectional}]',
];

/** The server stores these CronJobs, but none of them would ever run a pod. */
const NEVER_RUN = [
  'spec schedule: "0 0 31 2 *"',
  'jobTemplate metadata: {labels: {team: data platform}}',
  'container image: "report:1 "',
];

interface Verdict {
  readonly row: string;
  readonly serverAccepts: boolean;
  readonly validateAccepts: boolean;
}

/** Runs kubectl and validate once each, over one file per row. */
async function compare(rows: readonly string[], ...flags: readonly string[]): Promise<readonly Verdict[]> {
  const cwd = await temporaryFolder(
    Object.fromEntries(rows.map((row, index) => [`${index}.yaml`, manifestOf(row, `case-${index}`)])),
  );
  const server = await sharedServer();
  const applied = await server.kubectl(['apply', '--dry-run=server', '-o', 'name', '-f', cwd, ...flags]);
  const { stdout } = await runMinutehand(['validate', '-f', '.', '-o', 'json', ...flags], { cwd });
  const diagnostics: readonly { severity: string; place: { file: string } }[] =
    JSON.parse(stdout).diagnostics;
  return rows.map((row, index) => {
    const name = /^metadata name: (.*)/.exec(row)?.[1] ?? `case-${index}`;
    return {
      row,
      serverAccepts: applied.stdout.includes(`cronjob.batch/${name}\n`),
      validateAccepts: !diagnostics.some(
        ({ severity, place }) => severity === 'error' && place.file === `${index}.yaml`,
      ),
    };
  });
}

describeOnServer('validate and kubectl apply --dry-run=server', () => {
  test('agree on valid CronJobs and common mistakes', async (context) => {
    // An older server also rejects fields that it does not know yet.
    needsKubernetes(context, 34);
    const verdicts = await compare([...ROWS, ...NEVER_RUN]);
    const valid = verdicts.filter((one) => one.serverAccepts);
    const invalid = verdicts.filter((one) => !one.serverAccepts);
    expect.soft(valid.filter((one) => !one.validateAccepts).map(({ row }) => row)).toEqual(NEVER_RUN);
    expect.soft(invalid.filter((one) => one.validateAccepts).map(({ row }) => row)).toEqual(MISSED);
    expect(valid.length).toBeGreaterThan(75);
    expect(invalid.length).toBeGreaterThan(150);
    expect(MISSED.length / invalid.length).toBeLessThan(0.05);
  });

  test('agree that --validate=warn allows unknown fields but not wrong types', async () => {
    expect(
      await compare(['pod backoffLimit: 1', 'pod hostNetwork: "true"'], '--validate=warn'),
    ).toMatchObject([
      { serverAccepts: true, validateAccepts: true },
      { serverAccepts: false, validateAccepts: false },
    ]);
  });

  test('kubectl reads the YAML rows as the parser tests expect', async () => {
    const texts = [...ACCEPTED.map(([text]) => text), ...REJECTED];
    const folder = await temporaryFolder(
      Object.fromEntries(texts.map((text, index) => [`${100 + index}.yaml`, documentWith(text)])),
    );
    const server = await sharedServer();
    const { stdout } = await server.kubectl([
      'label',
      '--local',
      '-f',
      folder,
      'a=b',
      '-o',
      'jsonpath={.spec}{"\\n"}',
    ]);
    const values = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).value);
    expect(values).toEqual(ACCEPTED.map(([, value]) => value));
  });
});
