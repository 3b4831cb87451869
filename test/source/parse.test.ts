import { describe, expect, it } from 'vitest';
import type { ParseOptions } from '#source/parse.ts';
import { cronJob, parsed, parseManifest } from './support.ts';

interface Row {
  readonly name: string;
  readonly text: string;
  readonly file?: string;
  readonly options?: ParseOptions;
  readonly objects?: readonly string[];
  readonly found?: readonly string[];
  readonly complete?: boolean;
}

const A = cronJob('a');
const B = cronJob('b');
const SCANNED = { scanned: true };

const DOCUMENTS: readonly Row[] = [
  { name: 'an empty file has no objects', text: '' },
  { name: 'a file of comments has no objects', text: '# nothing\n\n  # here\n' },
  { name: 'a file of --- markers has no objects', text: '---\n---\n# c\n---\n' },
  { name: 'reads one document', text: A, objects: ['CronJob harbor/a'] },
  {
    name: 'reads documents separated by ---',
    text: `---\n${A}---\n${B}`,
    objects: ['CronJob harbor/a', 'CronJob harbor/b'],
  },
  {
    name: 'empty documents are counted and skipped',
    text: `---\n---\n${A}spec: !x 1\n`,
    found: ['error UnknownTag f.yaml:6:7 (2)'],
  },
  {
    name: 'a comment before the first --- is not a document',
    text: `# c\n---\n${A}spec: !x 1\n`,
    found: ['error UnknownTag f.yaml:6:7 (1)'],
  },
  {
    name: 'accepts a comment and spaces after ---',
    text: `--- # first\n${A}---   \n${B}`,
    objects: ['CronJob harbor/a', 'CronJob harbor/b'],
  },
  {
    name: 'accepts CRLF line endings',
    text: `---\n${A}---\n${B}`.replaceAll('\n', '\r\n'),
    objects: ['CronJob harbor/a', 'CronJob harbor/b'],
  },
  {
    name: 'accepts CR line endings',
    text: `${A}---\n${B}`.replaceAll('\n', '\r'),
    objects: ['CronJob harbor/a', 'CronJob harbor/b'],
  },
  {
    name: 'accepts a byte order mark at the start of any document',
    text: `\uFEFF${A}---\n\uFEFF${B}`,
    objects: ['CronJob harbor/a', 'CronJob harbor/b'],
  },
  {
    name: '--- inside a block scalar is text',
    text: `${A}spec:\n  script: |\n    a\n    ---\n    b\n`,
    objects: ['CronJob harbor/a'],
  },
  {
    name: 'a line that starts with ----- is not a marker',
    text: `${A}spec: "a\n  ----- b"\n`,
    objects: ['CronJob harbor/a'],
  },
  { name: 'accepts %YAML 1.1', text: `%YAML 1.1\n---\n${A}`, objects: ['CronJob harbor/a'] },
  ...['1.2', '3.0', '1.10'].map((version) => ({
    name: `rejects %YAML ${version}, like kubectl`,
    text: `%YAML ${version}\n---\n${A}`,
    objects: [],
    found: ['error InvalidYaml f.yaml:1:1 (1)'],
  })),
  {
    name: 'rejects two version directives',
    text: `%YAML 1.1\n%YAML 1.1\n---\n${A}`,
    objects: [],
    found: ['error InvalidYaml f.yaml:2:1 (1)'],
  },
  { name: 'ignores an unknown directive', text: `%FOO bar\n---\n${A}`, objects: ['CronJob harbor/a'] },
  { name: 'accepts an end marker', text: `${A}...\n`, objects: ['CronJob harbor/a'] },
  {
    name: 'accepts an end marker before ---',
    text: `${A}...\n---\n${B}`,
    objects: ['CronJob harbor/a', 'CronJob harbor/b'],
  },
  {
    name: 'rejects a document after an end marker without ---',
    text: `${A}...\n${B}`,
    objects: ['CronJob harbor/a'],
    found: ['error InvalidYaml f.yaml:5:1 (2)'],
  },
  {
    name: 'an unclosed quote affects only its own document',
    text: `${A}spec: "x\n---\n${B}`,
    objects: ['CronJob harbor/b'],
    found: ['error InvalidYaml f.yaml:4:7 (1)'],
  },
  {
    name: 'an unclosed bracket affects only its own document',
    text: `${A}spec: [1, 2\n---\n${B}`,
    objects: ['CronJob harbor/b'],
    found: ['error InvalidYaml f.yaml:5:1 (1)'],
  },
];

