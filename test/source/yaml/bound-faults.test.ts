import { describe, expect, it } from 'vitest';
import { Composer, Parser } from 'yaml';
import { limitComposerErrors, TooManySyntaxErrors } from '#source/yaml/compose.ts';

function compose(text: string, most: number): number {
  const composer = new Composer({ logLevel: 'silent', prettyErrors: false });
  limitComposerErrors(composer, most);
  return [...composer.compose(new Parser().parse(text))].flatMap(({ errors, warnings }) => [
    ...errors,
    ...warnings,
  ]).length;
}

describe('the limit on YAML errors per document', () => {
  it('aborts a document that exceeds it', () => {
    expect(() => compose(`[${','.repeat(50)}]`, 20)).toThrow(TooManySyntaxErrors);
  });

  it('keeps all errors of a document within it', () => {
    expect(compose('[a,,b,,]', 20)).toBe(2);
  });

  it('neither counts nor keeps warnings', () => {
    expect(compose(`[${'!x a, '.repeat(50)}]`, 20)).toBe(0);
  });
});
