import { describe, expect, test } from 'vitest';
import type { Json, JsonObject } from '#core/object/object.ts';
import { type AdmissionChecker, createAdmission } from '#kubernetes/admission/admission.ts';
import { mergeRuleSets, readRuleSet } from '#kubernetes/admission/rule-set.ts';

const GROUP = 'admissionregistration.k8s.io/v1';
const EVERYTHING = { apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['*'] };
const CREATED = { ...EVERYTHING, operations: ['CREATE'] };

function policy(spec: JsonObject, name = 'p'): JsonObject {
  const matchConstraints = { resourceRules: [CREATED] };
  return {
    apiVersion: GROUP,
    kind: 'ValidatingAdmissionPolicy',
    metadata: { name },
    spec: { matchConstraints, ...spec },
  };
}

function binding(spec: JsonObject = {}, policyName = 'p', name = policyName): JsonObject {
  const kind = 'ValidatingAdmissionPolicyBinding';
  return {
    apiVersion: GROUP,
    kind,
    metadata: { name },
    spec: { policyName, validationActions: ['Deny'], ...spec },
  };
}

const VALIDATES = (expression: string, more: JsonObject = {}): JsonObject => ({
  validations: [{ expression, ...more }],
});

function pod(metadata: JsonObject = {}, spec: JsonObject = {}): JsonObject {
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'it', namespace: 'a', ...metadata }, spec };
}

function admission(rules: readonly JsonObject[], objects: readonly JsonObject[] = []): AdmissionChecker {
  return createAdmission(readRuleSet(rules), { types: [], objects });
}

interface Verdict {
  readonly says: readonly string[];
  readonly open: readonly string[];
  readonly evaluated: number;
}

function verdict(rules: readonly JsonObject[], object = pod(), objects: readonly JsonObject[] = []): Verdict {
  const all = admission(rules, objects);
  const broken = all.check({ operation: 'CREATE', object });
  return {
    says: broken.map(({ severity, what, path }) =>
      [severity, path.join('.'), what].filter((one) => one !== '').join(' '),
    ),
    open: all.tally.openRules().map(({ owner, part, reason }) => `${owner} ${part}: ${reason}`),
    evaluated: all.tally.count(),
  };
}

const NOTHING: Verdict = { says: [], open: [], evaluated: 0 };

