import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** The sources have the help, and the commands that messages suggest. */
const FILES = globSync([
  '*.{md,yml}',
  'docs/**/*.md',
  '{charts,examples,policies}/**/*.{md,yaml,yml,txt,tpl,sh}',
  'src/**/*.ts',
]);

const URL_VALUE = String.raw`["']?(?:https?:|\$[{A-Z]|\w*URL\b)`;
const SECRET_ARGUMENT = new RegExp(
  [
    String.raw`\b(?:notifications\.url|heartbeat\.url|telemetry\.ping(?:Fail)?)=(?!null\b)[^\s,\x60]`,
    String.raw`--from-literal[= ]["']?(?:url=|[\w.-]*(?:hook|slack|ping)[\w.-]*=)`,
    `install .*--slack[= ]${URL_VALUE}`,
    // The list of flags shows that these take a URL, beside the variable that avoids it.
    `minutehand .*--ping(?:-fail)?[= ]${URL_VALUE}`,
    String.raw`\b(?:minutehand|kubectl|helm|curl|echo|printf) .*(?:hooks\.slack\.com|hc-ping\.com|api\.telegram\.org|discord\.com/api|ntfy\.sh)`,
  ].join('|'),
  'i',
);

function secretArguments(text: string): string[] {
  const lines = text.replaceAll('\\\n', '').split('\n');
  return lines.filter((line) => SECRET_ARGUMENT.test(line));
}

test.each([
  ["minutehand install --set 'heartbeat.url=https://ping.example/UUID'", true],
  ['helm upgrade minutehand --set notifications.type=teams,notifications.url=URL', true],
  ['minutehand install \\\n  --slack "$WEBHOOK"', true],
  ['minutehand reconcile --ping https://ping.example/UUID', true],
  ['kubectl create secret generic chat --from-literal=url=URL', true],
  ['echo https://hooks.slack.com/services/T/B/X | minutehand install --slack -', true],
  ['minutehand install --slack - --set heartbeat.url=null', false],
  ['kubectl create secret generic chat --from-file=url=url.txt', false],
])('%j has a secret URL in its arguments: %s', (command, expected) => {
  expect(secretArguments(command).length > 0).toBe(expected);
});

test('no page, chart, example, help or message puts a secret URL on a command line', () => {
  expect(FILES).toContain('charts/minutehand/templates/NOTES.txt');
  const found = FILES.flatMap((file) =>
    secretArguments(readFileSync(file, 'utf8')).map((line) => `${file}: ${line}`),
  );
  expect(found).toEqual([]);
});
