/** Chooses the user that reads and writes an application's files. It has no privilege that the application lacks. */

import { runningContainers } from '#backups/database/file-mount.ts';
import type { Parameters } from '#backups/storage/formats.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, valueAt } from '#core/object/value-at.ts';
import { podSpecOf, STATED_USER, writersOf } from './claim.ts';

/** What root needs to read all files, and to give them their owners, modes and times. */
const CAPABILITIES = ['CHOWN', 'DAC_OVERRIDE', 'FOWNER', 'FSETID'];

export interface FilesUser {
  /** Undefined if only the image knows it. */
  readonly user: number | undefined;
  readonly group: number | undefined;
  readonly isRoot: boolean;
  readonly capabilities: readonly string[];
  /** With another level, the runtime would relabel the files, and the application could no longer read them. */
  readonly seLinuxOptions: Json | undefined;
}

function capabilitiesOf(container: Json): readonly string[] {
  const [added = [], dropped = []] = ['add', 'drop'].map((list) =>
    itemsAt(container, 'securityContext', 'capabilities', list).map((one) =>
      `${one}`.toUpperCase().replace(/^CAP_/, ''),
    ),
  );
  const keepsAll = added.includes('ALL') || !dropped.includes('ALL');
  return CAPABILITIES.filter((one) => !dropped.includes(one) && (keepsAll || added.includes(one)));
}

function userOf(container: Json, pod: Json | undefined): FilesUser {
  const setting = (name: string): Json | undefined =>
    valueAt(container, ['securityContext', name]) ?? valueAt(pod, ['securityContext', name]);
  const [user, group] = ['runAsUser', 'runAsGroup']
    .map(setting)
    .map((id) => (typeof id === 'number' ? id : undefined));
  const isRoot = !user && setting('runAsNonRoot') !== true;
  return {
    user: isRoot ? 0 : user || undefined,
    group,
    isRoot,
    capabilities: isRoot ? capabilitiesOf(container) : [],
    seLinuxOptions: setting('seLinuxOptions'),
  };
}

/** @param parameters with the claim */
export function filesUser(
  application: KubeObject,
  { dataClaim = '', runAsUser = '' }: Parameters,
): FilesUser {
  const pod = podSpecOf(application);
  const writers = writersOf(application, dataClaim).map(({ container }) => container);
  const users = (writers.length > 0 ? writers : runningContainers(pod).slice(0, 1)).map((one) =>
    userOf(one, pod),
  );
  // Only root can give the files of several containers back to their owners.
  const own = users.find(({ capabilities }) => capabilities.includes('CHOWN')) ?? users[0] ?? userOf({}, pod);
  const [, user, group] = STATED_USER.exec(runAsUser) ?? [];
  if (user === undefined) return own;
  return {
    ...own,
    user: Number(user),
    group: group ? Number(group) : own.group,
    isRoot: false,
    capabilities: [],
  };
}
