import { describe, expect, test } from 'vitest';
import { addsToMessage, errorLines } from '#core/mask/error-lines.ts';
import { storedLines, visibleOutput, withoutStoredTrace } from '#core/mask/log-text.ts';
import { maskedText } from '#render/text/masked-text.ts';

const frames = (line: string) => Array(20).fill(line).join('\n');

describe('the lines that are kept', () => {
  test.each([
    ['an empty log', '', []],
    ['seven lines without an error', '1\n2\n3\n\n4\n5\n6\n7', ['5', '6', '7']],
    ['an error before a summary', 'a\nupload failed\nb\nINFO errors=1\nbye', ['upload failed', 'bye']],
    ['retries', 'disk error\ntry 1 failed\ntry 2 failed\ntry 3 failed', ['disk error', 'try 3 failed']],
    ['an error that ends with a colon', 'Error:\n  disk full\nbye', ['Error: disk full', 'bye']],
    ['a traced command of two lines', "+ psql -c 'a\nerror hunter2'\nfailed\n+ exit 1", ['failed']],
    ['a command', 'Command failed: sqlcmd -S db -P hunter2', ['Command failed: sqlcmd …']],
    ['a quoted command', 'exec "ftp -u a hunter2": error 1', ['exec "ftp …": error 1']],
    ['a list of arguments', "Command '['ftp', 'hunter2']' failed", ["Command '['ftp', …]' failed"]],
    [
      'a URL with a query',
      'GET https://a.example/v1?k=hunter2 failed',
      ['GET https://a.example/v1?… failed'],
    ],
    [
      'a URL with a key',
      'POST https://a.example/hook/Xy1/z failed',
      ['POST https://a.example/hook/… failed'],
    ],
    ['colours and a link', '\x1b[1;31mERROR\x1b[0m \x1b]8;;http://x\x07see\x1b]8;;\x07\r\n', ['ERROR see']],
    ['a progress bar', '10%\r50%\r90%\r\ndisk full\n', ['90%', 'disk full']],
    ['control and bidirectional characters', 'a\0b\u202ec\x9b2J\n', ['a bc 2J']],
    [
      'a Python traceback',
      'Traceback (most recent call last):\n  File "a.py", line 1, in <module>\n    x["id"]\nKeyError: \'id\'\n',
      ["KeyError: 'id'"],
    ],
    [
      "Node's source line of a throw",
      "/app/main.js:3\nthrow new Error('no ' + name);\n^\n\nError: no ledger\n    at main (/app/main.js:3:7)\n\nNode.js v26.15.1\n",
      ['Error: no ledger', 'Node.js v26.15.1'],
    ],
    [
      'a Java stack trace',
      `Exception: no connection\n${frames('\tat a.B.c(B.java:1)')}\nCaused by: UnknownHostException: db\n${frames('\tat a.B.d(B.java:2)')}\n\t... 9 more\n`,
      ['Exception: no connection', 'Caused by: UnknownHostException: db'],
    ],
    [
      'a Node.js stack trace',
      `Error: connect ECONNREFUSED\n${frames('    at run (/app/main.js:1:2)')}\n\nNode.js v24.0.0\n`,
      ['Error: connect ECONNREFUSED', 'Node.js v24.0.0'],
    ],
    [
      'a Go panic',
      `panic: nil map\n\ngoroutine 1 [running]:\n${frames('main.run()\n\t/app/main.go:12 +0x1d')}\n`,
      ['panic: nil map'],
    ],
  ])('%s', (_name, log, lines) => {
    expect(errorLines(log)).toEqual(lines);
  });

  test('long lines keep both of their ends, and have at most 500 characters together', () => {
    const lines = errorLines(
      ['a', 'b', 'c'].map((one) => `start ${one} ${'😀 '.repeat(50_000)}end`).join('\n'),
    );
    expect(lines).toHaveLength(2);
    for (const line of lines) expect(line).toMatch(/^start .{100,}….{70,} end$/);
    expect(lines.join('').length).toBeLessThanOrEqual(500);
    expect(lines.join('').isWellFormed()).toBe(true);
  });

  test.each([
    [['a', 'disk full'], '\x1b[31mdisk full\x1b[0m\n', false],
    [['a', 'disk full'], 'export failed', true],
    [['fatal: disk full', 'bye'], 'bye', true],
  ])('the lines %j add to the termination message %j: %s', (lines, message, adds) => {
    expect(addsToMessage(lines, message)).toBe(adds);
  });
});

