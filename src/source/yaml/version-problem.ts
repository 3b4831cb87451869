import type { Problem } from '#source/text/problem.ts';

const DIRECTIVE = /^%YAML[ \t]+(\d{1,9})\.(\d{1,9})/;

/** Reports a `%YAML` directive that kubectl rejects: a duplicate, or any version but 1.1 (go-yaml v2, parserc.go). */
export function versionProblem(text: string): Problem | undefined {
  let at = 0;
  let isSecond = false;
  for (const line of text.split('\n')) {
    if (!/^(?:%|[ \t\r]*(?:#|$))/.test(line)) return undefined;
    const [shown, major, minor] = DIRECTIVE.exec(line) ?? [];
    const isRejected = shown !== undefined && (isSecond || Number(major) !== 1 || Number(minor) !== 1);
    if (isRejected) {
      return {
        code: 'InvalidYaml',
        severity: 'error',
        at,
        what: isSecond ? `\`${shown}\` is a duplicate directive` : `\`${shown}\` is not YAML 1.1`,
        why: 'kubectl rejects documents that declare a version other than YAML 1.1',
        fix: 'remove the directive',
      };
    }
    isSecond ||= shown !== undefined;
    at += line.length + 1;
  }
  return undefined;
}
