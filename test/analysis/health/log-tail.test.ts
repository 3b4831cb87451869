import { describe, expect, test } from 'vitest';
import { lastLines, repeatsMessage } from '#analysis/health/log-tail.ts';
import { maskedText } from '#render/text/masked-text.ts';

const frames = (line: string) => Array(20).fill(line).join('\n');

describe('the lines that are kept', () => {
  test.each([
    ['an empty log', '', []],
    ['seven lines', '1\n2\n3\n\n4\n5\n6\n7', ['3', '4', '5', '6', '7']],
    ['colours and a link', '\x1b[1;31mERROR\x1b[0m \x1b]8;;http://x\x07see\x1b]8;;\x07\r\n', ['ERROR see']],
    ['a progress bar', '10%\r50%\r90%\r\ndisk full\n', ['90%', 'disk full']],
    ['control and bidirectional characters', 'a\0b\u202ec\x9b2J\n', ['a bc 2J']],
    [
      'a Python traceback',
      'Traceback (most recent call last):\n  File "a.py", line 1, in <module>\n    x["id"]\nKeyError: \'id\'\n',
      ['Traceback (most recent call last):', 'File "a.py", line 1, in <module>', 'x["id"]', "KeyError: 'id'"],
    ],
    [
      'a Java stack trace',
      `Exception: no connection\n${frames('\tat a.B.c(B.java:1)')}\nCaused by: UnknownHostException: db\n${frames('\tat a.B.d(B.java:2)')}\n\t... 9 more\n`,
      ['Exception: no connection', 'Caused by: UnknownHostException: db', '... 9 more'],
    ],
    [
      'a Node.js stack trace',
      `Error: connect ECONNREFUSED\n${frames('    at run (/app/main.js:1:2)')}\n\nNode.js v24.0.0\n`,
      ['Error: connect ECONNREFUSED', 'Node.js v24.0.0'],
    ],
    [
      'a Go panic',
      `panic: nil map\n\ngoroutine 1 [running]:\n${frames('main.run()\n\t/app/main.go:12 +0x1d')}\n`,
      ['panic: nil map', '/app/main.go:12 +0x1d'],
    ],
  ])('%s', (_name, log, lines) => {
    expect(lastLines(log)).toEqual(lines);
  });

  test('long lines keep both of their ends, and have at most 500 characters together', () => {
    const lines = lastLines(`start ${'😀 '.repeat(50_000)}end\n`.repeat(3));
    expect(lines).toHaveLength(2);
    for (const line of lines) expect(line).toMatch(/^start .{100,}….{70,} end$/);
    expect(lines.join('').length).toBeLessThanOrEqual(500);
    expect(lines.join('').isWellFormed()).toBe(true);
  });

  test('a termination message repeats a log only if both have the same last line', () => {
    expect(repeatsMessage(['a', 'disk full'], '\x1b[31mdisk full\x1b[0m\n')).toBe(true);
    expect(repeatsMessage(['a', 'disk full'], 'export failed')).toBe(false);
  });
});

describe('masking', () => {
  test.each([
    'cannot reach postgres://app:hunter2@db/shop',
    'cannot reach postgres://app:p@ss/hunter2@db/shop',
    'dial app:hunter2@tcp(db:3306)/shop',
    'host=db password=hunter2 dbname=shop',
    'Server=db;Uid=app;Pwd=hunter2;',
    '+ export AWS_SECRET_ACCESS_KEY=hunter2',
    '> Authorization: Token hunter2',
    'map[Authorization:[Basic hunter2]]',
    'rejected Bearer hunter2hunter2',
    'Set-Cookie: session=hunter2; Path=/',
    '{"level":"error","password":"a hunter2","msg":"x"}',
    String.raw`{"msg":"body {\"api_key\":\"hunter2\"}"}`,
    '{"password"=>"hunter2"}',
    '+ restic --password hunter2 backup',
    '+ mysqldump -h db -uroot -phunter2 shop',
    '+ redis-cli -h cache -a hunter2 save',
    '+ curl -u admin:hunter2 https://example.com',
    "ALTER USER app PASSWORD 'hunter2'",
    'GET https://bucket.example/a?X-Amz-Signature=hunter2&b=1',
    'POST https://hooks.slack.com/services/T0/B0/hunter2 failed',
    'using glpat-hunter2hunter2',
    'pass\x1b[0mword=\x1b[1mhunter2',
    'password:\n  hunter2',
    '-----BEGIN PRIVATE KEY-----\nhunter2\n-----END PRIVATE KEY-----',
    'hunter2\n-----END RSA PRIVATE KEY-----',
    `${'a '.repeat(200)}password="${'b '.repeat(200)}hunter2"`,
  ])('hides the secret in %j, and keeps the next line', (log) => {
    const lines = lastLines(`${log}\nexport failed\n`);
    expect(lines.join('\n')).toContain('(masked)');
    expect(lines.join('\n')).not.toContain('hunter2');
    expect(lines.at(-1)).toBe('export failed');
  });

  test('hides a PEM block that never ends', () => {
    expect(lastLines('key:\n-----BEGIN PRIVATE KEY-----\nhunter2\n')).toEqual(['key:', '(masked)']);
  });

  test.each([
    'FATAL: password authentication failed for user "app"',
    'Error from server (NotFound): secrets "db" not found',
    'GET https://registry.example:5000/v2/app@sha256:1a2b failed',
    'the bearer token has expired',
    'mysqldump: Got error: 2005: Unknown MySQL server host db-primary',
  ])('leaves %j as it is', (line) => {
    expect(lastLines(line)).toEqual([line]);
  });

  test('the outputs show masked lines unchanged', () => {
    const lines = lastLines('postgres://app:hunter2@db password=hunter2\n{"token":"hunter2"}');
    expect(lines.map(maskedText)).toEqual(lines);
  });
});