describe('a ValidatingAdmissionPolicy', () => {
  test('applies only if a binding names it', () => {
    const rule = policy(VALIDATES('false'));
    expect(verdict([rule])).toEqual(NOTHING);
    expect(readRuleSet([rule]).unbound).toEqual(['p']);
    expect(verdict([rule, binding()]).says).toEqual(['error failed expression: false']);
    expect(verdict([rule, binding({}, 'other')])).toEqual(NOTHING);
  });

  test.each([
    [['Deny'], ['error failed expression: false']],
    [['Warn', 'Audit'], ['warning failed expression: false']],
    [['Deny', 'Audit'], ['error failed expression: false']],
    [['Audit'], []],
  ])('reports a violation according to the validationActions %j', (validationActions, says) => {
    expect(verdict([policy(VALIDATES('false')), binding({ validationActions })]).says).toEqual(says);
  });

  test.each<[string, JsonObject, string]>([
    ['its message', { message: ' not so ' }, 'not so'],
    [
      'the result of its messageExpression',
      { message: 'm', messageExpression: "'no ' + object.kind" },
      'no Pod',
    ],
    ['its message if messageExpression fails', { message: 'm', messageExpression: 'object.nope' }, 'm'],
    [
      'its message if messageExpression returns several lines',
      { message: 'm', messageExpression: "'a\\nb'" },
      'm',
    ],
    [
      'its message if messageExpression does not return a string',
      { message: 'm', messageExpression: '1' },
      'm',
    ],
  ])('reports %s', (_, more, text) => {
    expect(verdict([policy(VALIDATES('false', more)), binding()]).says).toEqual([`error ${text}`]);
  });

  test('reports a violation at the field that the expression checks', () => {
    const spec = {
      variables: [{ name: 'node', expression: 'object.spec.nodeName' }],
      ...VALIDATES("variables.node != 'bad' && object.metadata.namespace != ''"),
    };
    const says = verdict([policy(spec), binding()], pod({}, { nodeName: 'bad' })).says;
    expect(says).toEqual([expect.stringMatching(/^error spec\.nodeName failed expression/)]);
  });

  test.each([
    ['Fail', ['error m (No such key: nope)'], 1],
    ['Ignore', [], 1],
  ])('handles an evaluation error according to the failurePolicy %s', (failurePolicy, says, evaluated) => {
    const rule = policy({ failurePolicy, ...VALIDATES('object.nope == 1', { message: 'm' }) });
    expect(verdict([rule, binding()])).toEqual({ says, open: [], evaluated });
  });

  test.each<[string, string, Partial<Verdict>]>([
    ['is true is applied', "object.kind == 'Pod'", { says: ['error failed expression: false'] }],
    ['is false is skipped', "object.kind == 'Job'", { says: [], evaluated: 0 }],
    [
      'throws an error is reported as an error',
      'object.nope',
      { says: ['error cannot determine whether the policy applies (No such key: nope)'] },
    ],
    [
      'depends on the user is reported as not evaluated',
      "request.userInfo.username == 'x'",
      { says: [], open: ['policy p validation 1: the requesting user is unknown offline'] },
    ],
    [
      'is false for every user is skipped',
      "request.userInfo.username == 'x' && object.kind == 'Job'",
      { says: [], open: [] },
    ],
  ])('with a matchCondition that %s', (_, expression, wanted) => {
    const rule = policy({ matchConditions: [{ name: 'c', expression }], ...VALIDATES('false') });
    expect(verdict([rule, binding()])).toMatchObject(wanted);
  });

  test('passes if its validation is true, even if its matchCondition depends on the user', () => {
    const matchConditions = [{ name: 'c', expression: "request.userInfo.username == 'x'" }];
    const rule = policy({ matchConditions, ...VALIDATES('true') });
    expect(verdict([rule, binding()])).toEqual({ says: [], open: [], evaluated: 1 });
  });

  test.each([
    ["request.userInfo.username == 'x'", 'the requesting user is unknown offline'],
    ['request.uid != ""', 'the request is unknown offline'],
    ['object.metadata.uid != ""', 'the API server sets it'],
    ["namespaceObject.metadata.name == 'a'", 'the namespace is unknown offline'],
    [
      "authorizer.group('').resource('pods').check('get').allowed()",
      'authorization checks need an API server',
    ],
    ["string(request.userInfo.username).nope() == ''", 'the function nope is not supported offline'],
    ['[1].transformList(i, v, v) == [1]', 'the function transformList is not supported offline'],
    ['{1: 2}.exists(k, k == 1)', 'maps with non-string keys are not supported offline'],
    ['equal(1, 1)', 'the function equal is not supported offline'],
    ['object.kind ==', 'Unexpected token'],
  ])('is reported as not evaluated offline, with a reason, for %s', (expression, reason) => {
    const { says, open, evaluated } = verdict([policy(VALIDATES(expression)), binding()]);
    expect({ says, evaluated }).toEqual({ says: [], evaluated: 0 });
    expect(open).toEqual([expect.stringContaining(`policy p validation 1: ${reason}`)]);
  });

  test.each([
    ["request.userInfo.username == 'x' || object.kind == 'Pod'", []],
    ["request.userInfo.username == 'x' && object.kind == 'Job'", [expect.stringContaining('failed')]],
    ["['a'].all(x, x == request.userInfo.username && false)", [expect.stringContaining('failed')]],
    ["object.kind == 'Pod' ? true : request.userInfo.username == 'x'", []],
  ])('is evaluated if the result is the same for every user: %s', (expression, says) => {
    expect(verdict([policy(VALIDATES(expression)), binding()])).toEqual({ says, open: [], evaluated: 1 });
  });

  test('evaluates variables lazily and lets them refer to each other', () => {
    const variables = [
      { name: 'broken', expression: 'object.nope' },
      { name: 'name', expression: 'object.metadata.name' },
      { name: 'long', expression: "variables.name + '-x'" },
    ];
    const rule = policy({ variables, ...VALIDATES("variables.long == 'it-x' || variables.broken == 1") });
    expect(verdict([rule, binding()])).toEqual({ says: [], open: [], evaluated: 1 });
    const broken = policy({ variables, ...VALIDATES('variables.broken == 1', { message: 'm' }) });
    expect(verdict([broken, binding()]).says).toEqual(['error m (No such key: nope)']);
    const who = [{ name: 'who', expression: 'request.userInfo.username' }];
    expect(
      verdict([policy({ variables: who, ...VALIDATES("variables.who == 'x'") }), binding()]).open,
    ).toEqual(['policy p validation 1: the requesting user is unknown offline']);
  });

  test('can read the request fields that follow from a manifest', () => {
    const expression = [
      "request.operation == 'CREATE' && request.resource.resource == 'pods' && request.kind.kind == 'Pod'",
      "request.resource.group == '' && request.name == 'it' && request.namespace == 'a' && !request.dryRun",
      'oldObject == null && request.subResource == ""',
    ].join(' && ');
    expect(verdict([policy(VALIDATES(expression)), binding()])).toEqual({ says: [], open: [], evaluated: 1 });
  });

  test('can compare object with oldObject in an update', () => {
    const all = admission([
      policy({
        matchConstraints: { resourceRules: [EVERYTHING] },
        ...VALIDATES('object.spec == oldObject.spec'),
      }),
      binding(),
    ]);
    const [before, after] = [pod({}, { a: 1 }), pod({}, { a: 2 })];
    expect(all.check({ operation: 'UPDATE', object: before, old: before })).toEqual([]);
    expect(all.check({ operation: 'UPDATE', object: after, old: before })).toHaveLength(1);
  });

  test('is not applied to admission policies', () => {
    const rule = policy(VALIDATES('false'));
    expect(verdict([rule, binding()], rule)).toEqual(NOTHING);
  });

  test('from the input replaces a built-in policy of the same name', () => {
    const own = readRuleSet([policy(VALIDATES('false')), binding()]);
    const given = readRuleSet([policy(VALIDATES('true')), binding()]);
    const all = createAdmission(mergeRuleSets(own, given), { types: [], objects: [] });
    expect(all.check({ operation: 'CREATE', object: pod() })).toEqual([]);
    expect(all.tally.count()).toBe(1);
  });
});

