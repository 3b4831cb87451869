// Writes the headers of a POSIX tar archive, and reads such an archive or one of GNU tar.
// tar itself is not the writer, because the archive is streamed from copies and from files that are held open.
import { createReadStream, openSync, readSync } from 'node:fs';
import { pipeline } from 'node:stream';
import { createGunzip, createZstdDecompress } from 'node:zlib';
import { ACLS, type Attributes, aclText, isKept } from '../files/attributes.ts';
import { ancestorsOf, type Path, shown } from '../files/paths.ts';

export const TYPES = {
  file: '0',
  hardLink: '1',
  link: '2',
  directory: '5',
  pipe: '6',
  manifest: 'g',
} as const;

export interface Header {
  readonly path: Path;
  readonly type: string;
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** The bytes in the archive. */
  readonly size: number;
  /** The length of a file with holes. Its bytes in the archive start with their map, as in GNU tar's format 1.0. */
  readonly sparseSize?: number | undefined;
  /** Seconds, with up to nine decimals. */
  readonly mtime: string;
  readonly link?: Path | undefined;
  readonly attributes?: Attributes | undefined;
  /**
   * Other programs ignore it. A database has the pragma that checks it, and the manifest has its JSON. A last entry for
   * "." has the warning of an uncertain Backup.
   */
  readonly comment?: string | undefined;
}

/** What a Backup says about itself. An archive of plain tar has none. */
export interface Manifest {
  /** Absent in 0.12.0, where a pattern with a final slash matched files too. */
  readonly version?: 2;
  readonly exclude: readonly string[];
  /** The room that the files take. */
  readonly room: number;
  readonly inodes?: number;
  /** Whether a file without extended attributes in the archive had none on the claim. */
  readonly hasAttributes?: boolean;
  /** Why the backup's user could not restore the files. */
  readonly obstacle?: string | undefined;
}

const XATTR = 'SCHILY.xattr.';
const BLOCK = 512;
export const CHUNK = 1 << 18;
const MAX_HEADER = 1 << 24;
export const END = Buffer.alloc(2 * BLOCK);

export function padding(size: number): Buffer {
  return END.subarray(0, (BLOCK - (size % BLOCK)) % BLOCK);
}

export function secondsText(nanoseconds: bigint): string {
  const digits = `${nanoseconds < 0n ? -nanoseconds : nanoseconds}`.padStart(10, '0');
  return `${nanoseconds < 0n ? '-' : ''}${digits.slice(0, -9)}.${digits.slice(-9)}`;
}

/** The sum of the bytes, with spaces in place of the checksum itself. It adds four at a time, because each file has two. */
function checksumOf(block: Buffer): number {
  const words = new DataView(block.buffer, block.byteOffset, BLOCK);
  let sum = 8 * 32;
  for (let index = 0; index < BLOCK; index += index === 144 ? 12 : 4) {
    const word = words.getUint32(index);
    sum += (word & 0xff) + ((word >>> 8) & 0xff) + ((word >>> 16) & 0xff) + (word >>> 24);
  }
  return sum;
}

const fits = (value: number, digits: number): boolean => value >= 0 && value < 8 ** digits;
const octal = (value: number, digits: number): string =>
  `${(fits(value, digits) ? value : 0).toString(8).padStart(digits, '0')}\0`;

function writeBlock(block: Buffer, { path, type, mode, uid, gid, size, mtime, link = '' }: Header): void {
  block.write(path, 0, 100, 'latin1');
  const numbers = octal(mode, 7) + octal(uid, 7) + octal(gid, 7) + octal(size, 11);
  block.write(numbers + octal(Number.parseInt(mtime, 10), 11), 100, 'latin1');
  block.write(type + link, 156, 101, 'latin1');
  block.write('ustar\x0000', 257, 'latin1');
  block.write(`${octal(checksumOf(block), 6)} `, 148, 'latin1');
}

/** A record starts with its own length. */
function paxRecord(key: string, value: string | number): string {
  const text = ` ${key}=${value}\n`;
  return `${text.length + `${text.length + `${text.length}`.length}`.length}${text}`;
}

const EXTENSIONS = new Map<string, Buffer>();

function extensionBlock(type: string, size: number): Buffer {
  const block = Buffer.alloc(BLOCK);
  writeBlock(block, { path: 'PaxHeader', type, mode: 0o644, uid: 0, gid: 0, size, mtime: '0' });
  return block;
}

function extension(type: string, records: string, spare: number): Buffer {
  const bytes = Buffer.allocUnsafe(BLOCK + records.length + padding(records.length).length + spare).fill(0);
  // Most files have records of the same length.
  EXTENSIONS.getOrInsertComputed(type + records.length, () => extensionBlock(type, records.length)).copy(
    bytes,
  );
  bytes.write(records, BLOCK, 'latin1');
  return bytes;
}

