import { hash } from 'node:crypto';
import { dlopen } from 'node:ffi';
import {
  chmodSync,
  closeSync,
  existsSync,
  lchownSync,
  linkSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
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

let library: ReturnType<typeof dlopen> | undefined;
function xattr(name: string, ...values: unknown[]): number {
  library ??= dlopen('libc.so.6', {
    llistxattr: { arguments: ['buffer', 'buffer', 'u64'], return: 'i64' },
    lgetxattr: { arguments: ['buffer', 'buffer', 'buffer', 'u64'], return: 'i64' },
    lsetxattr: { arguments: ['buffer', 'buffer', 'buffer', 'u64', 'i32'], return: 'i32' },
  });
  const result = Number(library.functions[name](...values));
  if (result < 0) throw new Error(`${name} has failed for ${values[0]}`);
  return result;
}
const cString = (text: string) => Buffer.from(`${text}\0`, 'latin1');

export function setAttribute(path: string, name: string, value: string): void {
  xattr('lsetxattr', cString(path), cString(name), cString(value), BigInt(value.length), 0);
}

/** An ACL that gives user 1000 these rights, and the file's group none. */
export function aclFor(rights: number): string {
  const entries = [
    [1, 7],
    [2, rights, 1000],
    [4, 0],
    [16, 7],
    [32, 0],
  ];
  const bytes = Buffer.alloc(4 + 8 * entries.length);
  bytes.writeUInt32LE(2);
  for (const [index, [tag, allowed, id = -1]] of entries.entries()) {
    bytes.writeUInt32LE(tag + (allowed << 16), 4 + 8 * index);
    bytes.writeInt32LE(id, 8 + 8 * index);
  }
  return bytes.toString('latin1');
}

/** Adds to `treeAt` the extended attributes of each entry, and whether a file is mostly holes. */
export function detailsAt(root: string): Record<string, string> {
  const answer = Buffer.alloc(65536);
  const ask = (name: string, ...texts: string[]) =>
    answer.toString('latin1', 0, xattr(name, ...texts.map(cString), answer, 65536n));
  const entries = Object.entries(treeAt(root)).map(([path, text]) => {
    const file = `${root}/${path}`;
    const names = ask('llistxattr', file)
      .split('\0')
      .filter((one) => /^(user|system)\./.test(one));
    const attributes = names.sort().map((name) => [name, ask('lgetxattr', file, name)]);
    const { blocks, size } = lstatSync(Buffer.from(file, 'latin1'));
    return [path, `${text}, ${JSON.stringify(attributes)}${blocks * 1024 < size - 4096 ? ', sparse' : ''}`];
  });
  return Object.fromEntries(entries);
}

type Entry =
  | { kind: 'sparse'; mode: number; size: number; offsets: number[] }
  | { kind: 'file'; mode: number; size: number; seed: number }
  | { kind: 'database'; mode: number; journal: string; rows: number }
  | { kind: 'link'; target: string }
  | { kind: 'hard link'; index: number }
  | { kind: 'directory'; mode: number; entries: Tree };
export type Tree = (readonly [name: string, entry: Entry, time: number, attributes?: Attribute[]])[];
type Attribute = readonly [name: string, value: string];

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
const ATTRIBUTES = fc.array(
  fc.oneof(
    fc.tuple(
      fc.constantFrom('user.a', 'user.b=%3D', 'user.\xfc \n'),
      fc.constantFrom('', 'text', '\0\xff\n17 path=other\n'),
    ),
    fc.tuple(fc.constantFrom('system.posix_acl_access', 'system.posix_acl_default'), fc.nat(7).map(aclFor)),
  ),
  { maxLength: 2 },
);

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
      kind: kind('sparse'),
      mode: FILE_MODES,
      size: fc.constantFrom(2 ** 23, 8_000_001),
      offsets: fc.subarray([0, 2 ** 18 - 2, 7_999_997]),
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
  return fc.uniqueArray(fc.tuple(NAMES, entry, time, ATTRIBUTES), {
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

function writeEntry(path: Buffer, entry: Entry, scratch: string): void {
  if (entry.kind === 'file') writeFileSync(path, Buffer.alloc(entry.size, `${entry.seed}`));
  if (entry.kind === 'database') writeFileSync(path, databaseBytes(scratch, entry.journal, entry.rows));
  if (entry.kind !== 'sparse') return;
  const fd = openSync(path, 'w');
  for (const offset of entry.offsets) writeSync(fd, 'data', offset);
  closeSync(fd);
  truncateSync(path, entry.size);
}

function finish(file: string, [, entry, time, attributes = []]: Tree[number]): void {
  const path = Buffer.from(file, 'latin1');
  if (process.getuid() === 0) lchownSync(path, 65534, 65534);
  if ('mode' in entry) {
    for (const [name, value] of attributes)
      if (entry.kind === 'directory' || !name.endsWith('default')) setAttribute(file, name, value);
    chmodSync(path, entry.mode);
  }
  lutimesSync(path, 0, time < 0 ? new Date(time * 1000) : time);
}

/** Creates the entries, as the user of the tests' pods. */
export function plant(root: string, tree: Tree, scratch: string, files: Buffer[] = []): void {
  for (const one of tree) {
    const [name, entry] = one;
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
      writeEntry(path, entry, scratch);
      files.push(path);
    }
    finish(`${root}/${name}`, one);
  }
}

/** The directories with plain names, and the root. */
export function directoriesOf(tree: Tree, parent = ''): string[] {
  const below = tree.flatMap(([name, entry]) =>
    entry.kind === 'directory' && /^\w+$/.test(name) ? directoriesOf(entry.entries, `${parent}${name}/`) : [],
  );
  return [parent, ...below];
}

/** Creates what a container runtime does for a mount, as root: an empty file if the name has a dot, or else a directory. */
export function addMountPoint(root: string, point: string): void {
  const path = join(root, point);
  if (existsSync(path)) return;
  const isInNewDirectory = !existsSync(dirname(path));
  mkdirSync(point.includes('.') ? dirname(path) : path, { recursive: true });
  if (point.includes('.')) writeFileSync(path, '');
  // A default ACL can close the new directory, and the application could then not reach its own mount.
  if (isInNewDirectory) chmodSync(dirname(path), 0o755);
  for (const one of [path, ...(isInNewDirectory ? [dirname(path)] : [])]) lutimesSync(one, 0, 0);
}
