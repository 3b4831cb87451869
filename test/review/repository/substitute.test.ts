// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux variables
import { expect, it } from 'vitest';
import { Unresolvable } from '#review/repository/errors.ts';
import { substitute, type Variable } from '#review/repository/flux/substitute.ts';

const VARIABLES: Readonly<Record<string, Variable>> = {
  A: { value: '1' },
  EMPTY: { value: '' },
  NESTED: { value: '${A}' },
  HOST: { value: 'db.eu.Example' },
  HIDDEN: { doubt: 'comes from a Secret' },
};
const run = (text: string) => substitute(text, (name) => VARIABLES[name] ?? {});

it.each([
  ['${EMPTY:=x} ${EMPTY=x} ${UNSET:-0 3 * * *}', 'x x 0 3 * * *'],
  ['${UNSET:-${A}}', '1'],
  ['${UNSET:=x} ${UNSET}', 'x unknown-variable-unset'],
  ['$A $${A} $$ }', '$A ${A} $ }'],
  ['${NESTED}', '${A}'],
  ['${A:+x}', '1'],
  ['${#HOST} ${HOST^} ${HOST^^} ${HOST,,}', '13 Db.eu.Example DB.EU.EXAMPLE db.eu.example'],
  ['${HOST:3} ${HOST:3:2}', 'eu.Example eu'],
  ['${HOST#*.} ${HOST##*.} ${HOST%.*} ${HOST%%.*} ${HOST#x}', 'eu.Example Example db.eu db db.eu.Example'],
  [
    '${HOST/./-} ${HOST//./-} ${HOST/#db/a} ${HOST/%Example/a}',
    'db-eu.Example db-eu-Example a.eu.Example db.eu.a',
  ],
])('Flux variable substitution expands %s', (text, result) => {
  expect(run(text).marked).toBe(result);
});

it.each(['${A-x}', '${A[@]}', '${A:-x', '${}'])('Flux variable substitution rejects %s', (text) => {
  expect(() => run(text)).toThrow(Unresolvable);
});

it('a default that a Secret may override is marked as unknown', () => {
  expect(run('${HIDDEN:=x}')).toMatchObject({ marked: 'unknown-variable-hidden', likely: 'x' });
});

it('substitution is skipped if there are no variables or the object opts out', () => {
  const exempt = 'metadata:\n  labels:\n    kustomize.toolkit.fluxcd.io/substitute: disabled\nx: ${A}\n';
  expect([substitute('${A:=x}', undefined).marked, run(exempt).marked]).toEqual(['${A:=x}', exempt]);
});
