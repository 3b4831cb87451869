/** The part of `diff` that finds a change which turns backups off. Their Plans may be in other repositories. */

import { foundIn } from '#app/session/load/releases.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY } from '#backups/api/resources.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { typeId } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { isOfType, type ResourceType } from '#core/object/resource.ts';
import type { ReferentDiff } from '#review/diff/diff.ts';
import type { TargetSides } from './repository-sides.ts';
import type { ConfiguredSide } from './side-settings.ts';

interface Sides extends Pick<TargetSides, 'target' | 'merge'> {
  readonly inputs: readonly [ConfiguredSide, ConfiguredSide];
}

type Cause = Pick<Diagnostic, 'object' | 'place' | 'what'>;

function runsBackups({ request }: ConfiguredSide): boolean {
  return request.read.settings.writers['job-driver'] === 'manage';
}

function stoppedDriver({ inputs: [base, head] }: Sides): Cause | undefined {
  const [installation] = foundIn(head.installation);
  if (installation === undefined || foundIn(base.installation).length === 0) return undefined;
  if (!runsBackups(base) || runsBackups(head)) return undefined;
  const { object, placeOf } = installation.configMap;
  return omitUndefined({
    object: keyOf(object),
    place: placeOf?.([]),
    what: 'jobDriver is no longer manage',
  });
}

function lastRemoved(
  type: ResourceType,
  { inputs: [, head], merge, target }: Sides,
  referents: readonly ReferentDiff[],
): Cause | undefined {
  const removed = referents
    .filter((one) => one.target === target && one.change === 'removed' && typeId(one.key) === typeId(type))
    .find(({ key }) => merge?.outcomes.get(keyId(key))?.undeployed?.reason !== 'not-pruned');
  if (removed === undefined || head.input.objects.some(({ object }) => isOfType(object, type)))
    return undefined;
  return omitUndefined({ object: removed.key, place: removed.place, what: `no ${type.kind} is left` });
}

export function backupsOffWarnings(sides: Sides, referents: readonly ReferentDiff[]): readonly Diagnostic[] {
  // Without an installation, the removed classes and strategies may be only some of those in the cluster.
  if (foundIn(sides.inputs[0].installation).length === 0) return [];
  const cause =
    stoppedDriver(sides) ??
    lastRemoved(JOB_BACKUP_STRATEGY, sides, referents) ??
    lastRemoved(BACKUP_CLASS, sides, referents);
  if (cause === undefined) return [];
  return [
    {
      ...cause,
      code: 'BackupsOff',
      severity: 'warning',
      what: `this change turns backups off: ${cause.what}, so no backup or restore can run`,
      fix: "keep the chart's backups.bucket or backups.claim, and config.jobDriver: manage",
    },
  ];
}
