import { describe, expect, it } from 'vitest';
import { renderTemplate } from '#backups/driver/templates/template.ts';
import type { JsonObject } from '#core/object/object.ts';

const CONTEXT: JsonObject = {
  Application: {
    metadata: { name: 'sessions', labels: { tier: 'gold' } },
    spec: { shards: [1, 2], note: null, volumes: [{ name: 'data', size: 5 }] },
  },
  Parameters: { bucket: 'silver', 'storage-class': 'cold' },
  Release: { Name: 'sessions', Namespace: 'shop' },
  Mode: 'backup',
  BackupJob: { Name: 'nightly-1', Namespace: 'shop' },
  Backup: null,
};

describe('supported template syntax', () => {
  it.each([
    ['{{ Release.Name }}.{{ Release.Namespace }}.svc', 'sessions.shop.svc'],
    ['{{ Application.metadata.labels.tier | upcase }}', 'GOLD'],
    ['{{ Parameters["storage-class"] }}', 'cold'],
    ['{{ Parameters.region | default: "eu" }}', 'eu'],
    ['{% if Backup %}{{ Backup.Name }}{% else %}{{ BackupJob.Name }}{% endif %}', 'nightly-1'],
    ['{% if Backup.Name == "x" %}a{% else %}b{% endif %}', 'b'],
    ['{% case Mode %}{% when "restore" %}in{% else %}out{% endcase %}', 'out'],
    ['{{ Application.spec.shards | join: "," }}', '1,2'],
    ['{{ Application.metadata | json }}', '{"name":"sessions","labels":{"tier":"gold"}}'],
    [
      '{% for pair in Parameters %}{{ pair[0] }}={{ pair[1] }};{% endfor %}',
      'bucket=silver;storage-class=cold;',
    ],
    ['$(VAR) {{ "{{" }} %}', '$(VAR) {{ %}'],
    ['{{ "a b/c" | url_encode }}', 'a+b%2Fc'],
    ['{{ Application.spec.note }}|{{ Application.spec.shards }}', '|12'],
    ['{{ Application.spec.volumes | where: "name", "data" | map: "size" | first }}', '5'],
    ['{{ Application.spec.volumes | find: "name", "data" | json }}', '{"name":"data","size":5}'],
    ['{{ Application.spec.volumes | has: "name", "logs" }}', 'false'],
    ['{{ Application.spec.volumes | sum: "size" }} {{ 7 | divided_by: 2 }} {{ 7 | modulo: 4 }}', '5 3.5 3'],
    ['{{ Parameters.size }} {{ Parameters | size }} {{ Mode.size }}', '2 2 6'],
    ['{% if Parameters == empty %}a{% elsif not Mode contains "back" %}b{% else %}c{% endif %}', 'c'],
  ])('renders %s', (template, text) => {
    expect(renderTemplate(CONTEXT)(template)).toEqual({ ok: true, text });
  });
});