describe('masking', () => {
  test.each([
    'cannot reach postgres://app:hunter2@db/shop',
    'cannot reach postgres://app:p@ss/hunter2@db/shop',
    'dial app:hunter2@tcp(db:3306)/shop',
    'host=db password=hunter2 dbname=shop',
    'Server=db;Uid=app;Pwd=hunter2;',
    'export AWS_SECRET_ACCESS_KEY=hunter2',
    '> Authorization: Token hunter2',
    'map[Authorization:[Basic hunter2]]',
    'rejected Bearer hunter2hunter2',
    'Set-Cookie: session=hunter2; Path=/',
    '{"level":"error","password":"a hunter2","msg":"x"}',
    String.raw`{"msg":"body {\"api_key\":\"hunter2\"}"}`,
    '{"password"=>"hunter2"}',
    'restic --password hunter2 backup',
    'mysqldump -h db -uroot -phunter2 shop',
    'redis-cli -h cache -a hunter2 save',
    'curl -u admin:hunter2 https://example.com',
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
    const text = visibleOutput(`${log}\nexport failed`);
    expect(text).toMatch(/\(masked\).*\nexport failed$/s);
    expect(text).not.toContain('hunter2');
  });

  test('hides a PEM block that never ends', () => {
    expect(errorLines('key:\n-----BEGIN PRIVATE KEY-----\nhunter2\n')).toEqual(['key:', '(masked)']);
  });

  test.each([
    'FATAL: password authentication failed for user "app"',
    'Error from server (NotFound): secrets "db" not found',
    'GET https://registry.example:5000/v2/app@sha256:1a2b failed',
    'the bearer token has expired',
    "ALTER USER app IDENTIFIED BY '...' ACCOUNT UNLOCK",
    'mysqldump: Got error: 2005: Unknown MySQL server host db-primary',
  ])('leaves %j as it is', (line) => {
    expect(errorLines(line)).toEqual([line]);
  });

  test('the outputs show masked lines unchanged', () => {
    const lines = errorLines('postgres://app:hunter2@db password=hunter2\n{"token":"hunter2"}');
    expect(lines.map(maskedText)).toEqual(lines);
  });
});

describe('what an earlier release stored', () => {
  test('a traced command and a list of arguments are removed from its lines', () => {
    const lines = ['+ MYSQL_PWD=hunter2', "Command '['ftp', 'hunter2']' failed"];
    expect(storedLines(lines)).toEqual(["Command '['ftp', …]' failed"]);
  });

  test.each([
    ["container a exited with 2: + '[' -z hunter2 ']' no route", 'container a exited with 2: …'],
    ['container a exited with 2: start + ftp hunter2 no route', 'container a exited with 2: start …'],
    ['container a exited with 2: 1 + 1 is not 3', 'container a exited with 2: 1 + 1 is not 3'],
  ])('the cause %j is shown as %j', (stored, shown) => {
    expect(withoutStoredTrace(stored)).toBe(shown);
  });
});

describe('a log in JSON', () => {
  const linesOf = (...entries: object[]) => errorLines(entries.map((one) => JSON.stringify(one)).join('\n'));

  test('leads with the message and error of its error, before a warning and the last line', () => {
    const source = { function: 'main.run', file: `/src/${'app/'.repeat(60)}main.go` };
    const lines = linesOf(
      { severity: 'WARNING', message: 'failed to read one record' },
      { severity: 'ERROR', source, message: 'cannot write the archive', err: 'Error 403: no access' },
      { severity: 'INFO', message: 'flushing traces' },
    );
    expect(lines).toEqual([
      'ERROR cannot write the archive: Error 403: no access',
      'WARNING failed to read one record',
      'INFO flushing traces',
    ]);
  });

  test.each([
    ['zap', { level: 'fatal', msg: 'giving up', error: 'no rows' }, 'ERROR giving up: no rows'],
    ['pino', { level: 50, msg: 'no rows', err: { message: 'no rows', stack: 'at a' } }, 'ERROR no rows'],
    ['Monolog', { level: 400, level_name: 'ERROR', message: 'no rows' }, 'ERROR no rows'],
    [
      'Python',
      {
        levelname: 'ERROR',
        message: 'sync',
        exc_info: 'Traceback (most recent call last):\n  a\nKeyError: 1',
      },
      'ERROR sync: KeyError: 1',
    ],
    ['a program without levels', { error: 'no rows' }, 'ERROR no rows'],
    [
      'a program that logs a secret',
      { level: 'error', msg: 'password="hunter2"' },
      'ERROR password=(masked)',
    ],
    ['a program without messages', { failed: 3 }, '{"failed":3}'],
  ])('of %s leads with its error, also after three warnings', (_name, entry, lead) => {
    const warnings = ['a', 'b', 'c'].map((name) => ({ level: 'warn', msg: `failed to close ${name}` }));
    expect(linesOf({ level: 'info', msg: 'errors so far: 0' }, entry, ...warnings)[0]).toBe(lead);
  });
});
