import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import type { ScheduleDocument } from '#core/change/change-set-schema.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T03:00:10Z'];
const MAIN = sharedBundle();

/** A complete CronJob manifest with the schedule inserted verbatim. */
function written(name: string, schedule: string, more = ''): string {
  return `apiVersion: batch/v1
kind: CronJob
metadata: {name: ${name}, namespace: harbor}
spec:
  schedule: ${schedule}
${more}  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: busybox}]}}}}
`;
}

interface Planned extends CliResult {
  readonly schedules: Readonly<Record<string, ScheduleDocument>>;
}

async function planned(files: Readonly<Record<string, string>>): Promise<Planned> {
  const cwd = await temporaryFolder({ ...files, 'config/managed.yaml': 'cronJob: manage\n' });
  const argv = ['plan', '-f', '.', '-o', 'json', '--config', 'config/managed.yaml', ...NOW];
  const result = await runMinutehand(argv, { cwd });
  const schedules: readonly ScheduleDocument[] = JSON.parse(result.stdout).schedules;
  return { ...result, schedules: Object.fromEntries(schedules.map((one) => [one.name, one])) };
}

/** The first line of each diagnostic. */
function heads(text: string): readonly string[] {
  return text.split('\n').filter((line) => /(^|: )(error|warning|note) [A-Z]/.test(line));
}

describe('YAML alias bombs', () => {
  const rows = ['a: &a [x,x,x,x,x,x,x,x,x]'];
  for (const [index, name] of [...'bcdefghi'].entries()) {
    rows.push(
      `${name}: &${name} [${Array(9)
        .fill(`*${'abcdefgh'.charAt(index)}`)
        .join()}]`,
    );
  }
  const bomb = `${rows.join('\n')}\n`;
  const env = Array.from({ length: 150 }, (_, index) => `# ${index}\n      - *block\n`).join('');
  const legit = `apiVersion: batch/v1
kind: CronJob
metadata:
  name: legit
  namespace: harbor
  annotations: {shared: &block A}
spec:
  schedule: "0 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - name: m
            image: busybox
            args:
${env.replaceAll('      - ', '            - ')}`;
  const files = { 'bomb.yaml': bomb, 'legit.yaml': legit, 'other.json': list(cronJob('other')) };

  test('fail only their own file, and a file with 150 small aliases is still planned', async () => {
    const { code, stderr, schedules } = await planned(files);
    expect(code).toBe(3);
    expect(Object.keys(schedules)).toEqual(['legit', 'other']);
    expect(heads(stderr)).toEqual([
      expect.stringMatching(/^bomb\.yaml:\d+:\d+: error LimitExceeded: alias expansion limit/),
    ]);
  });

  test('are rejected within a small heap', async () => {
    const cwd = await temporaryFolder({ 'bomb.yaml': bomb });
    const argv = ['--max-old-space-size=150', MAIN, 'plan', '-f', 'bomb.yaml', '-o', 'json', ...NOW];
    const ended = await promisify(execFile)(process.execPath, argv, { cwd }).catch((error: unknown) => error);
    expect(ended).toMatchObject({ code: 1, stderr: expect.stringContaining('alias expansion limit') });
  });
});

