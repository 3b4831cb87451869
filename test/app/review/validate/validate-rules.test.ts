import { describe, expect, test } from 'vitest';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

async function validate(
  files: Readonly<Record<string, string>>,
  argv: readonly string[] = [],
): Promise<CliResult> {
  const cwd = await temporaryFolder(files);
  return runMinutehand(['validate', '-f', 'in', '--now', '2026-06-10T03:00:10Z', ...argv], { cwd });
}

const DEFRAG = `apiVersion: etcd-operator.cozystack.io/v1alpha2
kind: EtcdDefrag
metadata:
  name: by-hand
  namespace: vault-a
spec:
  clusterRef:
    name: kv
  rule:
    minReclaim: 32Mi
`;

const POLICY = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: teams
spec:
  matchConstraints:
    resourceRules:
      - apiGroups: ["*"]
        apiVersions: ["*"]
        operations: [CREATE]
        resources: ["*"]
  validations:
    - expression: has(object.metadata.labels) && 'team' in object.metadata.labels
      messageExpression: "'%s belongs to no team'.format([object.metadata.name])"
    - expression: object.spec.clusterRef.name != 'kv'
      message: the cluster kv is closed; use another
    - expression: request.userInfo.username == 'ci'
    - expression: authorizer.group('').resource('pods').check('create').allowed()
`;

const BINDING = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: teams
spec:
  policyName: teams
  validationActions: [Deny]
`;

describe('validate: CRD and admission rules', () => {
  test('report a broken CRD rule with its field position and a fix', async () => {
    const { code, stdout, stderr } = await validate({ 'in/a.yaml': DEFRAG });
    expect(stdout).toBe(`in/a.yaml:10:17: error RuleBroken: minReclaim needs quotaUsageAbove
  10 |     minReclaim: 32Mi
     |                 ^
  why:    definition etcddefrags.etcd-operator.cozystack.io, spec.rule 2
  fix:    set quotaUsageAbove or remove minReclaim
  object: EtcdDefrag vault-a/by-hand
1 error.
Checked 0 schedules in 1 object.
`);
    expect({ code, stderr }).toEqual({ code: 3, stderr: '' });
  });

  test("do not repeat errors that the kind's own checks report", async () => {
    const schedule = `apiVersion: kopiur.home-operations.com/v1alpha1
kind: SnapshotSchedule
metadata: {name: nightly, namespace: a}
spec:
  policyRef: {name: pg}
  policySelector: {}
  schedule: {cron: "H 2 * * *", jitter: 25h, timezone: europe/berlin}
`;
    const { stdout, stderr } = await validate({ 'in/a.yaml': schedule });
    expect(stdout).not.toContain('RuleBroken');
    expect(stdout).toContain('3 errors');
    expect(stderr).toBe('');
  });

  test('print nothing for an object that no rule matches', async () => {
    const map = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: b}\n';
    expect(await validate({ 'in/a.yaml': map })).toMatchObject({ code: 0, stderr: '' });
  });

  test('are not evaluated on an object that does not match its schema', async () => {
    const policy = DEFRAG.replace('kind: EtcdDefrag', 'kind: EtcdDefragPolicy').replace(
      'spec:',
      'spec:\n  schedule: 5',
    );
    const { stdout, stderr } = await validate({ 'in/a.yaml': policy });
    expect(stdout).toContain('spec.schedule');
    expect(stderr).not.toContain('does not fit');
    const run = await validate({ 'in/a.yaml': DEFRAG.replace('    name: kv', '    name: 5') });
    expect(run.stderr).toContain(
      'definition etcddefrags.etcd-operator.cozystack.io: spec.clusterRef.name does not fit the schema',
    );
  });
});

