import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';

/* Checks the claims of docs/reference/security.md against the sources. */

const SOURCES = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => join('src', name))
  .map((path) => ({ path, text: readFileSync(path, 'utf8') }));

function filesWith(pattern: RegExp): readonly string[] {
  return SOURCES.filter(({ text }) => pattern.test(text)).map(({ path }) => path);
}

function importing(modules: string): RegExp {
  return new RegExp(`(?:from |import\\(|require\\()'(?:node:)?(?:${modules})'`);
}

const NETWORK = importing('http|https|http2|net|tls|dgram|dns|undici');
const PROGRAMS = importing('child_process|cluster|worker_threads|execa');
const EVALUATION = /\beval\(|new Function\(|(?:from |getBuiltinModule\()'(?:node:)?(?:vm|inspector|repl)'/;

describe('the source files', () => {
  test('are found by the scan (more than 500)', () => expect(SOURCES.length).toBeGreaterThan(500));

  test('open network connections only in store/cluster, push and net', () => {
    const found = filesWith(NETWORK);
    expect(found).toContain('src/store/cluster/http/http.ts');
    expect(found.filter((path) => !/^src\/(?:store\/cluster|push|net)\//.test(path))).toEqual([]);
    expect(filesWith(/(?<![\w.])fetch\(|new WebSocket\(/)).toEqual([]);
  });

  test('start programs in only two files, and never with an implicit shell', () => {
    expect(filesWith(PROGRAMS)).toEqual(
      expect.arrayContaining(['src/source/run-program.ts', 'src/store/cluster/auth/exec-credential.ts']),
    );
    expect(filesWith(PROGRAMS)).toHaveLength(2);
    expect(filesWith(/\bshell: true|\bexecSync\(/)).toEqual([]);
  });

  test('evaluate no text as code', () => {
    expect(filesWith(EVALUATION)).toEqual([]);
  });

  test('contain no requests for pod exec, attach, proxy or port forwarding', () => {
    expect(filesWith(/\/(?:attach|portforward)\b|pods\/(?:exec|proxy)\b/)).toEqual([]);
  });

  test('request the log of a pod in only one file', () => {
    expect(filesWith(/subresource: 'log'|\/log[?`]/)).toEqual(['src/store/cluster/read/read-log.ts']);
  });
});
