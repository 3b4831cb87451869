import { statusDiff } from '#core/change/change-document.ts';
import { newMask } from '#core/change/mask.ts';
import type {
  Change,
  DeleteReason,
  OrderChange,
  OrderDeleteReason,
  OrderReleaseReason,
} from '#core/model/change.ts';
import type { KubeObject } from '#core/object/object.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { ColorRole } from '#render/text/palette.ts';
import { conditionLines } from './condition-text.ts';
import { fieldDiffText } from './diff-text.ts';

/** A change as a symbol, a verb and lines of text. */
export interface ChangeText {
  readonly label: string;
  readonly tone: ColorRole;
  readonly lines: readonly string[];
}

function deletedBecause(reason: DeleteReason | OrderDeleteReason, kind: string): string {
  switch (reason) {
    case 'Replaced':
      return 'it is replaced by the new run';
    case 'HistoryLimit':
      return 'it is beyond the history limit';
    case 'TimeToLive':
      return 'its TTL has expired';
    case 'Retention':
      return 'it exceeds the retention of its policy';
    case 'WorkSurplus':
      return 'the Job has too many pods';
    case 'WorkSuspended':
      return 'its Job is suspended';
    case 'WorkEnded':
      return kind === 'Pod' ? 'its Job is finishing' : 'it failed and will be replaced';
  }
}

function releasedBecause(reason: OrderReleaseReason): string {
  switch (reason) {
    case 'FinalizerDone':
      return 'no cleanup is needed';
    case 'WorkCounted':
      return 'it no longer needs tracking';
    case 'WorkDropped':
      return 'it is discarded without being counted';
  }
}

function member(object: KubeObject, key: string): string {
  const value = object[key];
  return typeof value === 'string' ? maskedText(value) : '';
}

export function changeText(change: Change | OrderChange): ChangeText {
  switch (change.verb) {
    case 'create':
      return { label: '+ create', tone: 'good', lines: [objectText(change.key)] };
    case 'delete':
      return {
        label: '- delete',
        tone: 'bad',
        lines: [`${objectText(change.key)}: ${deletedBecause(change.reason, change.key.kind)}`],
      };
    case 'annotate': {
      const names = Object.keys(change.annotations).map(escapeText).join(', ');
      return {
        label: '~ annotate',
        tone: 'warning',
        lines: [
          change.reason !== 'LeftoverMark'
            ? `${objectText(change.key)}: set ${names}`
            : `${objectText(change.key)}: ${names} is removed because the run was not deleted`,
        ],
      };
    }
    case 'apply': {
      const diffs = statusDiff(change, newMask());
      return {
        label: '~ status',
        tone: 'warning',
        lines: [
          ...(change.precondition === undefined ? [objectText(change.key)] : []),
          ...diffs
            .filter(({ path }) => !/^\/status\/conditions(?:\/|$)/.test(path))
            .map((diff) => fieldDiffText(diff, change.before, change.fields)),
          ...conditionLines(change.before, change.fields),
        ],
      };
    }
    case 'release': {
      const names = change.finalizers.map(escapeText).join(', ');
      return {
        label: '~ release',
        tone: 'warning',
        lines: [
          `${objectText(change.key)}: the finalizer ${names} is removed, ${releasedBecause(change.reason)}`,
        ],
      };
    }
    case 'event': {
      const { object } = change;
      const line = `${member(object, 'type')} ${member(object, 'reason')}: ${member(object, 'note')}`;
      return { label: '* event', tone: 'faint', lines: [line] };
    }
  }
}