describe('--policies', () => {
  test('suggests building a kustomization into a file, not standard input', async () => {
    const files = { 'in/a.yaml': DEFRAG, 'rules/kustomization.yaml': 'resources: [p.yaml]\n' };
    const { stdout } = await validate(files, ['--policies', 'rules', '-o', 'json']);
    expect(stdout).toContain('`kustomize build DIR > policies.yaml`, and pass that file to --policies');
    expect(stdout).not.toContain('-f -');
  });

  test('evaluates the policies in a directory, and lists the rules that need a cluster', async () => {
    const files = {
      'in/a.yaml': DEFRAG.replace('  rule:\n    minReclaim: 32Mi\n', ''),
      'rules/below/p.yaml': POLICY,
      'rules/b.yaml': BINDING,
    };
    const { code, stdout, stderr } = await validate(files, ['--policies', 'rules']);
    expect(stdout).toBe(`in/a.yaml:1:1: error RuleBroken: by-hand belongs to no team
  1 | apiVersion: etcd-operator.cozystack.io/v1alpha2
    | ^
  why:    policy teams, validation 1
  object: EtcdDefrag vault-a/by-hand
in/a.yaml:8:11: error RuleBroken: the cluster kv is closed; use another
  8 |     name: kv
    |           ^
  why:    policy teams, validation 2
  object: EtcdDefrag vault-a/by-hand
2 errors.
Checked 0 schedules in 1 object.
`);
    expect(code).toBe(3);
    expect(stderr).toContain('  policy teams, validation 3: the requesting user is unknown offline\n');
    expect(stderr).toContain('  policy teams, validation 4: authorization checks need an API server\n');
  });

  test('can be repeated, and gives warnings for a Warn binding', async () => {
    const files = {
      'in/a.yaml': DEFRAG.replace('  rule:\n    minReclaim: 32Mi\n', ''),
      'p.yaml': POLICY,
      'b.yaml': BINDING.replace('Deny', 'Warn'),
    };
    const { code, stdout } = await validate(files, ['--policies', 'p.yaml', '--policies', 'b.yaml']);
    expect(code).toBe(0);
    expect(stdout).toContain('warning RuleBroken: by-hand belongs to no team');
  });

  test('notes a policy that has no binding', async () => {
    const { code, stdout } = await validate({ 'in/a.yaml': DEFRAG, 'rules/p.yaml': POLICY }, [
      '--policies',
      'rules',
    ]);
    expect(stdout).toContain('rules/p.yaml:4:9: note PolicyNotBound: the policy teams is not enforced');
    expect(stdout).not.toContain('belongs to no team');
    expect(code).toBe(3);
  });

  test('replaces a built-in policy of the same name and reuses its binding', async () => {
    const files = {
      'in/a.yaml': DEFRAG,
      'rules/p.yaml': POLICY.replace('name: teams', 'name: minutehand-etcd-defrag-policies'),
    };
    const { code, stdout } = await validate(files, ['--policies', 'rules']);
    expect(stdout).toContain(': error RuleBroken: the cluster kv is closed; use another\n');
    expect(stdout).not.toContain('PolicyNotBound');
    expect(code).toBe(3);
  });

  test('evaluates the CEL rules of a supplied CRD', async () => {
    const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.net}
spec:
  group: example.net
  scope: Namespaced
  names: {kind: Thing, plural: things}
  versions:
    - name: v1
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties: {size: {type: integer}}
              x-kubernetes-validations:
                - rule: self.size > 3
                  message: too small; buy more
                  fieldPath: .size
`;
    const thing =
      'apiVersion: example.net/v1\nkind: Thing\nmetadata: {name: a, namespace: b}\nspec:\n  size: 3\n';
    const { stdout, stderr } = await validate({ 'in/a.yaml': thing, 'rules/d.yaml': definition }, [
      '--policies',
      'rules',
    ]);
    expect(stdout).toContain('in/a.yaml:5:9: error RuleBroken: too small; buy more\n');
    expect(stderr).toBe('');
  });

  test('reports a policy file that cannot be parsed', async () => {
    const { code, stdout } = await validate(
      { 'in/a.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n', 'rules/p.yaml': 'a: [' },
      ['--policies', 'rules'],
    );
    expect({ code, told: stdout.includes('rules/p.yaml') }).toEqual({ code: 3, told: true });
  });

  test('escapes control characters in policy names and messages', async () => {
    const hostile = POLICY.replace('name: teams', String.raw`name: "te\u001b[31mams\u202e"`).replace(
      'the cluster kv is closed; use another',
      String.raw`"\u001b]0;owned\u0007\u202e"`,
    );
    const bound = BINDING.replace('policyName: teams', String.raw`policyName: "te\u001b[31mams\u202e"`);
    const { stdout, stderr } = await validate(
      { 'in/a.yaml': DEFRAG, 'rules/p.yaml': `${hostile}---\n${bound}` },
      ['--policies', 'rules'],
    );
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what must not be there.
    expect(stdout + stderr).not.toMatch(/[\u001b\u0007\u202e]/);
  });

  test('includes broken and unevaluated rules in the JSON output', async () => {
    const files = { 'in/a.yaml': DEFRAG, 'p.yaml': POLICY, 'b.yaml': BINDING };
    const { stdout } = await validate(files, ['--policies', 'p.yaml', '--policies', 'b.yaml', '-o', 'json']);
    const { diagnostics, rules } = JSON.parse(stdout) as {
      diagnostics: readonly Readonly<Record<string, unknown>>[];
      rules: unknown;
    };
    expect(rules).toEqual({
      evaluated: 16,
      notEvaluated: expect.arrayContaining([
        { owner: 'policy teams', part: 'validation 3', reason: 'the requesting user is unknown offline' },
      ]),
    });
    expect(diagnostics.map(({ code, path }) => [code, path])).toEqual([
      ['RuleBroken', []],
      ['RuleBroken', ['spec', 'clusterRef', 'name']],
      ['RuleBroken', ['spec', 'rule', 'minReclaim']],
    ]);
  });
});
