import type { AppliedChange, ApplyReport } from '#core/change/applied.ts';
import { toObjectDocument } from '#core/change/change-document.ts';
import type { ObjectDocument } from '#core/change/schema-parts.ts';
import { maskText, newMask } from '#core/mask/mask.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { apiVersionOf, EVENT, type ResourceType } from '#core/object/resource.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { LogLevel, LogLine } from './log-line.ts';

type Owner = Pick<
  LogLine<'change'>,
  'schedule' | 'order' | 'policy' | 'verdict' | 'state' | 'reason' | 'slot' | 'lateSeconds'
>;

const LEVELS: Readonly<Record<AppliedChange['state'], LogLevel>> = {
  done: 'info',
  unnecessary: 'info',
  skipped: 'warn',
  failed: 'error',
};

/** Describes a change. Events are shown by reason, because their names are generated. */
function describeChange({ change }: AppliedChange): string {
  if (change.verb === 'event')
    return typeof change.object.reason === 'string' ? `event ${change.object.reason}` : 'event';
  return `${change.verb === 'apply' ? 'status of' : change.verb} ${keyText(change.key)}`;
}

function documentOf({ type, key }: { readonly type: ResourceType; readonly key: ObjectKey }): ObjectDocument {
  return toObjectDocument(apiVersionOf(type), key);
}

function changeLine(applied: AppliedChange, owner: Owner): LogLine<'change'> {
  const { change, state, message } = applied;
  const type = change.verb === 'event' ? EVENT : change.type;
  const slot = 'slot' in change ? change.slot : undefined;
  const masked = message === undefined ? undefined : maskText(message, newMask());
  const why = masked === undefined ? '' : `, ${masked}`;
  return {
    level: LEVELS[state],
    msg: `${describeChange(applied)}: ${state}${why}`,
    type: 'change',
    ...owner,
    ...(slot === undefined ? {} : { slot: formatInstant(slot) }),
    verb: change.verb,
    because: change.reason,
    object: documentOf({ type, key: change.key }),
    outcome: state,
    ...(masked === undefined ? {} : { message: masked }),
  };
}

/** Whether a change results from the verdict: the status write, or a create or event for the verdict's slot. */
function followsFrom(change: AppliedChange['change'], { slot }: Verdict): boolean {
  if (change.verb !== 'create' && change.verb !== 'event') return change.verb === 'apply';
  return ('slot' in change ? change.slot : undefined) === slot;
}

function ofVerdict({ code, reason, slot, lateSeconds }: Verdict): Owner {
  const time = slot === undefined ? undefined : formatInstant(slot);
  return omitUndefined({ verdict: code, reason, slot: time, lateSeconds });
}

/** Returns one log line per change, in write order. */
export function changeLines(
  report: Pick<ApplyReport, 'schedules' | 'retention' | 'works'>,
): readonly LogLine<'change'>[] {
  const { schedules, retention, works } = report;
  return [
    ...schedules.flatMap(({ schedule, verdict, applied }) => {
      const owner = { schedule: documentOf(schedule) };
      const whole = { ...owner, ...ofVerdict(verdict) };
      return applied.map((one) => changeLine(one, followsFrom(one.change, verdict) ? whole : owner));
    }),
    ...retention.flatMap(({ owner, applied }) =>
      applied.map((one) => changeLine(one, { policy: documentOf(owner) })),
    ),
    ...works.flatMap(({ work, state, reason, applied }) => {
      const owner = { order: documentOf(work), state, ...(reason === undefined ? {} : { reason }) };
      return applied.map((one) => changeLine(one, owner));
    }),
  ];
}
