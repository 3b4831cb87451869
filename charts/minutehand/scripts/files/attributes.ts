// Reads and writes extended attributes and POSIX ACLs. Node has no functions for them, so this calls the C library.
// node:ffi is experimental, and the image's tag floats, so a change in that module must cost only the attributes.
import { chmodSync, lstatSync } from 'node:fs';
import { onDisk, type Path } from '../files/paths.ts';
import { unless } from '../files/step.ts';

/** Names and values have one character for each byte. */
export type Attributes = Readonly<Record<string, string>>;

const ACCESS_ACL = 'system.posix_acl_access';
export const ACLS: ReadonlyMap<string, string> = new Map([
  [ACCESS_ACL, 'access'],
  ['system.posix_acl_default', 'default'],
]);

/** The other attributes, such as SELinux's labels, belong to the node. */
export const isKept = (name: string): boolean => name.startsWith('user.') || ACLS.has(name);

/** Linux's limit for a value, and for a list of names. */
const ANSWER = Buffer.alloc(65536);
const ROOM = BigInt(ANSWER.length);

const SIGNATURES = {
  flistxattr: { arguments: ['i32', 'buffer', 'u64'], return: 'i64' },
  llistxattr: { arguments: ['buffer', 'buffer', 'u64'], return: 'i64' },
  fgetxattr: { arguments: ['i32', 'buffer', 'buffer', 'u64'], return: 'i64' },
  lgetxattr: { arguments: ['buffer', 'buffer', 'buffer', 'u64'], return: 'i64' },
  lsetxattr: { arguments: ['buffer', 'buffer', 'buffer', 'u64', 'i32'], return: 'i32' },
  lremovexattr: { arguments: ['buffer', 'buffer'], return: 'i32' },
} as const;

type Functions = Record<keyof typeof SIGNATURES, (...values: unknown[]) => unknown>;
let library: { readonly functions: unknown } | undefined;
let failure: string | undefined;

/** Returns a negative number after a failure. */
function call(name: keyof Functions, ...values: readonly unknown[]): number {
  if (failure !== undefined) return -1;
  try {
    const ffi = (): typeof import('node:ffi') => process.getBuiltinModule('node:ffi');
    library ??= ffi().dlopen('libc.so.6', SIGNATURES);
    const result = Number((library.functions as Functions)[name](...values));
    if (!Number.isInteger(result)) throw new Error(`${name} returned no number`);
    return result;
  } catch (error) {
    failure = (error as Error).message.slice(0, 150);
    return -1;
  }
}

const cString = (text: string): Buffer => Buffer.from(`${text}\0`, 'latin1');

/** Returns undefined if there are none. A number is the descriptor of an open file. */
export function attributesOf(file: Path | number): Attributes | undefined {
  const [kind, subject] = typeof file === 'number' ? (['f', file] as const) : (['l', cString(file)] as const);
  const listed = call(`${kind}listxattr`, subject, ANSWER, ROOM);
  if (listed <= 0) return undefined;
  const entries = ANSWER.toString('latin1', 0, listed)
    .split('\0')
    .filter(isKept)
    .sort()
    .flatMap((name) => {
      const length = call(`${kind}getxattr`, subject, cString(name), ANSWER, ROOM);
      return length < 0 ? [] : [[name, ANSWER.toString('latin1', 0, length)]];
    });
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

/** Why this Node cannot handle attributes. */
export function attributesFailure(): string | undefined {
  attributesOf('.');
  return failure;
}

/** After its version, an ACL has eight bytes for each entry. */
function aclEntries(acl: string): readonly { tag: number; rights: number; id: number }[] {
  const bytes = Buffer.from(acl, 'latin1');
  return Array.from({ length: Math.floor((bytes.length - 4) / 8) }, (_, index) => ({
    tag: bytes.readUInt16LE(4 + 8 * index),
    rights: bytes.readUInt16LE(6 + 8 * index),
    id: bytes.readUInt32LE(8 + 8 * index),
  }));
}

const OWNING_GROUP = 4;
const TAGS: Readonly<Record<number, string>> = {
  1: 'user:',
  2: 'user:ID',
  [OWNING_GROUP]: 'group:',
  8: 'group:ID',
  16: 'mask:',
  32: 'other:',
};

export function aclText(acl: string): string {
  const lines = aclEntries(acl).map(({ tag, rights, id }) => {
    const letters = [...'rwx'].map((letter, index) => (rights & (4 >> index) ? letter : '-')).join('');
    return `${TAGS[tag]?.replace('ID', `${id}`)}:${letters}\n`;
  });
  return lines.join('');
}

/** The group's bits of a mode are the mask of its ACL. Without the ACL, they would give the group more rights. */
function modeWithout(acl: string, mode: number): number {
  const { rights = 0 } = aclEntries(acl).find(({ tag }) => tag === OWNING_GROUP) ?? {};
  return mode & (~0o070 | (rights << 3));
}

/** Gives a file exactly these attributes, and keeps its mode. Returns false if some were refused. */
export function setAttributes(path: Path, wanted: Attributes): boolean {
  const [file, name] = [onDisk(path), cString(path)];
  const stat = lstatSync(file);
  const had = attributesOf(path) ?? {};
  // The ACLs come last, because they can take away the right to write, which the other attributes need.
  const changing = Object.keys({ ...had, ...wanted })
    .filter((key) => had[key] !== wanted[key])
    .sort((a, b) => Number(ACLS.has(a)) - Number(ACLS.has(b)));
  if (changing.length === 0 || stat.isSymbolicLink()) return true;
  const setMode = (mode: number): void =>
    unless(['EPERM', 'EACCES', 'ENOTSUP', 'EROFS'], () => chmodSync(file, mode & 0o7777));
  if ((stat.mode & 0o200) === 0) setMode(stat.mode | 0o200);
  const refused = changing.filter((key) => {
    const value = wanted[key];
    if (value === undefined) return call('lremovexattr', name, cString(key)) < 0;
    return call('lsetxattr', name, cString(key), cString(value), BigInt(value.length), 0) < 0;
  });
  const lostAcl = refused.includes(ACCESS_ACL) ? wanted[ACCESS_ACL] : undefined;
  setMode(lostAcl === undefined ? stat.mode : modeWithout(lostAcl, stat.mode));
  return refused.length === 0;
}