const SYNTAX: readonly Row[] = [
  {
    name: 'rejects a tab as indentation',
    text: `${A}spec:\n\tx: 1\n`,
    found: ['error InvalidYaml f.yaml:5:1 (1)'],
  },
  {
    name: 'rejects uneven indentation',
    text: `${A}spec:\n  x: 1\n y: 2\n`,
    found: ['error InvalidYaml f.yaml:6:1 (1)'],
  },
  {
    name: 'rejects a second colon in a plain value',
    text: `${A}spec: {}\nx: a: b\n`,
    found: ['error InvalidYaml f.yaml:5:4 (1)'],
  },
  {
    name: 'rejects an unknown escape',
    text: `${A}spec: "\\q"\n`,
    found: ['error InvalidYaml f.yaml:4:8 (1)'],
  },
  {
    name: 'rejects a control character',
    text: `${A}spec: "a\u0001b"\n`,
    found: ['error InvalidYaml f.yaml:4:9 (1)'],
  },
  {
    name: 'rejects half of a surrogate pair',
    text: `${A}spec: "\\ud800"\n`,
    found: ['error InvalidYaml f.yaml:4:7 (1)'],
  },
  {
    name: 'accepts a complete surrogate pair',
    text: `${A}spec: "\\ud83d\\ude00"\n`,
    objects: ['CronJob harbor/a'],
  },
  {
    name: 'rejects an unquoted @daily',
    text: `${A}spec: {schedule: @daily}\n`,
    found: ['error InvalidYaml f.yaml:4:18 (1)'],
  },
  {
    name: 'rejects an unquoted */5 in a list',
    text: `${A}spec:\n- */5 * * * *\n`,
    found: ['error InvalidYaml f.yaml:5:3 (1)'],
  },
  {
    name: 'rejects an unquoted */5 as a value',
    text: `${A}spec:\n  minute: */5\n`,
    found: ['error InvalidYaml f.yaml:5:11 (1)'],
  },
  {
    name: 'rejects an unquoted * * * * *',
    text: `${A}spec:\n  schedule: * * * * *\n`,
    found: ['error InvalidYaml f.yaml:5:13 (1)'],
  },
  { name: 'rejects a custom tag', text: `${A}spec: !ref x\n`, found: ['error UnknownTag f.yaml:4:7 (1)'] },
  {
    name: 'rejects !!js/function',
    text: `${A}spec: !!js/function "x"\n`,
    found: ['error UnknownTag f.yaml:4:7 (1)'],
  },
  {
    name: 'rejects !!set',
    text: `${A}spec: !!set {a, b}\n`,
    found: ['error UnknownTag f.yaml:4:7 (1)'],
  },
  {
    name: 'rejects a tag handle without a directive',
    text: `${A}spec: !e!x 1\n`,
    found: ['error UnknownTag f.yaml:4:7 (1)'],
  },
  {
    name: 'accepts the tags of the core types',
    text: `${A}spec: {a: !!str 1, b: !!int "2", c: !!float 3, d: !!bool "no", e: !!null "", f: !!map {}, g: !!seq []}\n`,
    objects: ['CronJob harbor/a'],
  },
  {
    name: 'rejects a value that does not fit its tag',
    text: `${A}spec: !!int 1.5\n`,
    found: ['error InvalidYaml f.yaml:4:13 (1)'],
  },
  {
    name: 'rejects !!binary that is not text',
    text: `${A}spec: !!binary /w==\n`,
    found: ['error InvalidYaml f.yaml:4:16 (1)'],
  },
  { name: 'rejects .inf', text: `${A}spec: .inf\n`, found: ['error InvalidYaml f.yaml:4:7 (1)'] },
  { name: 'rejects null as a key', text: `${A}spec: {~: x}\n`, found: ['error InvalidYaml f.yaml:4:8 (1)'] },
  { name: 'rejects a list as a key', text: `${A}? [a]\n: x\n`, found: ['error InvalidYaml f.yaml:4:3 (1)'] },
  {
    name: 'rejects the keys "true" and on as duplicates',
    text: `${A}spec: {"true": 1, on: 2}\n`,
    found: ['warning AmbiguousScalar f.yaml:4:19 (1)', 'error DuplicateKey f.yaml:4:19 (1)'],
  },
  {
    name: 'rejects two merge keys in one mapping',
    text: `${A}spec: {<<: {a: 1}, <<: {b: 1}}\n`,
    found: ['error DuplicateKey f.yaml:4:20 (1)'],
  },
  {
    name: 'rejects a merge key that overrides an earlier key',
    text: `${A}spec:\n  a: 1\n  <<: {a: 2}\n`,
    found: ['error DuplicateKey f.yaml:6:3 (1)'],
  },
  {
    name: 'rejects a merge key with a scalar value',
    text: `${A}spec: {<<: 1}\n`,
    found: ['error InvalidYaml f.yaml:4:8 (1)'],
  },
  {
    name: 'rejects an alias to an anchor in another document',
    text: `${A}x: &x 1\n---\n${B}x: *x\n`,
    objects: ['CronJob harbor/a'],
    found: ['error UnknownAlias f.yaml:9:4 (2)'],
  },
  {
    name: 'rejects an alias before its anchor',
    text: `${A}x: *x\nz: &x 1\n`,
    found: ['error UnknownAlias f.yaml:4:4 (1)'],
  },
];