describe('invalid templates', () => {
  it.each([
    ['an unknown name', '{{ Nope }}', 'undefined variable: Nope'],
    ['an unknown member', '{{ Parameters.region }}', 'undefined variable: Parameters.region'],
    ['a member of null', '{{ Backup.Name }}', 'undefined variable: Backup.Name'],
    ['an unknown filter', '{{ Mode | shout }}', 'undefined filter: shout'],
    ['an unknown tag', '{% shout %}', 'tag "shout" not found'],
    ['an open brace', '{{ Mode', 'output "{{ Mode" not closed'],
    ['an open tag', '{% if Mode %}x', 'tag {% if Mode %} not closed'],
    ['the render tag', '{% render "/etc/hostname" %}', 'tag "render" not found'],
    ['the include tag', '{% include "../package.json" %}', 'tag "include" not found'],
    ['the layout tag', '{% layout "page" %}', 'tag "layout" not found'],
    ['the date filter', '{{ "now" | date: "%Y" }}', 'undefined filter: date'],
    [
      'the date_to_xmlschema filter',
      '{{ "today" | date_to_xmlschema }}',
      'undefined filter: date_to_xmlschema',
    ],
    ['the sample filter', '{{ Application.spec.shards | sample }}', 'undefined filter: sample'],
    [
      'the where_exp filter',
      '{{ Application.spec.shards | where_exp: "i", "i > 1" }}',
      'undefined filter: where_exp',
    ],
    ['process.env', '{{ process.env.HOME }}', 'undefined variable: process'],
    ['a constructor', '{{ Application.constructor.name }}', 'undefined variable: Application.constructor'],
    [
      'an object as output',
      '{{ Application }}',
      'the template renders an object: select one of its fields or use the json filter',
    ],
    ['an object by echo', '{% echo Application.metadata %}', 'the template renders an object'],
    ['a list of objects', '{{ Application.spec.volumes }}', 'the template renders an object'],
    ['append on an object', '{{ Application | append: "x" }}', 'append was given an object'],
    ['append with an object argument', '{{ "x" | append: Application }}', 'append was given an object'],
    ['join on objects', '{{ Application.spec.volumes | join: "," }}', 'join was given an object'],
    ['slice on an object', '{{ Application | slice: 0, 4 }}', 'slice was given an object'],
    ['division by zero', '{{ 1 | divided_by: 0 }}', 'divided_by returned an invalid number (Infinity)'],
    ['modulo zero', '{{ 1 | modulo: 0 }}', 'modulo returned an invalid number (NaN)'],
    ['to_integer on a word', '{{ Mode | to_integer }}', 'to_integer returned an invalid number (NaN)'],
    ['an infinite sum', '{{ "1e999" | split: "," | sum }}', 'sum returned an invalid number (Infinity)'],
    ['json with an argument', '{{ Application | json: 2 }}', 'the json filter takes no arguments'],
    ['a prototype', '{{ Application.__proto__ }}', 'undefined variable: Application.__proto__'],
  ])('rendering fails for %s', (_name, template, problem) => {
    const rendered = renderTemplate(CONTEXT)(template);
    expect(rendered).toMatchObject({ ok: false, problem: expect.stringContaining(problem) });
  });
});

it('variables and counters do not carry over from one render to the next', () => {
  const render = renderTemplate(CONTEXT);
  const template = '{% assign seen = 1 %}{% increment count %}';
  expect(render(template)).toEqual({ ok: true, text: '0' });
  expect(render(template)).toEqual({ ok: true, text: '0' });
  expect(render('{{ seen }}').ok).toBe(false);
});

it.each(['{{ A.b }}', '{{ [Key].b }}'])('%s follows its variable from one order to the next', (template) => {
  const texts = ['x', 'x', 'y'];
  const results = texts.map((b) => renderTemplate({ A: { b }, Key: 'A' })(template));
  expect(results).toMatchObject(texts.map((text) => ({ text })));
});

it('a template that is repeated with the same variables uses up the budget', () => {
  const renderOne = renderTemplate({ Text: 'x'.repeat(50_000) });
  const results = Array.from({ length: 6 }, () => renderOne('{{ Text }}').ok);
  expect(results).toEqual([true, true, true, true, true, false]);
});

it.each<[string, JsonObject, JsonObject, string[]]>([
  ['{{ A | default: "none" }}', {}, { A: 'x' }, ['none', 'x']],
  ['{% if A %}{{ B }}{% endif %}', { A: false, B: 'x' }, { A: true, B: 'y' }, ['', 'y']],
  ['{% increment A %}', { A: 1 }, { A: 5 }, ['1', '5']],
  ['{% assign k = "a" | upcase %}{{ [k] }}', { A: 'x' }, { A: 'y' }, ['x', 'y']],
  ['{% for p in A %}{{ p | first }}{% endfor %}', { A: { x: 1, y: 1 } }, { A: { y: 1, x: 1 } }, ['xy', 'yx']],
])('%s, rendered in turn with %j and %j, gives %j each time', (template, first, second, texts) => {
  const results = [first, second, first, second].map((variables) => renderTemplate(variables)(template));
  expect(results).toEqual([...texts, ...texts].map((text) => ({ ok: true, text })));
});
