import { mkdir, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Renderers, writeReports } from '#cli/output/reports.ts';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const FAULTY = {
  'jobs/a.json': list(cronJob('a', { spec: { schedule: '0 25 * * *', paused: true } }), policy('p')),
};
const FINE = { 'jobs/a.json': list(policy('p')) };
const VALIDATE = ['validate', '-f', 'jobs', '--validate=warn', '--now', '2026-06-10T03:00:10Z'];

/** Only the `error:` lines of stderr. */
function errorsIn(stderr: string): string {
  return stderr.replace(/^(?!error: ).*\n/gm, '');
}

describe('validate prints findings', () => {
  test('as SARIF', async () => {
    const cwd = await temporaryFolder(FAULTY);
    const { code, stdout, stderr } = await runMinutehand([...VALIDATE, '-o', 'sarif'], { cwd });
    expect({ code, errors: errorsIn(stderr) }).toEqual({ code: 3, errors: '' });
    const { runs } = JSON.parse(stdout);
    expect(runs[0].automationDetails).toEqual({ id: 'minutehand/validate/' });
    expect(runs[0].results.map(({ ruleId }: { readonly ruleId: string }) => ruleId)).toEqual([
      'InvalidSchedule',
      'UnknownField',
    ]);
  });

  test('as JUnit, including objects without findings', async () => {
    const cwd = await temporaryFolder(FAULTY);
    const { code, stdout, stderr } = await runMinutehand([...VALIDATE, '-o', 'junit'], { cwd });
    expect({ code, errors: errorsIn(stderr) }).toEqual({ code: 3, errors: '' });
    expect(stdout).toContain('<testsuite name="jobs/a.json" tests="2" failures="1" errors="0" skipped="0">');
  });

  test('as GitHub annotations', async () => {
    const cwd = await temporaryFolder(FAULTY);
    const { code, stdout, stderr } = await runMinutehand([...VALIDATE, '-o', 'github'], { cwd });
    expect({ code, errors: errorsIn(stderr) }).toEqual({ code: 3, errors: '' });
    expect(stdout.split('\n').map((line) => line.split(' ')[0])).toEqual(['::error', '::warning', '']);
    expect(stdout).toContain('::error file=jobs/a.json,line=1,col=');
  });

  test('as empty GitHub output if there are none', async () => {
    const cwd = await temporaryFolder(FINE);
    const { code, stdout } = await runMinutehand([...VALIDATE, '-o', 'github'], { cwd });
    expect({ code, stdout }).toEqual({ code: 0, stdout: '' });
  });

  test('with relative paths even if -f is absolute', async () => {
    const cwd = await temporaryFolder(FAULTY);
    const argv = ['validate', '-f', join(cwd, 'jobs'), '-o'];
    const sarif = await runMinutehand([...argv, 'sarif'], { cwd });
    expect(sarif.stdout).toContain('"uri":"jobs/a.json"');
    expect(sarif.stdout).not.toContain(cwd);
    expect((await runMinutehand([...argv, 'github'], { cwd })).stdout).toContain('::error file=jobs/a.json,');
    const missing = ['validate', '-f', join(cwd, 'jobs'), '-f', join(cwd, 'no-such.yaml'), '-o'];
    for (const format of ['sarif', 'junit', 'github']) {
      const { stdout } = await runMinutehand([...missing, format], { cwd });
      expect(stdout).toContain('no-such.yaml does not exist');
      expect(stdout).not.toContain(cwd);
    }
  });
});