/** `tar --acls` reads an ACL only as text. */
function attributeRecords([name, value]: readonly [string, string]): string {
  const record = paxRecord(XATTR + name.replace(/[%=]/g, encodeURIComponent), value);
  const kind = ACLS.get(name);
  return kind ? record + paxRecord(`SCHILY.acl.${kind}`, aclText(value)) : record;
}

export function headerBytes(header: Header): Buffer {
  const { path, link = '', uid, gid, size, sparseSize, mtime, comment, attributes } = header;
  let records = paxRecord('mtime', mtime);
  if (sparseSize !== undefined)
    for (const [key, value] of Object.entries({ major: 1, minor: 0, name: path, realsize: sparseSize }))
      records += paxRecord(`GNU.sparse.${key}`, value);
  else if (path.length > 100) records += paxRecord('path', path);
  if (attributes) records += Object.entries(attributes).map(attributeRecords).join('');
  if (link.length > 100) records += paxRecord('linkpath', link);
  if (!fits(Math.max(uid, gid), 7)) records += paxRecord('uid', uid) + paxRecord('gid', gid);
  if (!fits(size, 11)) records += paxRecord('size', size);
  if (comment) records += paxRecord('comment', comment);
  const bytes = extension('x', records, BLOCK);
  // A program that does not know the map must not take it for the file.
  writeBlock(
    bytes.subarray(-BLOCK),
    sparseSize === undefined ? header : { ...header, path: `GNUSparseFile.0/${path}` },
  );
  return bytes;
}

export function manifestBytes(manifest: Manifest): Buffer {
  const json = Buffer.from(JSON.stringify({ minutehand: manifest })).toString('latin1');
  return extension(TYPES.manifest, paxRecord('comment', json), 0);
}

export function manifestIn({ type, comment }: Header): Manifest | undefined {
  if (type !== TYPES.manifest || !comment?.startsWith('{"minutehand":')) return undefined;
  return JSON.parse(Buffer.from(comment, 'latin1').toString()).minutehand;
}

/** Joins small pieces, because each write to a stream is costly. */
export async function* batched(pieces: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let batch: Buffer[] = [];
  let size = 0;
  for await (const piece of pieces) {
    if (piece.length >= CHUNK / 2 && size === 0) yield piece;
    else {
      batch.push(piece);
      size += piece.length;
    }
    if (size < CHUNK / 2) continue;
    yield Buffer.concat(batch);
    [batch, size] = [[], 0];
  }
  yield Buffer.concat(batch);
}

function damaged(cause: string): Error {
  return new Error(`The Backup is damaged, or is no archive of files: ${cause}. Use another one.`);
}

class Input {
  readonly #chunks: AsyncIterator<Buffer>;
  #rest: Buffer = Buffer.alloc(0);

  constructor(file: string) {
    const fd = openSync(file, 'r');
    const magic = Buffer.alloc(2);
    readSync(fd, magic, 0, 2, 0);
    const decoder = (magic.toString('hex') === '1f8b' ? createGunzip : createZstdDecompress)({
      chunkSize: CHUNK,
    });
    const stream = pipeline(createReadStream('', { fd, highWaterMark: CHUNK }), decoder, () => {});
    this.#chunks = stream[Symbol.asyncIterator]();
  }

  async #next(): Promise<Buffer | undefined> {
    const { value } = await this.#chunks
      .next()
      .catch((error: Error) => Promise.reject(damaged(error.message)));
    return value;
  }

  /** Returns between one byte and `most`. */
  async some(most: number): Promise<Buffer> {
    const chunk = this.#rest.length > 0 ? this.#rest : await this.#next();
    if (chunk === undefined) throw damaged('it ends too early');
    this.#rest = chunk.subarray(most);
    return chunk.subarray(0, most);
  }

  async exactly(size: number): Promise<Buffer> {
    const first = size > 0 ? await this.some(size) : Buffer.alloc(0);
    return first.length === size ? first : Buffer.concat([first, await this.exactly(size - first.length)]);
  }

  /** The checksum of the compressed data is at its very end. */
  async finish(): Promise<void> {
    while (await this.#next());
  }
}

function textAt(block: Buffer, start: number, length: number): string {
  const end = block.indexOf(0, start);
  return block.toString('latin1', start, end < 0 ? start + length : Math.min(end, start + length));
}

/** GNU tar writes a large or negative number in binary. */
function numberAt(block: Buffer, start: number, length: number): number {
  if ((block[start] ?? 0) >= 0x80) return block.readIntBE(start + length - 6, 6);
  return Number.parseInt(textAt(block, start, length), 8) || 0;
}

