// Tells whether a Backup fits on the claim: beside the old files, or only in their place.
//
// Reads: DUMP and stated_capacity
import { spawnSync } from 'node:child_process';
import { statfsSync } from 'node:fs';
import { onDisk, type Path, shown } from '../files/paths.ts';
import { mebibytes } from '../files/step.ts';
import { fileSystemOf, type Mounts } from '../files/swap.ts';
import { type Manifest, readArchive, TYPES } from '../files/tar.ts';
import { roomFor, USER } from '../files/tree.ts';

const { DUMP = '', stated_capacity: capacity } = process.env;

export interface Room {
  bytes: number;
  inodes: number;
}

/** By file system. */
export type Rooms = Map<Path, Room>;

export const roomIn = (rooms: Rooms, root: Path): Room =>
  rooms.getOrInsertComputed(root, () => ({ bytes: 0, inodes: 0 }));

/** For the journal and the directories of the restore. */
const MARGIN: Room = { bytes: 65536, inodes: 8 };

/** Reads the whole archive, and so also proves that it is intact. */
async function measureArchive(mounts: Mounts): Promise<Rooms> {
  const rooms: Rooms = new Map();
  for await (const item of readArchive(DUMP)) {
    if (Buffer.isBuffer(item) || item.type === TYPES.hardLink) continue;
    const room = roomIn(rooms, fileSystemOf(item.path, mounts));
    room.bytes += roomFor(item.size);
    room.inodes++;
  }
  return rooms;
}

function freeRoom(root: Path, claim: string): Room {
  const { bavail, bfree, bsize, files, ffree } = statfsSync(onDisk(root));
  // A file system without a limit has no inodes to report.
  const inodes = files > 0 ? ffree : Infinity;
  if (!capacity || root !== '.') return { bytes: (USER === 0 ? bfree : bavail) * bsize, inodes };
  // du fails on a directory that it cannot read, such as lost+found, but still prints the rest.
  return {
    bytes: Number(capacity) - 1024 * Number.parseInt(`${spawnSync('du', ['-skx', claim]).stdout}`, 10),
    inodes,
  };
}

interface Question {
  readonly claim: string;
  readonly manifest: Manifest | undefined;
  readonly mounts: Mounts;
  /** What erasing the old files would free. */
  readonly old: Rooms;
  readonly erasesFirst: boolean;
}

/** Throws if the Backup does not fit. */
export async function checkRoom({ claim, manifest, mounts, old, erasesFirst }: Question): Promise<void> {
  const own = freeRoom('.', claim);
  const { room = Infinity, inodes = Infinity } = manifest ?? {};
  const isAmple = room * 1.01 + MARGIN.bytes <= own.bytes && inodes + MARGIN.inodes <= own.inodes;
  if (isAmple && !erasesFirst && mounts.length === 0) return;
  for (const [root, needed] of await measureArchive(mounts)) {
    const [free, freed] = [root === '.' ? own : freeRoom(root, claim), roomIn(old, root)];
    const missing = (unit: keyof Room, isErased: boolean): number =>
      needed[unit] + MARGIN[unit] - free[unit] - (isErased ? freed[unit] : 0);
    const lacking = (isErased: boolean): keyof Room | undefined =>
      (['bytes', 'inodes'] as const).find((unit) => missing(unit, isErased) > 0);
    const unit = lacking(erasesFirst);
    if (unit === undefined) continue;
    const place = root === '.' ? 'the claim' : shown(root);
    const erase = lacking(true) ? '' : ', or delete the old files first with --parameter eraseFirst=true';
    throw new Error(
      unit === 'inodes'
        ? `The restore needs ${needed.inodes} free inodes on ${place}: ${missing(unit, erasesFirst)} are missing. Enlarge the claim${erase}.`
        : `The restore needs ${mebibytes(needed.bytes + MARGIN.bytes)} of free space on ${place}: ${mebibytes(missing(unit, erasesFirst))} are missing. ` +
            `Enlarge the claim${erase}. If it is larger, state its size with --parameter capacity=SIZE.`,
    );
  }
}
