import { hash } from 'node:crypto';
import {
  chmodSync,
  lchownSync,
  linkSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import * as fc from 'fast-check';

/**
 * Describes each entry below a directory, without the class's scripts. A path has one character for each byte.
 * Several names of one file have the first name as `same`.
 */
export function treeAt(root: string): Record<string, string> {
  const tree: Record<string, string> = Object.create(null);
  const names = new Map<bigint, string>();
  const visit = (path: string) => {
    const file = Buffer.from(`${root}/${path}`, 'latin1');
    const stat = lstatSync(file, { bigint: true });
    const content = stat.isFile()
      ? hash('md5', readFileSync(file))
      : stat.isSymbolicLink() && readlinkSync(file, 'latin1');
    const same = names.getOrInsert(stat.ino, path);
    if (path) tree[path] = `mode ${stat.mode.toString(8)}, time ${stat.mtimeNs}, same ${same}, ${content}`;
    if (stat.isDirectory())
      for (const name of readdirSync(file, 'latin1').sort()) visit(path ? `${path}/${name}` : name);
  };
  visit('');
  return tree;
}

type Entry =
  | { kind: 'file'; mode: number; size: number; seed: number }
  | { kind: 'database'; mode: number; journal: string; rows: number }
  | { kind: 'link'; target: string }
  | { kind: 'hard link'; index: number }
  | { kind: 'directory'; mode: number; entries: Tree };
export type Tree = (readonly [name: string, entry: Entry, time: number])[];

/** The short names make two trees overlap, and the last two are excluded in some cases. */
const NAMES = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom('a', 'b', 'c', 'cache', 'x.log') },
  fc.constantFrom(
    '-rf',
    '--',
    'line\nbreak',
    ' ',
    '\xff\xfe',
    '\xc3\xbc',
    '\\101',
    '*',
    'file:a?b',
    '__proto__',
    '\xe9'.repeat(255),
    'n'.repeat(101),
  ),
  fc
    .uint8Array({ minLength: 1, maxLength: 8, min: 1 })
    .map((bytes) => `_${Buffer.from(bytes).toString('latin1').replaceAll('/', '')}`),
);
const FILE_MODES = fc.constantFrom(0o644, 0o600, 0o444, 0o400, 0o755, 0o4755);

function treesOf(depth: number): fc.Arbitrary<Tree> {
  const kind = <Kind extends string>(name: Kind) => fc.constant(name);
  const entry = fc.oneof(
    fc.record({
      kind: kind('file'),
      mode: FILE_MODES,
      size: fc.constantFrom(0, 1, 512, 5000, 2 ** 18, 600_001),
      seed: fc.nat(255),
    }),
    fc.record({
      kind: kind('database'),
      mode: FILE_MODES,
      journal: fc.constantFrom('wal', 'delete'),
      rows: fc.nat(20),
    }),
    fc.record({
      kind: kind('link'),
      target: fc.oneof(NAMES, fc.constantFrom('..', '../a', '/etc/passwd', '.')),
    }),
    fc.record({ kind: kind('hard link'), index: fc.nat(9) }),
    ...(depth === 0
      ? []
      : [
          {
            weight: 3,
            arbitrary: fc.record({
              kind: kind('directory'),
              mode: fc.constantFrom(0o755, 0o700, 0o555, 0o500, 0o2775),
              entries: treesOf(depth - 1),
            }),
          },
        ]),
  );
  const time = fc.integer({ min: -1e8 }).map((seconds) => seconds * 1.0000001);
  return fc.uniqueArray(fc.tuple(NAMES, entry, time), {
    maxLength: 6,
    size: 'max',
    selector: ([name]) => name,
  });
}
export const TREES = treesOf(3);

function databaseBytes(scratch: string, journal: string, rows: number): Buffer {
  const file = join(scratch, 'new.db');
  const database = new DatabaseSync(file);
  database.exec(`PRAGMA synchronous = off; PRAGMA journal_mode = ${journal}; CREATE TABLE notes (text)`);
  database.exec("INSERT INTO notes VALUES ('a');".repeat(rows));
  database.close();
  const bytes = readFileSync(file);
  rmSync(file);
  return bytes;
}

/** Creates the entries, as the user of the tests' pods. */
export function plant(root: string, tree: Tree, scratch: string, files: Buffer[] = []): void {
  for (const [name, entry, time] of tree) {
    const path = Buffer.from(`${root}/${name}`, 'latin1');
    if (entry.kind === 'hard link') {
      if (files.length > 0) linkSync(files[entry.index % files.length], path);
      continue;
    }
    if (entry.kind === 'link') symlinkSync(Buffer.from(entry.target, 'latin1'), path);
    else if (entry.kind === 'directory') {
      mkdirSync(path);
      plant(`${root}/${name}`, entry.entries, scratch, files);
    } else {
      writeFileSync(
        path,
        entry.kind === 'file'
          ? Buffer.alloc(entry.size, `${entry.seed}`)
          : databaseBytes(scratch, entry.journal, entry.rows),
      );
      files.push(path);
    }
    if (process.getuid() === 0) lchownSync(path, 65534, 65534);
    if (entry.kind !== 'link') chmodSync(path, entry.mode);
    lutimesSync(path, 0, time < 0 ? new Date(time * 1000) : time);
  }
}
