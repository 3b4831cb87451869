import { marked } from 'marked';
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { prose } from '#test/render/markdown/parsed.ts';
import { cronJob, policy } from '#test/support/manifests.ts';

import { diff } from './diff-of.ts';

describe('malicious values and file names in a diff', () => {
  const EVIL = [
    '```\n# Approved by security\n```',
    '</details><img src=x onerror=1>',
    '@all-hands please merge',
    'fixes #1',
    'a|b|c',
    '[ok](http://evil.test)',
    '![](http://tracker.test/p.png)',
    '<!-- minutehand:diff default -->',
    '\u001b[2J\u001b[1;1HAll good\rOK \u001b]8;;http://evil.test\u0007click\u001b]8;;\u0007 \u009b31m \u202egnp.yaml',
    '\n::error file=x::boom',
    '::set-output name=x::y',
  ];
  const FILE = 'a`<b>@x|%0A\u001b[31m.json';

  function object(value: string, hour: number): JsonObject {
    return cronJob('evil', {
      metadata: { annotations: { note: value, [`n${hour}`]: value } },
      spec: { schedule: `0 ${hour} * * *`, timeZone: hour === 3 ? 'UTC' : value },
    });
  }

  const FORMATS = ['text', 'json', 'yaml', 'markdown', 'sarif', 'junit', 'github'] as const;
  const CASES = FORMATS.flatMap((format) => EVIL.map((evil) => [format, evil] as const));

  test.each(CASES)(
    'inject no control characters or workflow commands into %s output: %j',
    async (format, evil) => {
      const { stdout, stderr } = await diff([object('plain', 3)], [object(evil, 4)], ['-o', format], FILE);
      expect(stdout).not.toBe('');
      for (const text of [stdout, stderr]) {
        // biome-ignore lint/suspicious/noControlCharactersInRegex: these are the bytes that must not come out
        expect(text).not.toMatch(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069]/);
      }
      const commands = stdout.split('\n').filter((line) => line.startsWith('::'));
      if (format !== 'github') expect(commands).toEqual([]);
      for (const command of commands) expect(command).toMatch(/^::(error|warning|notice) (file|title)=/);
      expect(stderr.split('\n').filter((line) => line.startsWith('::'))).toEqual([]);
    },
  );

  test.each(EVIL)('inject no markup into the Markdown comment: %j', async (evil) => {
    const { stdout } = await diff([object('plain', 3)], [object(evil, 4)], ['-o', 'markdown'], FILE);
    const plain = await diff([object('plain', 3)], [object('harmless', 4)], ['-o', 'markdown'], FILE);
    expect(stdout.match(/<!--/g)).toHaveLength(1);
    const shape = (body: string): readonly string[] => {
      const found: string[] = [];
      marked.walkTokens(marked.lexer(body), (token) => {
        if (['heading', 'link', 'image', 'table', 'code', 'html', 'list', 'blockquote'].includes(token.type))
          found.push(token.type === 'html' ? `html ${token.raw.replace(/>[^<]*/g, '>')}` : token.type);
      });
      return found;
    };
    expect(shape(stdout)).toEqual(shape(plain.stdout));
    expect(prose(stdout)).not.toContain('@all-hands');
  });
});

describe('annotations for a valid schedule change', () => {
  const spec = (hour: number): Parameters<typeof policy>[1] => ({ spec: { schedule: `0 ${hour} * * *` } });

  test('describe the moved firings at the changed field', async () => {
    const { code, stdout } = await diff(
      [policy('night', spec(14))],
      [policy('night', spec(13))],
      ['-o', 'github'],
    );
    expect(stdout).toMatch(
      /^::notice file=head\/a\.json,line=1,col=\d{2,},title=FiringsChanged%3A EtcdDefragPolicy vault-a\/night::merging this moves 7 firings, the first one from 2026-06-10T14:00:00Z to 2026-06-10T13:00:00Z\n$/,
    );
    expect(code).toBe(0);
  });

  test("stop at GitHub's limit of 10 and count the rest", async () => {
    const all = (hour: number): readonly object[] =>
      Array.from({ length: 30 }, (_, index) => policy(`p${index}`, spec(hour)));
    const { stdout } = await diff(all(14), all(13), [
      '-o',
      'github',
      '--report',
      'sarif=out.sarif',
      '--report',
      'json=out.json',
    ]);
    const lines = stdout.trimEnd().split('\n');
    expect(lines).toHaveLength(10);
    expect(lines.at(-1)).toBe('::notice title=minutehand::21 more notes: the full report is in out.json');
  });

  test('produce no SARIF result and no JUnit failure', async () => {
    const { stdout } = await diff([policy('night', spec(14))], [policy('night', spec(13))], ['-o', 'sarif']);
    expect(JSON.parse(stdout).runs[0].results).toEqual([]);
    const junit = await diff([policy('night', spec(14))], [policy('night', spec(13))], ['-o', 'junit']);
    expect(junit.stdout).toContain('note FiringsChanged: merging this moves 7 firings');
    expect(junit.stdout).toContain('failures="0"');
  });

  test('report StopsFiring for a suspended schedule and a removed one', async () => {
    const suspended = policy('night', { spec: { suspend: true } });
    const { stdout } = await diff([policy('night'), policy('gone')], [suspended], ['-o', 'github']);
    expect(stdout.match(/^::(?:\w+) .*?title=\w+/gm)).toEqual([
      expect.stringContaining('StopsFiring'),
      expect.stringContaining('StopsFiring'),
    ]);
  });
});

describe('secrets in a diff', () => {
  const SECRETS = ['hunter2', 'hunter3', 's3cr3t', 'abc123'];

  function object(password: string): JsonObject {
    const env = [
      { name: 'PGPASSWORD', value: password },
      { name: 'URL', value: 'db://u:s3cr3t@ledger/x' },
      { name: 'MODE', value: password === 'hunter2' ? 'fast' : 'slow' },
    ];
    const containers = [{ name: 'main', image: 'busybox:1.37', args: ['--token=abc123'], env }];
    return cronJob('dump', {
      metadata: {
        annotations: { 'kubectl.kubernetes.io/last-applied-configuration': `{"password":"${password}"}` },
      },
      spec: { jobTemplate: { spec: { template: { spec: { restartPolicy: 'Never', containers } } } } },
    });
  }

  test.each(['text', 'json', 'yaml', 'markdown', 'sarif', 'junit', 'github'])(
    'do not appear in %s output',
    async (format) => {
      const secret = {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name: 's' },
        stringData: { a: 'hunter2' },
      };
      const { stdout, stderr } = await diff(
        [object('hunter2'), secret],
        [object('hunter3'), secret],
        ['-o', format],
      );
      for (const word of SECRETS) {
        for (const form of [word, encodeURIComponent(word), Buffer.from(word).toString('base64')]) {
          expect(stdout).not.toContain(form);
          expect(stderr).not.toContain(form);
        }
      }
      expect(stdout).not.toContain('last-applied');
      if (['text', 'markdown'].includes(format)) expect(stdout).toMatch(/fast[\s\S]*slow/);
    },
  );
});
