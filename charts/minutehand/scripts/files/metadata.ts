// Reads and sets the owner, mode, time and attributes of a directory that stays in place during a restore.
import { spawnSync } from 'node:child_process';
import { chmodSync, chownSync } from 'node:fs';
import { type Attributes, attributesOf, setAttributes } from '../files/attributes.ts';
import { openFile } from '../files/bytes.ts';
import { onDisk, type Path, shown } from '../files/paths.ts';
import { unless } from '../files/step.ts';
import { secondsText } from '../files/tar.ts';
import { makeWritable, statOf } from '../files/tree.ts';

export interface Metadata {
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  readonly mtime: string;
  /** Undefined to leave them as they are. */
  readonly attributes?: Attributes | undefined;
}

export function metadataOf(path: Path, hasAttributes = false): Metadata {
  const stat = statOf(path);
  if (stat === undefined) throw new Error(`${shown(path)} has vanished. Stop all that writes to the claim.`);
  const { mode, uid, gid, mtimeNs } = stat;
  const attributes = hasAttributes ? (attributesOf(path) ?? {}) : undefined;
  return {
    mode: Number(mode) & 0o7777,
    uid: Number(uid),
    gid: Number(gid),
    mtime: secondsText(mtimeNs),
    attributes,
  };
}

/** Sets what this user may set. The root of a claim often belongs to root. */
export function setMetadata(path: Path, { mode, uid, gid, mtime, attributes }: Metadata): void {
  const refused = ['EPERM', 'EACCES', 'EINVAL', 'ENOSYS', 'ENOTSUP', 'EROFS'];
  unless(refused, () => chownSync(onDisk(path), uid, gid));
  if (attributes) setAttributes(path, attributes);
  using directory = openFile(path);
  // Node rounds a time, and cannot pass every name to a program.
  spawnSync('touch', ['-m', '-d', `@${mtime}`, '-'], {
    stdio: ['ignore', directory?.fd ?? 'ignore', 'ignore'],
  });
  unless(refused, () => chmodSync(onDisk(path), mode));
}

/** Adds or removes entries of a directory, without a trace in its mode or time. */
export function within(directory: Path, change: () => void): void {
  const before = metadataOf(directory);
  makeWritable(directory);
  try {
    change();
  } finally {
    setMetadata(directory, before);
  }
}