describe('--report', () => {
  test('writes several formats to files in one run, each identical to its -o output', async () => {
    const cwd = await temporaryFolder(FAULTY);
    const formats = ['text', 'json', 'yaml', 'sarif', 'junit', 'github'];
    const reports = formats.flatMap((format) => ['--report', `${format}=out-${format}`]);
    const { code, stdout, stderr } = await runMinutehand([...VALIDATE, ...reports], { cwd });
    expect({ code, errors: errorsIn(stderr) }).toEqual({ code: 3, errors: '' });
    expect(stdout).toBe(await readFile(join(cwd, 'out-text'), 'utf8'));
    for (const format of formats) {
      const printed = await runMinutehand([...VALIDATE, '-o', format], { cwd });
      expect(await readFile(join(cwd, `out-${format}`), 'utf8')).toBe(printed.stdout);
    }
    expect((await readdir(cwd)).sort()).toEqual(['jobs', ...formats.map((format) => `out-${format}`)].sort());
  });

  test('writes no colours even if stdout is a terminal', async () => {
    const cwd = await temporaryFolder(FAULTY);
    const { stdout } = await runMinutehand([...VALIDATE, '--report', 'text=out.txt'], {
      cwd,
      terminal: { stdout: true },
    });
    expect(stdout).toContain('\u001b[');
    expect(await readFile(join(cwd, 'out.txt'), 'utf8')).not.toContain('\u001b');
  });

  test('is named as the full report when GitHub annotations are truncated', async () => {
    const many = Array.from({ length: 30 }, (_, index) => cronJob(`c-${index}`, { spec: { schedule: 'x' } }));
    const cwd = await temporaryFolder({ 'jobs/a.json': list(...many) });
    const { stdout } = await runMinutehand([...VALIDATE, '-o', 'github', '--report', 'sarif=all.sarif'], {
      cwd,
    });
    const lines = stdout.trimEnd().split('\n');
    expect(lines).toHaveLength(10);
    expect(lines.at(-1)).toBe('::error title=minutehand::21 more errors: the full report is in all.sarif');
    expect(JSON.parse(await readFile(join(cwd, 'all.sarif'), 'utf8')).runs[0].results).toHaveLength(30);
  });

  test('exits 1 if a file cannot be written, and still writes the others', async () => {
    const cwd = await temporaryFolder(FINE);
    await mkdir(join(cwd, 'folder'));
    const reports = ['no/such', 'folder', 'jobs/a.json/x', 'good'].flatMap((path) => [
      '--report',
      `json=${path}`,
    ]);
    const { code, stderr } = await runMinutehand([...VALIDATE, ...reports], { cwd });
    expect(code).toBe(1);
    expect(
      errorsIn(stderr),
    ).toBe(`error: the report json=no/such was not written: its directory does not exist
error: the report json=folder was not written: the path is not a regular file
error: the report json=jobs/a.json/x was not written: part of the path is not a directory
`);
    expect(JSON.parse(await readFile(join(cwd, 'good'), 'utf8'))).toMatchObject({ formatVersion: 1 });
  });

  test.each([
    [
      'pdf=a',
      'is not a valid report: use FORMAT=FILE, where FORMAT is one of text, json, yaml, sarif, junit, github',
    ],
    ['sarif', 'is not a valid report: use FORMAT=FILE'],
    ['sarif=', 'needs a file name: use sarif=FILE'],
    ['sarif=-', 'needs a file name: use sarif=FILE'],
    ['constructor=a', 'is not a valid report'],
  ])('rejects %s as a usage error', async (report, words) => {
    const { code, stdout, stderr } = await runMinutehand(['validate', '-f', '-', '--report', report]);
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
    expect(stderr).toContain(words);
  });
});

describe('writeReports', () => {
  interface Reported {
    readonly files: ReadonlyMap<string, string>;
    readonly stderr: string;
    readonly complete: boolean;
  }

  async function written(
    requests: readonly string[],
    renderers: Renderers<string>,
    code?: string,
    inputs: readonly string[] = [],
  ): Promise<Reported> {
    const files = new Map<string, string>();
    let stderr = '';
    const complete = await writeReports(
      requests.map((request) => {
        const [format = '', path = ''] = request.split('=');
        return { format, path };
      }),
      renderers,
      {
        stderr: {
          write: (text) => {
            stderr += text;
          },
          isTerminal: false,
        },
        writeText: async (path, text) => {
          if (code !== undefined) throw Object.assign(new Error('/elsewhere/secret'), { code });
          files.set(path, text);
        },
        cwd: '/clone',
      },
      inputs,
    );
    return { files, stderr, complete };
  }

  test('renders only the requested formats', async () => {
    const never = (): string => {
      throw new Error('nobody asked for this');
    };
    const { files, complete } = await written(['a=x'], { a: async () => 'A', b: never });
    expect({ files: [...files], complete }).toEqual({ files: [['x', 'A']], complete: true });
  });

  test.each(['b=./x', 'b=deploy/../x', 'b=/clone/x'])(
    'rejects a second report to the same file under another path: %s',
    async (other) => {
      const { files, complete } = await written(['a=x', other], { a: () => 'A', b: () => 'B' });
      expect({ files: [...files.keys()], complete }).toEqual({ files: ['x'], complete: false });
    },
  );

  test('never overwrites an input file', async () => {
    const { files, stderr, complete } = await written(['a=deploy/./x.yaml'], { a: () => 'A' }, undefined, [
      '-',
      'deploy/x.yaml',
    ]);
    expect({ files: [...files], complete }).toEqual({ files: [], complete: false });
    expect(stderr).toContain('it would overwrite an input file');
  });

  test('never overwrites one report with another', async () => {
    const { files, stderr, complete } = await written(['a=x', 'b=x'], { a: () => 'A', b: () => 'B' });
    expect({ files: [...files], complete }).toEqual({ files: [['x', 'A']], complete: false });
    expect(stderr).toBe('error: the report b=x was not written: another report uses the same file\n');
  });

  test.each([
    ['ENOSPC', 'the disk is full'],
    ['EACCES', 'permission denied'],
    ['ESTRANGE', 'ESTRANGE'],
  ])('gives a readable reason for the write error %s', async (code, words) => {
    const { stderr } = await written(['a=x\u001b[2J'], { a: () => 'A' }, code);
    expect(stderr).toBe(`error: the report a=x\\x1b[2J was not written: ${words}\n`);
  });
});
