import { statusDiff } from '#core/change/change-document.ts';
import type { OrderChanges, RetentionChanges, ScheduleChanges } from '#core/change/change-set.ts';
import { newMask } from '#core/mask/mask.ts';
import type {
  AnnotateChange,
  Change,
  DeleteReason,
  OrderChange,
  OrderDeleteReason,
  OrderReleaseReason,
} from '#core/model/change.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole, TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';
import { conditionLines, fieldDiffText } from './diff-text.ts';
import {
  nextText,
  orderStateWord,
  VERDICT_STYLES,
  type VerdictView,
  verdictFacts,
  verdictWord,
} from './verdict-text.ts';

/** A change as a symbol, a verb and lines of text. */
interface ChangeText {
  readonly label: string;
  readonly tone: ColorRole;
  readonly lines: readonly string[];
}

const REASONS: Readonly<Record<DeleteReason | OrderDeleteReason | OrderReleaseReason, string>> = {
  Replaced: 'it is replaced by the new run',
  HistoryLimit: 'it is beyond the history limit',
  TimeToLive: 'its TTL has expired',
  Retention: 'it exceeds the retention of its policy',
  WorkSurplus: 'the Job has too many pods',
  WorkSuspended: 'its Job is suspended',
  WorkEnded: 'it failed and will be replaced',
  FinalizerDone: 'no cleanup is needed',
  WorkCounted: 'it no longer needs tracking',
  WorkDropped: 'it is discarded without being counted',
};

function member(object: KubeObject, key: string): string {
  const value = object[key];
  return typeof value === 'string' ? maskedText(value) : '';
}

function annotationText({
  annotations,
  labels,
  reason,
}: Pick<AnnotateChange, 'annotations' | 'labels'> & { readonly reason: string }): string {
  const entries = Object.entries({ ...annotations, ...labels });
  const namesOf = (some: typeof entries): string => some.map(([name]) => escapeText(name)).join(', ');
  if (reason === 'LeftoverMark') return `${namesOf(entries)} is removed because the run was not deleted`;
  const actions = Object.groupBy(entries, ([, value]) => (value === null ? 'remove' : 'set'));
  return Object.entries(actions)
    .map(([verb, some]) => `${verb} ${namesOf(some)}`)
    .join('; ');
}

function changeText(change: Change | OrderChange): ChangeText {
  switch (change.verb) {
    case 'create':
      return { label: '+ create', tone: 'good', lines: [objectText(change.key)] };
    case 'delete': {
      const isEndedPod = change.reason === 'WorkEnded' && change.key.kind === 'Pod';
      const why = isEndedPod ? 'its Job is finishing' : REASONS[change.reason];
      return { label: '- delete', tone: 'bad', lines: [`${objectText(change.key)}: ${why}`] };
    }
    case 'annotate': {
      const what = annotationText(change);
      return { label: '~ annotate', tone: 'warning', lines: [`${objectText(change.key)}: ${what}`] };
    }
    case 'apply': {
      const lines = [
        ...(change.precondition === undefined ? [objectText(change.key)] : []),
        ...statusDiff(change, newMask())
          .filter(({ path }) => !/^\/status\/conditions(?:\/|$)/.test(path))
          .map((diff) => fieldDiffText(diff, change.before, change.fields)),
        ...conditionLines(change.before, change.fields),
      ];
      return { label: '~ status', tone: 'warning', lines };
    }
    case 'release': {
      const names = change.finalizers.map(escapeText).join(', ');
      const what = `the finalizer ${names} is removed, ${REASONS[change.reason]}`;
      return { label: '~ release', tone: 'warning', lines: [`${objectText(change.key)}: ${what}`] };
    }
    case 'event': {
      const { object } = change;
      const line = `${member(object, 'type')} ${member(object, 'reason')}: ${member(object, 'note')}`;
      return { label: '* event', tone: 'faint', lines: [line] };
    }
  }
}

const INDENT = '    ';
const LABEL = 16;
/** The column in which `labelled` starts its text. */
export const LABELLED_INDENT = INDENT.length + LABEL;

/** Only the label is coloured, so that escape sequences do not affect wrapping. */
export function labelled(
  label: string,
  text: string,
  options: TextOptions,
  tone: ColorRole = 'faint',
): string {
  const padded = `${INDENT}${label.padEnd(LABEL)}`;
  const plain = hanging(padded, text, options.width);
  return INDENT + options.palette[tone](label) + plain.slice(INDENT.length + label.length);
}

function headingText(word: string, key: ObjectKey, { palette }: TextOptions, reason?: string): string {
  return `${word}  ${palette.strong(objectText(key))}${reason === undefined ? '' : ` (${escapeText(reason)})`}`;
}

function changeLines(changes: readonly (Change | OrderChange)[], options: TextOptions): readonly string[] {
  return changes.flatMap((change) => {
    const { label, tone, lines } = changeText(change);
    return lines.map((line, index) => labelled(index === 0 ? label : '', line, options, tone));
  });
}

export function retentionText({ key, changes }: RetentionChanges, options: TextOptions): string {
  const heading = headingText(options.palette.warning('prunes'), key, options);
  return [heading, ...changeLines(changes, options)].join('\n');
}

const FOLLOW_UP =
  'it is created in this tick; before that, its uid and the names made from it are placeholders';

/** Renders an order's state, reason and changes. */
export function orderChangesText(
  { key, state, reason, detail, followUp, changes }: OrderChanges,
  options: TextOptions,
): string {
  const heading = headingText(orderStateWord(state, options.palette), key, options, reason);
  const facts = detail === undefined ? [] : [labelled('because', escapeText(detail), options)];
  if (followUp && state === 'started') facts.push(labelled('after', FOLLOW_UP, options));
  return [heading, ...facts, ...changeLines(changes, options)].join('\n');
}

/** Renders a schedule's verdict, slots and changes. */
export function scheduleText(schedule: ScheduleChanges, view: VerdictView, options: TextOptions): string {
  const { verdict, changes } = schedule;
  const creates = changes.some(({ verb }) => verb === 'create');
  const facts = verdictFacts(verdict, view)
    .filter(({ label }) => !(creates && label === 'run'))
    .map(({ label, text }) => labelled(label, text, options));
  const written = changeLines(changes, options);
  const next = VERDICT_STYLES[verdict.code].hasNext
    ? [labelled('next', nextText(verdict, view), options)]
    : [];
  const heading = headingText(
    verdictWord(verdict.code, options.palette),
    schedule.key,
    options,
    verdict.reason,
  );
  return [heading, ...facts, ...written, ...next].join('\n');
}