const TEMPLATES: readonly Row[] = [
  {
    name: 'reports a template as a value',
    text: `${A}spec: {{ .Values.spec }}\n`,
    found: ['error TemplateSyntax f.yaml:4:7 (1)'],
  },
  {
    name: 'reports a template inside a value',
    text: `${A}spec: {{ .Values.spec }}-x\n`,
    found: ['error TemplateSyntax f.yaml:4:7 (1)'],
  },
  {
    name: 'reports an if block around the object',
    text: `{{- if .Values.on }}\n${A}{{- end }}\n`,
    found: ['error TemplateSyntax f.yaml:1:1 (1)'],
  },
  {
    name: 'reports an include',
    text: `${A}spec:\n  {{- include "x" . | nindent 2 }}\n`,
    found: ['error TemplateSyntax f.yaml:5:3 (1)'],
  },
  {
    name: 'reports a template call before the object',
    text: `{{ template "defaults" }}\n${A}`,
    found: ['error TemplateSyntax f.yaml:1:1 (1)'],
  },
  {
    name: 'reports a Jinja block',
    text: `{% if on %}\n${A}{% endif %}\n`,
    found: ['error TemplateSyntax f.yaml:1:1 (1)'],
  },
  {
    name: 'reports a quoted template as the name',
    text: A.replace('name: a', 'name: "{{ .Release.Name }}"'),
    found: ['error TemplateSyntax f.yaml:3:18 (1)'],
  },
  {
    name: 'accepts a quoted template in the spec',
    text: `${A}spec: {cmd: "{{ .Application.metadata.name }}"}\n`,
    objects: ['CronJob harbor/a'],
  },
  {
    name: 'does not blame a quoted template for another syntax error',
    text: `${A}spec: {cmd: "{{ .x }}"}\nx: a: b\n`,
    found: ['error InvalidYaml f.yaml:5:4 (1)'],
  },
];