describe('YAML syntax variants', () => {
  test.each([
    ['without quotes', '0 3 * * *', '2026-06-11T03:00:00Z'],
    ['with leading zeros', '00 03 * * *', '2026-06-11T03:00:00Z'],
    ['folded over lines', '>-\n    0 3\n    * * *', '2026-06-11T03:00:00Z'],
    ['with a trailing comment', '"0 3 * * *" # nightly', '2026-06-11T03:00:00Z'],
    ['as a quoted @daily', "'@daily'", '2026-06-11T00:00:00Z'],
    ['with a tag', '!!str 0 3 * * *', '2026-06-11T03:00:00Z'],
    ['by an anchor', '&nightly "0 3 * * *"', '2026-06-11T03:00:00Z'],
  ])('a schedule %s is read as kubectl reads it', async (_, schedule, next) => {
    const { schedules } = await planned({ 'a.yaml': written('a', schedule) });
    expect(schedules['a']?.verdict.next).toBe(next);
  });

  test.each([
    ['a schedule starting with *', '* * * * *', 'quote the cron expression: "* * * * *"'],
    ['a schedule starting with */5', '*/5 * * * *', 'quote the cron expression: "*/5 * * * *"'],
    ['@daily', '@daily', 'quote the cron expression: "@daily"'],
  ])('%s without quotes is rejected with a hint to quote it', async (_, schedule, fix) => {
    const { code, stderr, schedules } = await planned({ 'a.yaml': written('a', schedule) });
    expect({ code, schedules }).toEqual({ code: 1, schedules: {} });
    expect(stderr).toMatch(/^a\.yaml:5:13: error InvalidYaml: /);
    expect(stderr).toContain(fix);
  });

  test('a byte order mark, CRLF, multiple documents, a List and merge keys are accepted', async () => {
    const text = `\uFEFF${written('a', '"0 3 * * *"')}---\n${written('b', '"0 4 * * *"')}`;
    const merged = `x: &x {schedule: "0 5 * * *"}\napiVersion: v1\nkind: List\nitems:\n- apiVersion: batch/v1\n  kind: CronJob\n  metadata: {name: c, namespace: harbor}\n  spec:\n    <<: *x\n    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: b}]}}}}\n`;
    const { schedules, stderr } = await planned({
      'a.yaml': text.replaceAll('\n', '\r\n'),
      'c.yaml': merged,
    });
    expect(heads(stderr)).toEqual([]);
    expect(Object.entries(schedules).map(([name, { verdict }]) => [name, verdict.next])).toEqual([
      ['a', '2026-06-11T03:00:00Z'],
      ['b', '2026-06-10T04:00:00Z'],
      ['c', '2026-06-10T05:00:00Z'],
    ]);
  });

  test('a number with a leading zero is read as octal, as in kubectl, with a warning', async () => {
    const more = '  startingDeadlineSeconds: 0600\n  successfulJobsHistoryLimit: 08\n';
    const cwd = await temporaryFolder({ 'a.yaml': written('a', '"0 3 * * *"', more) });
    const { stdout } = await runMinutehand(['validate', '-f', '.', ...NOW], { cwd });
    expect(heads(stdout)).toEqual([
      'a.yaml:6:28: warning AmbiguousScalar: `0600` without quotes is read as the number 384',
      'a.yaml:5:13: note MissingTimeZone: the CronJob has no timeZone',
    ]);
  });
});

