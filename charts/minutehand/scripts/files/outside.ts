// Tells which paths are outside of a Backup and of a restore. That includes all that is below such a path.
//
// Reads: MOUNT_POINTS, the paths on the claim at which the application mounts other volumes, as JSON, and PLAN_PATH
import { hasSqliteHeader, startOf } from '../files/bytes.ts';
import { type Exclude, expressionOf, pathBelow, rejectionText } from '../files/exclude.ts';
import { type Path, pathOf, WORK, withoutLogSuffix } from '../files/paths.ts';
import { remark } from '../files/step.ts';
import { holdsData, isMounted, statOf, statOfLog, USER, writeRefusal } from '../files/tree.ts';

const { MOUNT_POINTS, PLAN_PATH = '' } = process.env;

const mountPoints: ReadonlySet<Path> = new Set(
  (JSON.parse(MOUNT_POINTS || '[]') as string[])
    .flatMap((one) => pathBelow(PLAN_PATH, one) || [])
    .map(pathOf),
);

/** Another container may see the claim at that path, so a mount point that covers data is treated as data. */
const isMountPoint = (path: Path): boolean =>
  mountPoints.size > 0 && mountPoints.has(path) && (isMounted(path) || !holdsData(path));

const SNAPSHOTS = /(?:^|\/)(?:\.snapshots?|\.zfs|[#~]snapshot)$/;
const ZFS_CONTROL_INODE = 0xffff_ffff_ffffn;

/** The storage's directory is read-only. An application's directory of the same name is not, or only by its mode. */
function isOfSnapshots(path: Path): boolean {
  const stat = SNAPSHOTS.test(path) ? statOf(path) : undefined;
  if (!stat?.isDirectory()) return false;
  const refusal = writeRefusal(path);
  if (refusal !== 'EACCES') return refusal !== undefined || stat.ino === ZFS_CONTROL_INODE;
  return Number(stat.uid) === USER
    ? (stat.mode & 0o300n) === 0o300n
    : stat.uid === 0n || (stat.mode & 2n) > 0n;
}

/** The logs of a database are recognisable even if it is damaged or encrypted. */
const LOG_MAGIC = { '-wal': /^377f068[23]/, '-journal': /^d9d505f920a163d7/ };

function isDatabase(path: Path): boolean {
  try {
    const hasLog = ([suffix, magic]: [string, RegExp]): boolean =>
      statOfLog(path, suffix) !== undefined && magic.test(startOf(path + suffix, 8).toString('hex'));
    return hasSqliteHeader(startOf(path, 16)) || Object.entries(LOG_MAGIC).some(hasLog);
  } catch {
    // An unreadable file is often excluded for that reason, so only the names can tell.
    return true;
  }
}

export function warnOfRejected({ rejected }: Exclude): void {
  const more = rejected.length > 2 ? ` So are ${rejected.length - 2} more parts.` : '';
  for (const [index, one] of rejected.slice(0, 2).entries())
    remark('warning', `${rejectionText(one)}, so it is ignored: ${one.fix}.${index > 0 ? more : ''}`);
}

export class Outside {
  /** The user's patterns that have matched. */
  readonly used = new Set<string>();
  /** Recognises a database that is not on the claim, but in the Backup that is restored. */
  isStoredDatabase: (path: Path) => boolean = () => false;
  readonly #patterns: readonly (readonly [string, RegExp])[];
  readonly #own: RegExp;

  constructor(patterns: readonly string[], isClaimRoot: boolean) {
    this.#patterns = patterns.map((pattern) => [pattern, expressionOf(pattern)]);
    this.#own = new RegExp(`(?:(?:^|/)${RegExp.escape(WORK)}${isClaimRoot ? '|^lost\\+found' : ''})(?:/|$)`);
  }

  /** Looks for the stored databases in the unpacked files. */
  findDatabasesAt(placeOf: (path: Path) => Path): void {
    this.isStoredDatabase = (path) => isDatabase(placeOf(path));
  }

  #matching(path: Path, isDirectory: () => boolean): readonly string[] {
    return this.#patterns
      .filter(
        ([text, one]) => one.test(path) || (text.endsWith('/') && one.test(`${path}/`) && isDirectory()),
      )
      .map(([text]) => text);
  }

  /** A log shares the fate of its database, which any other log would corrupt. */
  #isMatched(path: Path, isDirectory: () => boolean): boolean {
    const matching = this.#matching(path, isDirectory);
    for (const one of matching) this.used.add(one);
    const [database, isMatched] = [withoutLogSuffix(path), matching.length > 0];
    if (database === path || this.#matching(database, () => false).length > 0 === isMatched) return isMatched;
    const isLog = !isDirectory() && (this.isStoredDatabase(database) || isDatabase(database));
    return isLog !== isMatched;
  }

  /** Whether the path is excluded, whatever the application mounts. */
  excludes(path: Path, isDirectory = (): boolean => statOf(path)?.isDirectory() === true): boolean {
    if (path === '.') return false;
    return this.#own.test(path) || (this.#patterns.length > 0 && this.#isMatched(path, isDirectory));
  }

  /** Whether a path of the claim is left out and left alone. */
  readonly has = (path: Path): boolean => this.excludes(path) || isOfSnapshots(path) || isMountPoint(path);

  /** The same for a restore, which gives back the data that the Backup has at an unused mount point. */
  spares(path: Path, unpacked: Path): boolean {
    return (
      this.excludes(path) ||
      isOfSnapshots(path) ||
      (isMountPoint(path) && (isMounted(path) || !holdsData(unpacked)))
    );
  }
}