const OBJECTS: readonly Row[] = [
  {
    name: 'a named file without apiVersion and kind is an error',
    text: 'replicas: 1\n',
    found: ['error NotAnObject f.yaml:1:1 (1)'],
  },
  {
    name: 'a file without apiVersion and kind in a directory is a warning',
    text: 'replicas: 1\non: push\n',
    options: SCANNED,
    found: ['warning NotAnObject f.yaml:1:1 (1)'],
    complete: true,
  },
  {
    name: 'a Chart.yaml in a directory is a warning',
    text: 'apiVersion: v2\nname: chart\n',
    options: SCANNED,
    found: ['warning NotAnObject f.yaml:1:1 (1)'],
    complete: true,
  },
  {
    name: 'custom tags in a directory are a warning',
    text: 'a: !reference [b, c]\n',
    options: SCANNED,
    found: ['warning NotAnObject f.yaml:1:1 (1)'],
    complete: true,
  },
  {
    name: 'custom tags in a named file are an error',
    text: 'a: !reference [b, c]\n',
    found: ['error UnknownTag f.yaml:1:4 (1)'],
  },
  {
    name: 'custom tags with a duplicate key are an error, even in a directory',
    text: 'a: !reference [b, c]\na: 1\n',
    options: SCANNED,
    found: ['error UnknownTag f.yaml:1:4 (1)', 'error DuplicateKey f.yaml:2:1 (1)'],
  },
  {
    name: 'a missing apiVersion is an error, even in a directory',
    text: 'kind: CronJob\nmetadata: {name: a}\n',
    options: SCANNED,
    found: ['error NotAnObject f.yaml:1:1 (1)'],
  },
  {
    name: 'a missing kind is an error, even in a directory',
    text: 'apiVersion: batch/v1\nmetadata: {name: a}\n',
    options: SCANNED,
    found: ['error NotAnObject f.yaml:1:1 (1)'],
  },
  {
    name: 'a numeric kind is an error',
    text: 'apiVersion: v1\nkind: 1\nmetadata: {name: a}\n',
    found: ['error NotAnObject f.yaml:2:7 (1)'],
  },
  {
    name: 'an apiVersion with two slashes is an error',
    text: 'apiVersion: a/b/c\nkind: A\nmetadata: {name: a}\n',
    found: ['error NotAnObject f.yaml:1:13 (1)'],
  },
  { name: 'a top-level list is an error', text: '- a\n', found: ['error NotAnObject f.yaml:1:1 (1)'] },
  { name: 'a top-level string is an error', text: 'hello\n', found: ['error NotAnObject f.yaml:1:1 (1)'] },
  {
    name: 'a kustomization is skipped with a note',
    text: 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources: [a.yaml]\n',
    found: ['note NotAnObject f.yaml:1:1 (1)'],
    complete: true,
  },
  {
    name: 'a kustomization.yaml without a kind is skipped with a note',
    text: 'resources: [a.yaml]\n',
    file: 'base/kustomization.yaml',
    found: ['note NotAnObject base/kustomization.yaml:1:1 (1)'],
    complete: true,
  },
  {
    name: "Flux's Kustomization is an object",
    text: 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: apps}\n',
    objects: ['Kustomization apps'],
  },
  {
    name: 'a SOPS-encrypted Secret in a named file is an error',
    text: 'apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nsops: {mac: "ENC[x]"}\n',
    found: ['error EncryptedFile f.yaml:1:1 (1)'],
  },
  {
    name: 'a SOPS-encrypted Secret in a directory is a warning',
    text: 'apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nsops: {mac: "ENC[x]"}\n',
    options: SCANNED,
    found: ['warning EncryptedFile f.yaml:1:1 (1)'],
    complete: false,
  },
  {
    name: 'a SOPS-encrypted schedule in a directory is an error',
    text: `${A}sops: {mac: "ENC[x]"}\n`,
    options: SCANNED,
    found: ['error EncryptedFile f.yaml:1:1 (1)'],
  },
  {
    name: 'an Ansible vault is an error',
    text: '$ANSIBLE_VAULT;1.1;AES256\n6162\n',
    found: ['error EncryptedFile f.yaml:1:1'],
  },
  {
    name: 'a List yields its items',
    text: `apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: A, metadata: {name: x}}\n- {apiVersion: v1, kind: A, metadata: {name: z}}\n`,
    objects: ['A x', 'A z'],
  },
  {
    name: 'a nested List yields its items',
    text: 'apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: A, metadata: {name: x}}]}\n',
    objects: ['A x'],
  },
  { name: 'an empty List has no objects', text: 'apiVersion: v1\nkind: List\nitems: []\n' },
  { name: 'a List without items has no objects', text: 'apiVersion: v1\nkind: List\nmetadata: {}\n' },
  {
    name: 'a typed list gives its items their type',
    text: 'apiVersion: batch/v1\nkind: CronJobList\nitems: [{metadata: {name: x}}]\n',
    objects: ['CronJob x'],
  },
  {
    name: 'an invalid List item does not affect the others',
    text: 'apiVersion: batch/v1\nkind: CronJobList\nitems: [{metadata: {name: x}}, {metadata: {}}, 7]\n',
    objects: ['CronJob x'],
    found: ['error InvalidMetadata f.yaml:3:33 (1)', 'error NotAnObject f.yaml:3:48 (1)'],
  },
  {
    name: 'a kind named AllowList is an ordinary object',
    text: 'apiVersion: x/v1\nkind: AllowList\nmetadata: {name: a}\nspec: {items: []}\n',
    objects: ['AllowList a'],
  },
  {
    name: 'a duplicate key in one item rejects the whole List',
    text: 'apiVersion: v1\nkind: List\nitems: [{apiVersion: v1, kind: A, metadata: {name: x}}, {apiVersion: v1, kind: B, metadata: {name: q}, s: 1, s: 2}]\n',
    found: ['error DuplicateKey f.yaml:3:110 (1)'],
  },
  {
    name: 'the same object in two API versions is a duplicate',
    text: `${A}---\n${A.replace('batch/v1', 'batch/v1beta1')}`,
    found: ['error DuplicateObject f.yaml:5:1 (2)'],
  },
  {
    name: 'the same name in another namespace, group or kind is not a duplicate',
    text: `${A}---\n${A.replace('harbor', 'other')}---\n${A.replace('batch/', 'x/')}---\n${A.replace('CronJob', 'Job')}`,
    objects: ['CronJob harbor/a', 'CronJob other/a', 'CronJob harbor/a', 'Job harbor/a'],
  },
];

