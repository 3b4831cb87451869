/** Finds the new name of a Backup's Plan. */

import { recordedParameters } from '#backups/api/parameters.ts';
import { applicationIn } from '#backups/api/reference.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { formatOf } from '#backups/storage/formats.ts';
import { wasTakenHere } from '#backups/storage/origin.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import type { Destination } from './destinations.ts';
import type { Artifact, Directory } from './directory.ts';

interface PlanChange {
  readonly successor?: Destination;
  readonly message?: string;
}

function canContinue(
  { applicationRef, extension, parameters }: Destination,
  { object, uri = '' }: RestorePoint,
): boolean {
  return (
    sameValue(applicationRef, applicationIn(object)) &&
    uri.endsWith(extension) &&
    formatOf(parameters) === formatOf(recordedParameters(object))
  );
}

/** A Plan that ran beside the old one is not its new name: an hourly Plan would delete a monthly one's Backups. */
function ranBeside(
  { plan, planObject }: Destination,
  old: string | undefined,
  { backups, artifacts }: Directory,
): boolean {
  const created = ({ metadata }: KubeObject): string => metadata.creationTimestamp ?? '';
  const taken = backups.filter((one) => one.plan === old && wasTakenHere(one));
  if (taken.length > 0) {
    // An interrupted import has already given this Plan some of the Backups.
    const hasBegun = artifacts.some(({ point, here }) => point?.plan === old && here?.plan === plan);
    return !hasBegun && taken.every(({ object }) => created(object) > created(planObject));
  }
  const timesOf = (name: string | undefined): readonly number[] =>
    artifacts.flatMap(({ point }) => (point?.plan === name ? (point?.takenAt ?? []) : []));
  return Math.min(...timesOf(plan)) <= Math.max(...timesOf(old));
}

function changeTo(successor: Destination | undefined, { plan }: RestorePoint): PlanChange {
  if (successor === undefined || successor.plan === plan) return {};
  return {
    successor,
    message: plan ? `from Plan ${plan} to ${successor.plan}` : `to Plan ${successor.plan}`,
  };
}

export function planChange(backup: RestorePoint, { point }: Artifact, directory: Directory): PlanChange {
  const { plans, destinations } = directory;
  // An earlier import may have run before the record's Plan was applied.
  const names = [backup.imported ? point?.plan : undefined, backup.plan].filter((name) => name !== undefined);
  if (names.length === 0) return {};
  const existing = names.find((name) => plans.has(name));
  if (existing !== undefined)
    return changeTo(
      destinations.find(({ plan }) => plan === existing),
      backup,
    );
  const old = names.at(-1);
  const able = destinations.filter((one) => canContinue(one, backup));
  const later = able.filter((one) => !ranBeside(one, old, directory));
  if (able.length === 0 || later.length === 1) return changeTo(later[0], backup);
  const namesOf = (all: readonly Destination[]): string => listed(all.map(({ plan }) => plan));
  const why =
    later.length > 1 ? `several could replace it: ${namesOf(later)}` : `${namesOf(able)} ran beside it`;
  return { message: `its Plan ${old} is gone, and ${why}` };
}