describe('Helm templates among manifests', () => {
  const chart = {
    'cron.yaml': `{{- if .Values.on }}\n${written('a', '"0 3 * * *"')}{{- end }}\n`,
    'named.yaml': written('{{ .Release.Name }}', '"0 3 * * *"').replace(
      'name: {{ .Release.Name }}',
      'name: "{{ .Release.Name }}"',
    ),
    'value.yaml': written('c', '{{ .Values.schedule | quote }}'),
    'quoted.yaml': written('d', '"{{ .Values.schedule }}"'),
    'plain.yaml': written('e', '"0 3 * * *"'),
  };

  test('are rejected with a hint to run helm template, and the other files are read', async () => {
    const { stderr, schedules } = await planned(chart);
    expect(heads(stderr)).toEqual([
      'cron.yaml:1:1: error TemplateSyntax: `{{- if .Values.on }}` is a template, not YAML',
      'named.yaml:3:18: error TemplateSyntax: metadata.name contains the template {{ .Release.Name }}',
      'quoted.yaml:5:13: error TemplateSyntax: spec.schedule contains the template {{ .Values.schedule }}',
      'value.yaml:5:13: error TemplateSyntax: `schedule: {{ .Values.schedule | quote }}` is a template, not YAML',
    ]);
    expect(stderr.match(/`helm template CHART/g)).toHaveLength(4);
    expect(Object.entries(schedules).map(([name, { verdict }]) => [name, verdict.code])).toEqual([
      ['d', 'invalid'],
      ['e', 'waiting'],
    ]);
  });
});

describe('Flux substitution variables', () => {
  test('are errors in fields that affect scheduling, and are ignored in the image', async () => {
    const { schedules, stderr } = await planned({
      'a.yaml': written('a', `\${CRON}`),
      'b.yaml': written('b', `"\${CRON:=0 3 * * *}"`),
      'c.yaml': written('c', '"0 3 * * *"', `  suspend: \${SUSPEND:=false}\n`),
      'f.yaml': written('f', '"0 3 * * *"', `  timeZone: \${ZONE}\n`),
      'd.yaml': written('d', '"0 3 * * *"').replace('namespace: harbor', `namespace: "\${NS}"`),
      'e.yaml': written('e', '"0 3 * * *"').replace('busybox', `"\${IMAGE}"`),
    });
    expect(heads(stderr)).toEqual([
      `a.yaml:5:13: error TemplateSyntax: spec.schedule contains the variable \${CRON}`,
      `b.yaml:5:13: error TemplateSyntax: spec.schedule contains the variable \${CRON:=0 3 * * *}`,
      `c.yaml:6:12: error TemplateSyntax: spec.suspend contains the variable \${SUSPEND:=false}`,
      `d.yaml:3:32: error TemplateSyntax: metadata.namespace contains the variable \${NS}`,
      `f.yaml:6:13: error TemplateSyntax: spec.timeZone contains the variable \${ZONE}`,
    ]);
    expect(Object.entries(schedules).map(([name, { verdict }]) => [name, verdict.code])).toEqual([
      ['a', 'invalid'],
      ['b', 'invalid'],
      ['c', 'invalid'],
      ['e', 'waiting'],
      ['f', 'invalid'],
    ]);
    expect(schedules['a']?.verdict.detail).toBe(`the schedule contains the variable \${CRON}`);
  });
});

describe('SOPS-encrypted files', () => {
  const CIPHER = 'ENC[AES256_GCM,data:c2VjcmV0Cg==,iv:aaaa,tag:bbbb,type:str]';
  const record = `sops:\n  mac: ${CIPHER}\n  version: 3.9.0\n`;

  test.each([
    ['as a whole', written('a', CIPHER).replace('batch/v1', CIPHER).replace('name: a', `name: "${CIPHER}"`)],
    ['in its schedule', written('a', CIPHER)],
    ['only in its image', written('a', '"0 3 * * *"').replace('busybox', `"${CIPHER}"`)],
  ])('a CronJob encrypted %s is rejected without printing the ciphertext', async (_, text) => {
    for (const file of [text + record, text, `${text}sops: {age: [], lastmodified: x}\n`]) {
      const { code, stdout, stderr, schedules } = await planned({
        'a.yaml': file,
        'b.yaml': written('b', '"0 3 * * *"'),
      });
      expect({ code, names: Object.keys(schedules) }).toEqual({ code: 3, names: ['b'] });
      expect(heads(stderr)).toEqual([expect.stringMatching(/^a\.yaml:1:1: error EncryptedFile: .*SOPS/)]);
      expect(stdout + stderr).not.toContain('c2VjcmV0');
      expect(stderr).toContain('sops decrypt');
    }
  });

  test('single-line JSON is rejected without a source excerpt', async () => {
    const text = `{"apiVersion": "batch/v1", "kind": "CronJob", "metadata": {"name": "a"}, "spec": {"schedule": "${CIPHER}"}}`;
    const { stdout, stderr } = await planned({ 'a.json': text });
    expect(heads(stderr)).toEqual([
      'a.json:1:1: error EncryptedFile: spec.schedule is encrypted (SOPS), but the sops metadata is missing',
    ]);
    expect(stdout + stderr).not.toContain('c2VjcmV0');
  });

  test('an encrypted Secret is skipped with a note', async () => {
    const secret = `apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata: {password: "${CIPHER}"}\n${record}`;
    const { code, stdout, stderr } = await planned({
      's.yaml': secret,
      'b.yaml': written('b', '"0 3 * * *"'),
    });
    expect(code).toBe(0);
    expect(heads(stderr)).toEqual([expect.stringMatching(/^note FileSkipped: /)]);
    expect(stdout + stderr).not.toContain('c2VjcmV0');
  });
});
