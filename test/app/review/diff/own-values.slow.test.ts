import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { HELM } from '#test/support/helm.ts';
import { bothSides, reusedClone } from '#test/support/reused-clone.ts';
import { matrix } from '#test/support/test-length.ts';

const EXAMPLES = {
  HelmRelease: 'examples/gitops/flux/minutehand/release.yaml',
  Application: 'examples/argo-cd/chart-application.yaml',
};
const APPS = readFileSync('test/fixtures/own-values/shop.yaml', 'utf8');
const VALUES = [
  'backups: { bucket: production }',
  'workloadNamespaces: [shop]',
  'handover: [cronJob]',
  'suspend: false',
  'config: { backupPlan: manage, defaults: { timeZone: Asia/Tokyo }, plan: { retention: daily=30 } }',
];

const CHANGES = [
  ['backupPlan: manage', 'backupPlan: off', 3, 'stops: Plan shop/db'],
  ['workloadNamespaces:', 'workloadNamespace:', 3, 'not allowed'],
  ['daily=30', 'dayly=30', 3, 'stops every tick'],
  ['Asia/Tokyo', 'UTC', 0, 'between the last run and the next'],
  ['suspend: false', 'suspend: true', 3, 'CronJob minutehand/minutehand'],
  ['daily=30', 'daily=60', 0, '- retention: daily=30 + retention: daily=60'],
  [/\bmain\b/, 'next', 0, 'Not evaluated: 1 change'],
];

/** The kinds differ only in where the values are, so they share the cases. */
function casesFor<Case>(kind: string, cases: readonly Case[]): Case[] {
  const cells = matrix(cases, Object.keys(EXAMPLES));
  return cells.filter(([, column]) => column === kind).map(([one]) => one);
}

const inClone = reusedClone();
const side = (text: string) => ({
  'kustomization.yaml': 'resources: [all.yaml]',
  'all.yaml': `${text}---\n${APPS}`,
});
const onSides = (line: string, base: string, head: string) =>
  inClone(`${line} --repo head`, bothSides(side(base), side(head)));

describe.skipIf(!HELM).each(Object.keys(EXAMPLES))(
  "the guide's %s, whose chart is elsewhere (needs helm)",
  (kind) => {
    const release = readFileSync(EXAMPLES[kind], 'utf8').replace(
      /^( +)backups: .*\n +workloadNamespaces: .*\n/m,
      (_, indent) => VALUES.map((value) => `${indent}${value}\n`).join(''),
    );
    async function run(line: string, from: string | RegExp, to: string) {
      const { code, stdout, stderr } = await onSides(
        `${line} --now 2027-01-12T12:20:00Z`,
        release,
        release.replace(from, to),
      );
      return [code, (stdout + stderr).replace(/\s+/g, ' ')];
    }

    test.each(casesFor(kind, CHANGES))(
      'changing %s to %s makes diff exit with %i and print "%s"',
      async (from, to, code, text) => {
        expect(await run('diff --base base --fail-on recommended', from, to)).toEqual([
          code,
          expect.stringContaining(text),
        ]);
      },
    );

    test('removing encryptionSecret says that backups stop being encrypted', async () => {
      const encrypted = release.replace('bucket: production', '$&, parameters: { encryptionSecret: key }');
      const { stdout } = await onSides('diff --base base', encrypted, release);
      expect(stdout).toMatch(
        /Plan shop\/db.*\n +warning +EncryptionRemoved: its backups stop being encrypted/,
      );
      expect(stdout).not.toContain('Not evaluated');
    });

    test('setting encryption to none says that backups are stored unencrypted', async () => {
      const ended = release.replace('bucket: production', '$&, parameters: { encryption: none }');
      const { stdout } = await onSides('diff --base base', release, ended);
      expect(stdout).toContain('EncryptionRemoved: its backups are stored unencrypted, even if');
    });

    test.each(casesFor(kind, ['validate', 'coverage', 'next']))(
      '%s --verbose names the configuration, and misses no object',
      async (command) => {
        const [code, text] = await run(`${command} --verbose`, '', '');
        expect([code, text]).toEqual([
          0,
          expect.stringContaining('using the configuration in the ConfigMap'),
        ]);
        expect(text).not.toContain('not found');
      },
    );

    test('validate reports a misspelled setting', async () => {
      expect(await run('validate', 'daily', 'dayly')).toEqual([3, expect.stringContaining('InvalidConfig')]);
    });
  },
);