const LIMITS: readonly Row[] = [
  {
    name: 'reject 100,000 nested brackets',
    text: '['.repeat(100_000),
    found: ['error LimitExceeded f.yaml:1:208 (1)'],
  },
  {
    name: 'reject 100,000 nested braces',
    text: '{'.repeat(100_000),
    found: ['error LimitExceeded f.yaml:1:208 (1)'],
  },
  {
    name: 'reject 100,000 nested list dashes',
    text: '- '.repeat(100_000),
    found: ['error LimitExceeded f.yaml:1:415 (1)'],
  },
  {
    name: 'reject 100,000 nested question marks',
    text: '? '.repeat(100_000),
    found: ['error LimitExceeded f.yaml:1:415 (1)'],
  },
  {
    name: 'reject deeply nested JSON',
    text: '{"a":'.repeat(100_000),
    found: ['error LimitExceeded f.yaml:1:501 (1)'],
  },
  {
    name: 'allow 100 levels of nesting',
    text: `${A}spec: ${'['.repeat(99)}${']'.repeat(99)}\n`,
    objects: ['CronJob harbor/a'],
  },
  {
    name: 'reject 101 levels of nesting',
    text: `${A}spec: ${'['.repeat(100)}${']'.repeat(100)}\n`,
    found: ['error LimitExceeded f.yaml:4:106 (1)'],
  },
  {
    name: 'reject deep nesting built from aliases',
    text: `${A}spec:\n- &a0 [x]\n${Array.from({ length: 120 }, (_, i) => `- &a${i + 1} [*a${i}]\n`).join('')}`,
    found: ['error LimitExceeded f.yaml:103:9 (1)'],
  },
  {
    name: 'reject too many documents',
    text: '---\na: b\n'.repeat(4),
    options: { limits: { documents: 3 } },
    found: ['error LimitExceeded f.yaml:1:1'],
  },
  {
    name: 'reject a file over the size limit',
    text: A,
    options: { limits: { fileBytes: 10 } },
    found: ['error LimitExceeded f.yaml:1:1'],
  },
  {
    name: 'reject a document with too many tokens',
    text: `${A}---\n${B}spec: [${'a,'.repeat(50)}]\n`,
    options: { limits: { tokens: 100 } },
    objects: ['CronJob harbor/a'],
    found: ['error LimitExceeded f.yaml:8:46 (2)'],
  },
  {
    name: 'report 5,000 stray commas as one error',
    text: `${A}spec: [${','.repeat(5000)}]\n---\n${B}`,
    objects: ['CronJob harbor/b'],
    found: ['error InvalidYaml f.yaml:4:9 (1)'],
  },
  {
    name: 'report 5,000 stray brackets as one error',
    text: `a: ${']'.repeat(5000)}\n---\n${B}`,
    objects: ['CronJob harbor/b'],
    found: ['error InvalidYaml f.yaml:1:4 (1)'],
  },
];

function run({ text, file, options, objects = [], found = [], complete }: Row): void {
  expect(parsed(text, options, file)).toEqual({ objects, found, complete: complete ?? found.length === 0 });
}

