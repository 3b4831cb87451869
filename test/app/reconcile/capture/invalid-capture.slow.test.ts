import { truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseCapture } from '#app/session/load/open-capture.ts';
import { nodePorts } from '#node-ports.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { edited, makeCapture, planOf } from './captured.ts';

describe('plan --from with an invalid capture', () => {
  test.each([
    [
      'a newer format version',
      [/formatVersion: 1/, 'formatVersion: 2'],
      /newer version, Minutehand \d[\d.]*: its format is 2/,
    ],
    [
      'a non-numeric format version',
      [/formatVersion: 1/, 'formatVersion: old'],
      /formatVersion is "old", not 1/,
    ],
    ['the wrong kind', [/kind: MinutehandCapture/, 'kind: Pod'], /not a capture: its kind is "Pod"/],
    ['a duplicate key', [/failedReads: false/, 'failedReads: false\nfailedReads: true'], /failedReads/],
    ['an unknown list state', [/state: read/, 'state: some'], /state is "some"/],
    ['an invalid time', [/\nnow: .*/, '\nnow: yesterday'], /now is "yesterday", which is not a valid time/],
    ['an unknown field', [/\nnow:/, '\nnote: x\nnow:'], /capture\.yaml:\d+:\d+/],
    ['an unknown setting', [/config: \{\}/, 'config: { croonJob: off }'], /unknown setting "croonJob"/],
    [
      'an object in the wrong list',
      [/kind: CronJob\n {10}metadata/, 'kind: Job\n          metadata'],
      /does not belong in the list of CronJob/,
    ],
    ['an object without a name', [/\n +name: early\n/, '\n'], /metadata\.name is missing/],
    [
      'an invalid source position',
      [/ \/spec: .*/, ' /spec: here'],
      /the position of \/spec must be LINE:COLUMN/,
    ],
  ] as const)('rejects a file with %s', async (_name, [from, to], message) => {
    const { text } = await makeCapture();
    const { code, stdout, stderr } = await planOf(edited(text, from, to));
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toMatch(message);
    expect(stderr).toMatch(/capture\.yaml:\d+:\d+/);
  });

  test('rejects a duplicate object or list', async () => {
    const { text } = await makeCapture();
    const document = parse(text);
    const jobs = document.lists.find(({ kind }: { kind: string }) => kind === 'CronJob');
    jobs.objects.push(jobs.objects[0]);
    const twice = await planOf(JSON.stringify(document));
    expect(twice).toMatchObject({ code: 1, stdout: '' });
    expect(twice.stderr).toContain('CronJob harbor/broken is in the capture twice');
    jobs.objects.pop();
    document.lists.push(document.lists[0]);
    const lists = await planOf(JSON.stringify(document));
    expect(lists.stderr).toMatch(/the list of \w+ is in the capture twice/);
  });

  test('rejects a truncated file', async () => {
    const { text } = await makeCapture('-o', 'yaml');
    const end = text.trimEnd().length;
    const cuts = [...Array(400).keys()].map((index) => end - 1 - index);
    for (let at = 0; at < end; at += 997) cuts.push(at);
    for (const at of cuts)
      expect(parseCapture(REGISTRY, 'x', text.slice(0, at)).ok, `cut at ${at}`).toBe(false);
  });

  test.each([
    [
      'an alias bomb',
      `a: &a [x,x,x,x,x,x,x,x,x]\n${[...'bcdefghij'].map((name, index) => `${name}: &${name} [${Array(9).fill(`*${'abcdefghij'[index]}`).join(',')}]`).join('\n')}\n`,
    ],
    ['500 levels of nesting', `${'['.repeat(500)}${']'.repeat(500)}`],
    ['nothing', ''],
    ['a list', '- a\n'],
    ['several documents', 'kind: MinutehandCapture\n---\nkind: MinutehandCapture\n'],
    ['a Kubernetes object', 'apiVersion: v1\nkind: List\nitems: []\n'],
  ])('rejects a file that contains %s', async (_name, text) => {
    const { code, stdout, stderr } = await planOf(text);
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toMatch(/^capture\.yaml:\d+:\d+: error/);
  });

  test.each([
    ['several manifests', 'kind: Pod\n---\nkind: Pod\n', 'it does not contain MinutehandCapture'],
    ['one manifest', 'kind: Pod\n', 'its kind is "Pod", expected MinutehandCapture'],
    ['YAML without a kind', 'a: 1\n', 'its kind is missing, expected MinutehandCapture'],
    ['invalid YAML', 'a: [\nb: ]]\n- {\n', 'it does not contain MinutehandCapture'],
    ['nothing', '# nothing\n', 'it is empty'],
  ])('explains how to create a capture if the file contains %s', async (_name, text, why) => {
    const { stderr } = await planOf(text);
    expect(stderr).toContain(`error InvalidCapture: the file is not a capture: ${why}\n`);
    expect(stderr).toContain('create one with `minutehand capture > capture.yaml`');
    expect(stderr).toMatch(/^1 error\.$/m);
  });

  test('reports InvalidYaml for a capture followed by a second document', async () => {
    const { text } = await makeCapture();
    const { stderr } = await planOf(`${text}---\nkind: Pod\n`);
    expect(stderr).toContain('InvalidYaml');
    expect(stderr).not.toContain('not a capture');
  });

  test('rejects a file that is missing, or larger than 16 MiB and not JSON', async () => {
    const missing = await runMinutehand(['plan', '--from', 'nowhere.yaml']);
    expect(missing).toMatchObject({ code: 1, stdout: '' });
    expect(missing.stderr).toContain('nowhere.yaml does not exist');
    const large = await runMinutehand(['plan', '--from', '-'], { stdin: '#'.repeat(16 * 1024 * 1024 + 1) });
    expect(large).toMatchObject({ code: 1, stdout: '' });
    expect(large.stderr).toContain('error LimitExceeded');
  });

  test('rejects a file of more than 400 MiB without reading it', async () => {
    const cwd = await temporaryFolder({ 'capture.yaml': '' });
    await truncate(join(cwd, 'capture.yaml'), 400 * 1024 * 1024 + 1);
    const { readText } = nodePorts({ cwd, env: {}, stop: new AbortController().signal });
    const { code, stderr } = await runMinutehand(['plan', '--from', 'capture.yaml'], { cwd, readText });
    expect(code).toBe(1);
    expect(stderr).toContain('error LimitExceeded: the capture is larger than 400 MiB');
  });

  test.each([
    ['2 MiB', 2, '"now": "yesterday"', /capture\.yaml:\d\d+:\d+: error InvalidCapture: now is "yesterday"/],
    ['17 MiB', 17, '"now": "yesterday"', /capture\.yaml:1:1: error InvalidCapture: now is "yesterday"/],
    ['17 MiB', 17, `"now": ${'['.repeat(100_000)}${']'.repeat(100_000)}`, /error LimitExceeded: .* 100 /],
    ['17 MiB', 17, '"now": ', /is not a complete JSON object/],
  ])('reports the error in a JSON capture of %s (%#)', async (_size, mebibytes, field, message) => {
    const { text } = await makeCapture('-o', 'json');
    const { code, stderr } = await planOf(
      edited(text, /"now": "[^"]*"/, field) + ' '.repeat(mebibytes * 2 ** 20),
    );
    expect(code).toBe(1);
    expect(stderr).toMatch(message);
  });

  test('plan -f also rejects a valid capture as a manifest', async () => {
    const { run } = await makeCapture();
    const { code, stderr } = await run('plan', '-f', 'capture.yaml');
    expect(code).toBe(1);
    expect(stderr).toContain('capture.yaml:1:1');
  });
});