type Fields = Record<string, string | undefined>;

function extendedFields(type: string, data: Buffer): Fields {
  if (type === 'L' || type === 'K')
    return { [type === 'L' ? 'path' : 'linkpath']: textAt(data, 0, data.length) };
  const fields: Fields = {};
  for (let text = data.toString('latin1'); /^\d/.test(text);) {
    const length = Number.parseInt(text, 10);
    const [, key, value] = /^\d+ ([^=]+)=(.*)\n$/s.exec(text.slice(0, length)) ?? [];
    if (key === undefined || /^GNU\.sparse\.(?!major|minor|name|realsize)/.test(key))
      throw damaged('it has an unknown header');
    fields[key] = value;
    text = text.slice(length);
  }
  return fields;
}

function normalized(path: Path): Path {
  const names = path.split('/').filter((name) => name !== '' && name !== '.');
  if (names.includes('..') || path.includes('\0'))
    throw damaged(`${shown(path)} is outside of its directory`);
  return names.join('/') || '.';
}

function attributesIn(fields: Fields): Attributes | undefined {
  let attributes: Attributes | undefined;
  for (const key in fields) {
    const name = key.startsWith(XATTR) ? key.slice(XATTR.length).replace(/%25|%3D/g, decodeURIComponent) : '';
    if (isKept(name)) attributes = { ...attributes, [name]: fields[key] ?? '' };
  }
  return attributes;
}

function headerIn(block: Buffer, fields: Fields): Header {
  const type = textAt(block, 156, 1) || TYPES.file;
  const prefix = textAt(block, 257, 6) === 'ustar' ? textAt(block, 345, 155) : '';
  const sparseSize = fields['GNU.sparse.realsize'];
  const link = fields.linkpath ?? textAt(block, 157, 100);
  return {
    path: normalized(fields['GNU.sparse.name'] ?? fields.path ?? `${prefix}/${textAt(block, 0, 100)}`),
    type,
    mode: numberAt(block, 100, 8) & 0o7777,
    uid: Number(fields.uid ?? numberAt(block, 108, 8)),
    gid: Number(fields.gid ?? numberAt(block, 116, 8)),
    size: type === TYPES.file ? Number(fields.size ?? numberAt(block, 124, 12)) : 0,
    mtime: fields.mtime ?? `${numberAt(block, 136, 12)}`,
    link: type === TYPES.hardLink ? normalized(link) : link,
    comment: fields.comment,
    attributes: attributesIn(fields),
    sparseSize: sparseSize === undefined || type !== TYPES.file ? undefined : Number(sparseSize),
  };
}

/** Returns undefined at the end of the archive. */
async function readHeader(input: Input, fields: Fields = {}): Promise<Header | undefined> {
  const block = await input.exactly(BLOCK);
  if (block.equals(END.subarray(BLOCK))) return undefined;
  if (numberAt(block, 148, 8) !== checksumOf(block)) throw damaged('a header has a wrong checksum');
  const type = textAt(block, 156, 1);
  if (!/[xgLK]/.test(type)) return headerIn(block, fields);
  const size = numberAt(block, 124, 12);
  if (size < 0 || size > MAX_HEADER) throw damaged('a header is too long');
  const data = await input.exactly(size + padding(size).length);
  const more = { ...fields, ...extendedFields(type, data.subarray(0, size)) };
  return type === TYPES.manifest ? headerIn(block, more) : readHeader(input, more);
}

const KNOWN_TYPES: readonly string[] = Object.values(TYPES);

/** Throws for an entry that could write outside of the directory. `links` collects the symbolic links. */
function checkEntry({ path, type, size, link = '' }: Header, links: Set<Path>): void {
  if (!KNOWN_TYPES.includes(type) || !(size >= 0)) throw damaged(`${shown(path)} is of an unknown kind`);
  const passed =
    links.size === 0
      ? []
      : [path, ...ancestorsOf(path), ...(type === TYPES.hardLink ? ancestorsOf(link) : [])];
  if (passed.some((one) => links.has(one)) || (path === '.' && type !== TYPES.directory))
    throw damaged(`${shown(path)} is outside of its directory`);
  if (type === TYPES.link || (type === TYPES.hardLink && links.has(link))) links.add(path);
}

/** Yields each header, and then the bytes of that file in pieces. */
export async function* readArchive(file: string): AsyncGenerator<Header | Buffer> {
  const input = new Input(file);
  const links = new Set<Path>();
  for (let header = await readHeader(input); header; header = await readHeader(input)) {
    checkEntry(header, links);
    yield header;
    for (let left = header.size; left > 0;) {
      const piece = await input.some(left);
      left -= piece.length;
      yield piece;
    }
    await input.exactly(padding(header.size).length);
  }
  await input.finish();
}