describe('the match rules of an admission policy', () => {
  const rule = (more: JsonObject): JsonObject[] => [
    policy({ matchConstraints: { resourceRules: [{ ...CREATED, ...more }] }, ...VALIDATES('false') }),
    binding(),
  ];
  const HIT = ['error failed expression: false'];

  test.each<[string, JsonObject, readonly string[]]>([
    ['match by API group', { apiGroups: [''] }, HIT],
    ['do not match another API group', { apiGroups: ['apps'] }, []],
    ['match by resource', { resources: ['pods'] }, HIT],
    ['do not match another resource', { resources: ['jobs'] }, []],
    ['do not match a Pod with a rule for pods/status', { resources: ['pods/status'] }, []],
    ['match a Pod with */*', { resources: ['*/*'] }, HIT],
    ['do not match another operation', { operations: ['UPDATE', 'DELETE'] }, []],
    ['match by resource name', { resourceNames: ['it'] }, HIT],
    ['do not match another resource name', { resourceNames: ['other'] }, []],
    ['match by scope', { scope: 'Namespaced' }, HIT],
    ['do not match another scope', { scope: 'Cluster' }, []],
  ])('%s', (_, more, says) => {
    expect(verdict(rule(more)).says).toEqual(says);
  });

  test('treat another API version as not evaluated with Equivalent, and as no match with Exact', () => {
    const rules = (matchPolicy: string): JsonObject[] => [
      policy({
        matchConstraints: { matchPolicy, resourceRules: [{ ...CREATED, apiVersions: ['v2'] }] },
        ...VALIDATES('false'),
      }),
      binding(),
    ];
    expect(verdict(rules('Equivalent')).open).toEqual([
      'policy p validation 1: it matches another API version of the object',
    ]);
    expect(verdict(rules('Exact'))).toEqual(NOTHING);
  });

  test('are not evaluated if they name a resource and the plural of the kind is unknown', () => {
    const object = { ...pod(), apiVersion: 'x.example/v1', kind: 'Thing' };
    expect(verdict(rule({ resources: ['things'] }), object).open).toEqual([
      'policy p validation 1: the resource name of the kind is unknown offline',
    ]);
    expect(verdict(rule({}), object).says).toEqual(HIT);
  });

  test('give excludeResourceRules precedence', () => {
    const excludeResourceRules = [{ ...CREATED, resources: ['pods'] }];
    const match = { resourceRules: [CREATED], excludeResourceRules };
    expect(verdict([policy({ matchConstraints: match, ...VALIDATES('false') }), binding()])).toEqual(NOTHING);
  });

  const namespace = (labels: JsonObject): JsonObject => ({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: 'a', labels },
  });
  const only = (selector: Json): JsonObject[] => [
    policy(VALIDATES('false')),
    binding({ matchResources: { namespaceSelector: selector } }),
  ];

  test.each<[string, JsonObject, readonly JsonObject[], readonly string[], number]>([
    ['match by namespace name', { matchLabels: { 'kubernetes.io/metadata.name': 'a' } }, [], HIT, 0],
    [
      'do not match another namespace name',
      { matchLabels: { 'kubernetes.io/metadata.name': 'b' } },
      [],
      [],
      0,
    ],
    [
      'match a label of a Namespace in the input',
      { matchLabels: { team: 'x' } },
      [namespace({ team: 'x' })],
      HIT,
      0,
    ],
    ['do not match a label that the Namespace lacks', { matchLabels: { team: 'x' } }, [namespace({})], [], 0],
    ['are not evaluated if the Namespace is not in the input', { matchLabels: { team: 'x' } }, [], [], 1],
    [
      'do not match another name, even if labels are unknown',
      { matchLabels: { team: 'x', 'kubernetes.io/metadata.name': 'b' } },
      [],
      [],
      0,
    ],
    [
      'do not match a name excluded by NotIn',
      { matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator: 'NotIn', values: ['a'] }] },
      [],
      [],
      0,
    ],
    ['that is empty match any namespace', {}, [], HIT, 0],
  ])('with a namespaceSelector %s', (_, selector, objects, says, open) => {
    const found = verdict(only(selector), pod(), objects);
    expect(found.says).toEqual(says);
    expect(found.open).toHaveLength(open);
  });

  test('match an object by its labels with objectSelector', () => {
    const rules = [
      policy(VALIDATES('false')),
      binding({ matchResources: { objectSelector: { matchLabels: { app: 'x' } } } }),
    ];
    expect(verdict(rules, pod({ labels: { app: 'x' } })).says).toEqual(HIT);
    expect(verdict(rules, pod())).toEqual(NOTHING);
  });

  test('leave an expression on the namespace unevaluated if the manifest has none', () => {
    const { namespace: _, ...metadata } = { name: 'it', namespace: '' };
    const object = { ...pod(), metadata };
    const expression = "object.metadata.namespace == 'a' || request.namespace == 'a'";
    expect(verdict([policy(VALIDATES(expression)), binding()], object).open).toEqual([
      'policy p validation 1: the namespace is unknown offline',
    ]);
  });
});

