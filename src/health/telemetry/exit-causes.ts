import { type Diagnostic, type DiagnosticCode, isError } from '#core/model/diagnostic.ts';
import { keyId } from '#core/object/key.ts';
import type { TickOutcome } from './tick-record.ts';

const CODES: Readonly<Record<string, DiagnosticCode>> = {
  unreadable: 'NotEvaluated',
  invalid: 'NotEvaluated',
  failed: 'RunFailed',
};

/** Describes the objects whose state can fail a tick, unless an error already names them. */
export function exitCauses({ changeSet, report }: TickOutcome): readonly Diagnostic[] {
  const errors = [...changeSet.diagnostics, ...report.diagnostics].filter(isError);
  const named = new Set(errors.flatMap(({ object }) => (object === undefined ? [] : [keyId(object)])));
  const results = [
    ...changeSet.schedules.map(({ key, verdict }) => ({ ...verdict, key, state: verdict.code })),
    ...changeSet.works,
  ].filter(({ state }) => state !== 'failed');
  const failed = report.works
    .filter(({ state }) => state === 'failed')
    .map(({ work, state, reason }) => ({
      key: work.key,
      state,
      reason,
      detail: work.state === state ? work.detail : undefined,
    }));
  return [...results, ...failed].flatMap(({ key, state, reason, detail }): Diagnostic[] => {
    const code = CODES[state];
    if (code === undefined || named.has(keyId(key))) return [];
    const what = [state, reason, detail].filter((part) => part !== undefined).join(': ');
    return [{ code, severity: 'error', object: key, what }];
  });
}