describe('splitting a YAML stream into documents', () => {
  it.each(DOCUMENTS)('$name', run);
});

describe('YAML syntax', () => {
  it.each(SYNTAX)('$name', run);
});

describe('unrendered templates in a manifest', () => {
  it.each(TEMPLATES)('$name', run);
});

describe('recognizing Kubernetes objects', () => {
  it.each(OBJECTS)('$name', run);
});

describe('parser limits', () => {
  it.each(LIMITS)('$name', run);
});

describe('parser diagnostics', () => {
  function first(text: string, options?: ParseOptions): unknown {
    const { what, why, fix } = parseManifest('f.yaml', text, options).diagnostics[0] ?? {};
    return { what, why, fix };
  }

  it.each([
    [
      'an octal number',
      `${A}spec: 0644\n`,
      {
        what: '`0644` without quotes is read as the number 420',
        why: 'kubectl reads unquoted scalars by YAML 1.1 rules (sigs.k8s.io/yaml), most other tools by YAML 1.2',
        fix: 'use "0644" for a string, or 420 otherwise',
      },
    ],
    [
      'an integer beyond 2^53',
      `${A}spec: 9007199254740993\n`,
      {
        what: 'the integer 9007199254740993 is read as 9007199254740992',
        why: 'integers beyond 2^53 are not all exact in a 64-bit float',
        fix: 'use a smaller number, or a string if the field accepts one',
      },
    ],
    [
      'a merge key that comes late',
      `${A}spec:\n  a: 1\n  <<: {a: 2}\n`,
      {
        what: 'the key `a` of line 5 is set again by the merge key of line 6',
        why: 'kubectl uses the later value, but the YAML specification uses the explicit one',
        fix: 'move the merge key `<<` to the front of the mapping',
      },
    ],
    [
      'a template',
      `${A}spec: {{ .Values.spec }}\n`,
      {
        what: '`spec: {{ .Values.spec }}` is a template, not YAML',
        why: 'a template must be rendered before it can be read as a manifest',
        fix: 'render first, for example `helm template CHART | minutehand COMMAND -f -`',
      },
    ],
    [
      'quotes that never close',
      `${A}spec: "x\nother: 1\n`,
      {
        what: 'not valid YAML: the quotes that open here are not closed',
        why: 'a quoted string continues until the next quote, even across lines',
        fix: 'add the closing quote',
      },
    ],
    [
      'a tab',
      `${A}spec:\n\ta: 1\n`,
      {
        what: 'not valid YAML: tabs are not allowed as indentation',
        why: 'tabs cannot be used for indentation (YAML 1.2, 6.1)',
        fix: 'indent with spaces',
      },
    ],
    [
      'a file that is no manifest',
      'replicas: 1\n',
      {
        what: 'the document has no apiVersion and no kind',
        why: 'a Kubernetes object needs apiVersion, kind and metadata',
        fix: 'specify only manifest files',
      },
    ],
    [
      'a nameless object',
      A.replace('name: a', 'generateName: a-'),
      {
        what: 'the object has metadata.generateName and no name',
        why: undefined,
        fix: 'set metadata.name, which identifies the object between ticks',
      },
    ],
    [
      'a control character',
      `${A}spec: "\u0007"\n`,
      {
        what: 'the document contains the control character U+0007',
        why: 'kubectl rejects it, and editors may not show it',
        fix: 'remove it, or write it as an escape in double quotes',
      },
    ],
    [
      'a document behind an end marker',
      `a: b\n...\n${A}`,
      {
        what: 'the document has no apiVersion and no kind',
        why: 'a Kubernetes object needs apiVersion, kind and metadata',
        fix: 'specify only manifest files',
      },
    ],
  ])('have the expected message, reason and fix for %s', (_, text, words) => {
    expect(first(text)).toEqual(words);
  });

  it('are listed up to 1,000 per document, and the rest are counted', () => {
    const { objects, diagnostics } = parseManifest('f.yaml', `${A}spec: [${'no, '.repeat(1500)}]\n`);
    expect(objects).toHaveLength(1);
    expect(diagnostics).toHaveLength(1001);
    expect(diagnostics.at(-1)?.what).toBe('500 more findings in this document are not listed');
  });
});