describe('the parameters of an admission policy', () => {
  const paramKind = { apiVersion: 'v1', kind: 'ConfigMap' };
  const limits = (name: string, max: string, labels: JsonObject = {}): JsonObject => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, namespace: 'a', labels },
    data: { max },
  });
  const rule = policy({ paramKind, ...VALIDATES('object.metadata.name.size() <= int(params.data.max)') });

  test('are found by their name', () => {
    const bound = binding({ paramRef: { name: 'limits', parameterNotFoundAction: 'Deny' } });
    expect(verdict([rule, bound], pod(), [limits('limits', '2')])).toMatchObject({ says: [], evaluated: 1 });
    expect(verdict([rule, bound], pod(), [limits('limits', '1')]).says).toHaveLength(1);
  });

  test('are found by their labels, and the policy is evaluated for each', () => {
    const bound = binding({
      paramRef: { selector: { matchLabels: { use: 'x' } }, parameterNotFoundAction: 'Deny' },
    });
    const objects = [limits('a', '1', { use: 'x' }), limits('b', '2', { use: 'x' }), limits('c', '1')];
    expect(verdict([rule, bound], pod(), objects).says).toHaveLength(1);
  });

  test('leave the rule unevaluated if they are not in the input', () => {
    const bound = binding({ paramRef: { name: 'limits', parameterNotFoundAction: 'Deny' } });
    expect(verdict([rule, bound])).toEqual({
      says: [],
      open: ['policy p validation 1: its parameters (ConfigMap limits) are not in the input'],
      evaluated: 0,
    });
  });

  test('are null if the binding has no paramRef', () => {
    expect(verdict([policy({ paramKind, ...VALIDATES('params == null') }), binding()]).says).toEqual([]);
  });
});
