import { controllerOf } from '#core/object/owner.ts';
import { EVENT } from '#core/object/resource.ts';
import { declaredUid } from '#store/directory/admit.ts';
import type { ObjectSources } from '#store/directory/resolve.ts';
import { kindDirectory } from './state-path.ts';

const BACKUP = 'Restore the file from a backup.';
const EVENTS = `${kindDirectory(EVENT.group, EVENT.kind)}/`;

const NO_UID =
  `${BACKUP} Without one, stop or delete the unfinished runs of the object before you remove the file: removing it ` +
  'discards the uid, so the schedule no longer recognises those runs and may start a concurrent one.';
const OWN_UID =
  `${BACKUP} Without one, check its runs before you remove the file: the uid in the manifest keeps them ` +
  'linked to it, but the recorded status is lost, and a slot whose run is gone may be run again.';
const RUN =
  `${BACKUP} Without one, make sure that the run has ended before you remove the file: removing it makes the run unknown, ` +
  'so it no longer blocks other runs, and its slot may be run again if it was not recorded.';
const NO_MANIFEST =
  `${RUN} If the file belongs to a schedule whose manifest was removed, its unfinished ` +
  'runs lose their owner.';
const EVENT_ONLY = `${BACKUP} Without one, remove the file: only this event is lost.`;

/**
 * A manifest object without a controller is a schedule or a referent and can be skipped on its own. Any other
 * object may be a run, and overlooking a run could start it twice.
 */
export function isSafeToSkip(known: ObjectSources): boolean {
  return known.declared !== undefined && controllerOf(known.declared.manifest) === undefined;
}

/** Explains how to repair a damaged state file and what removing it would lose. */
export function damageAdvice(path: string, known: ObjectSources): string {
  if (path.startsWith(EVENTS)) return EVENT_ONLY;
  if (known.declared === undefined) return NO_MANIFEST;
  if (!isSafeToSkip(known)) return RUN;
  return declaredUid(known.declared.manifest, known.declared.key) === undefined ? NO_UID : OWN_UID;
}
