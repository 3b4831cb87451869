import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { UnresolvedReason } from '#core/model/unresolved.ts';
import { unresolvedChanges } from '#review/diff/compare/unresolved/unresolved-changes.ts';

function changes(before: string, after: string, reason: UnresolvedReason = 'remote-chart') {
  const side = (text: string) => [
    { id: 'a', reason, message: '', file: 'a.yaml', line: 1, content: parse(text) },
  ];
  return unresolvedChanges(side(before), side(after));
}

const CRON = 'schedule: "0 3 * * *"';
const TEMPLATE = 'template: "kind: CronJob\\nspec:\\n  schedule: << inputs.time >>\\n"';

/** `<X|Y>` is X before and Y after the change. */
it.each<readonly [string, boolean, UnresolvedReason?]>([
  ['logLevel: <info|debug>', false],
  [`{logLevel: <info|debug>, job: {${CRON}}}`, false],
  [`{metrics: {enabled: <true|false>}, job: {${CRON}}}`, false],
  ['kubeScheduler: {enabled: <true|false>}', false],
  ['env: {TIMEZONE: <UTC|Europe/Oslo>}', false],
  ['app: {env: {APP_SCHEDULE: <service|once>}}', false],
  ['chart: {version: <1.0.0|1.1.0>}', false],
  ['backup: {bucket: <a|b>}', false],
  ['resources: [a.yaml<|, b.yaml>]', false],
  ['resources: [<a.yaml, |>backup]', false],
  ['{spec: {inputs: [<a|b>], template: "kind: Deployment\\n"}}', false, 'resource-set'],
  [`job: {${CRON}, nodeSelector: {disk: <ssd|hdd>}}`, false],
  [`{job: {${CRON}}, web: {existingClaim: <a|b>}}`, false],
  [`main.jsonnet: "local a = 1;\\njob('0 3 * * *', 'report:<1|2>')"`, false],
  [`main.jsonnet: "a<|a>\\n// job('0 3 * * *')"`, false],
  [`nightly: {${CRON}, template: {includedNamespaces: [<shop, |>wiki]}}`, true],
  [`nightly: {${CRON}, template: {labelSelector: {matchLabels: {tier: <a|b>}}}}`, true],
  [`data: {sourcePVC: <a|b>, trigger: {${CRON}}}`, true],
  [`main.jsonnet: "local a = 1;\\njob('report', '0 <3|4> * * *')"`, true],
  ['crontab: "A=b\\n0 <3|4> * * * /bin/backup --all now"', true],
  ['args: ["--every=0 <3|4> * * *"]', true],
  ['job: {when: "0 <3|4> * * *"}', true],
  ['job: {schedule: <daily|weekly>}', true],
  [`job: {${CRON}, enabled: <true|false>}`, true],
  [`job: {${CRON}<|, suspend: true>}`, true],
  [`job: {${CRON}, timeZone: <UTC|Europe/Oslo>}`, true],
  ['backup: {enabled: <true|false>}', true],
  ['controllers: {main: {type: <cronjob|deployment>}}', true],
  ['components: [<../../components/volsync|>]', true],
  [`{app/kustomization.yaml: {resources: [<tidy.yaml|>]}, app/tidy.yaml: {${CRON}}}`, true],
  ['patches: [{patch: [{op: add, path: /spec/suspend, value: <false|true>}]}]', true],
  ['job.tpl: "a: b\\nschedule: {{ .Values.<a|b> }}\\n"', true],
  [`{spec: {inputs: [<a|b>], TEMPLATE}}`, true, 'resource-set'],
])('the unrendered change %s affects a schedule: %s', (text, expected, reason) => {
  const side = (choice: string) => text.replace(/<([^<|]*)\|([^>]*)>/, choice).replace('TEMPLATE', TEMPLATE);
  expect(changes(side('$1'), side('$2'), reason)).toMatchObject([{ touchesSchedule: expected }]);
});

it('an unrendered change lists all changed keys, but shows only timing values', () => {
  expect(
    changes(
      '{a: {token: x}, t: "cron: 0 3 * * *\\nb: c\\n"}',
      '{a: {token: y}, t: "cron: 0 4 * * *\\nb: c\\n"}',
    ),
  ).toMatchObject([
    { keys: ['t.cron', 'a.token'], values: [{ path: 't.cron', before: '0 3 * * *', after: '0 4 * * *' }] },
  ]);
});

it.each([
  ['a comment in a template', '"a: b\\n"', '"# why\\n\\na: b  \\n"', 0],
  ['a comment with a template action', '"a: b\\n"', '"# {{ fail }}\\na: b\\n"', 1],
  ['reordered lines', '"a\\nb\\n"', '"b\\na\\n"', 1],
  ['a list that is emptied', '{}', '{jobs: []}', 1],
])('counts the changes to an unrendered input for %s', (_, before, after, count) => {
  expect(changes(`t: ${before}`, `t: ${after}`)).toHaveLength(count);
});
