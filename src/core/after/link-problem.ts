/** Finds the mistakes in `minutehand.dev/after` that hold a follower until a manifest changes. */

import type { MemberLists } from '#core/group/members.ts';
import { afterFinding } from '#core/kind/after-annotation.ts';
import type { Finding } from '#core/kind/kind.ts';
import { type PredecessorName, predecessorLabel } from '#core/object/after.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type FoundPredecessor, isInCycle, nearestPredecessorName } from './links.ts';

function missingPredecessor(named: PredecessorName, nearest: string | undefined): Finding {
  const hint = named.kind === 'CronJob' ? `; for a Plan, write plan/${named.name}` : '';
  const finding = afterFinding('warning', {
    what: `names ${predecessorLabel(named)}, which was not found in this namespace, so no run starts`,
    fix: nearest ? `did you mean ${nearest}?` : `correct the name, or remove the annotation${hint}`,
  });
  return { ...finding, code: 'MissingReference' };
}

function kindTurnedOff(named: PredecessorName): Finding {
  return afterFinding('warning', {
    what: `names ${predecessorLabel(named)}, whose kind is turned off, so no run starts`,
    fix: 'turn the kind on in the configuration, or remove the annotation',
  });
}

function selfReference(): Finding {
  return afterFinding('error', {
    what: 'names this CronJob itself, so no run starts',
    fix: 'remove the annotation; a CronJob cannot wait for its own earlier run, so check that in the container',
  });
}

function cycle(named: PredecessorName): Finding {
  return afterFinding('error', {
    what: `leads back here through ${predecessorLabel(named)}, so no run starts`,
    fix: 'remove the annotation from one schedule of the cycle',
  });
}

export function findLinkProblem(
  follower: KubeObject,
  named: PredecessorName,
  found: FoundPredecessor,
  lists: MemberLists,
): Finding | undefined {
  if (found.state === 'missing')
    return missingPredecessor(named, nearestPredecessorName(follower, named, lists));
  if (found.state === 'turnedOff') return kindTurnedOff(named);
  if (named.kind === follower.kind && named.name === follower.metadata.name) return selfReference();
  return isInCycle(follower, lists) ? cycle(named) : undefined;
}
