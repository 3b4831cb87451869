/**
 * Loads the bundle with the compiled code of the functions that earlier runs have called. Node's own cache is made
 * before a file runs, so it has either none of the functions or all of them. Both take longer to start.
 */

import type { Script } from 'node:vm';

// An import of a built-in module would also load everything behind its lazy properties.
const fs = process.getBuiltinModule('node:fs');
const modules = process.getBuiltinModule('node:module');
const { dirname, join } = process.getBuiltinModule('node:path');
const v8 = process.getBuiltinModule('node:v8');
const vm = process.getBuiltinModule('node:vm');
const { crc32 } = process.getBuiltinModule('node:zlib');

/** The file has a checksum, a line with the commands, and the code. */
interface Cache {
  /** The commands whose functions are in the code. */
  readonly commands: readonly string[];
  readonly code: Buffer;
}

const CHECKSUM_BYTES = 4;

/** Also enables Node's cache for the smaller files. Its directory is specific to the user and to Node's version. */
function cacheFileOf(bundle: string): string | undefined {
  // Node's default is the shared temporary directory, where another user could plant code.
  // NODE_COMPILE_CACHE and NODE_DISABLE_COMPILE_CACHE take precedence over this call.
  const { XDG_CACHE_HOME, HOME } = process.env;
  const caches = XDG_CACHE_HOME || (HOME && `${HOME}/.cache`);
  if (caches) modules.enableCompileCache(`${caches}/minutehand/compiled`);
  const directory = modules.getCompileCacheDir();
  return directory && join(directory, `minutehand-${crc32(bundle)}`);
}

/** V8 would run damaged code, or the code of another source with the same length. The checksum covers both. */
function readCache(file: string, sourceChecksum: number): Cache | undefined {
  try {
    const bytes = fs.readFileSync(file);
    const content = bytes.subarray(CHECKSUM_BYTES);
    if (bytes.readUInt32BE() !== crc32(content, sourceChecksum)) return undefined;
    const lineEnd = content.indexOf('\n');
    return { commands: content.toString('utf8', 0, lineEnd).split(' '), code: content.subarray(lineEnd + 1) };
  } catch {
    return undefined;
  }
}

function writeCache(file: string, sourceChecksum: number, { commands, code }: Cache): void {
  const content = Buffer.concat([Buffer.from(`${commands.join(' ')}\n`), code]);
  const checksum = Buffer.alloc(CHECKSUM_BYTES);
  checksum.writeUInt32BE(crc32(content, sourceChecksum));
  try {
    fs.writeFileSync(file, Buffer.concat([checksum, content]), { mode: 0o600 });
  } catch {
    // A full disk or a second writer leaves a wrong checksum, so a later run writes the file again.
  }
}

function isWritable(directory: string): boolean {
  try {
    fs.accessSync(directory, fs.constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Passes the code that the script has compiled by the end of the process. */
function collectAtExit(script: Script, use: (code: Buffer) => void): void {
  const flagsAtStart = v8.cachedDataVersionTag();
  // In a long run, V8 would otherwise discard the functions that only start-up calls.
  v8.setFlagsFromString('--no-flush-bytecode');
  process.once('exit', () => {
    v8.setFlagsFromString('--flush-bytecode');
    // The next run would reject code that is saved under other flags.
    if (v8.cachedDataVersionTag() === flagsAtStart) use(script.createCachedData());
  });
}

const FUNCTION_START = '(function(module,require,__dirname){';
const FUNCTION_END = '\n})';

/** Reads the file into the body of a function. Joining strings instead would copy its megabytes into V8's heap. */
function readAsFunction(bundle: string): Buffer {
  const descriptor = fs.openSync(bundle, 'r');
  const bodyEnd = FUNCTION_START.length + fs.fstatSync(descriptor).size;
  const source = Buffer.allocUnsafe(bodyEnd + FUNCTION_END.length);
  let length = source.write(FUNCTION_START);
  while (length < bodyEnd) {
    const bytesRead = fs.readSync(descriptor, source, length, bodyEnd - length, null);
    if (bytesRead === 0) throw new Error(`${bundle} became shorter while it was read`);
    length += bytesRead;
  }
  source.write(FUNCTION_END, bodyEnd);
  fs.closeSync(descriptor);
  return source;
}

/**
 * Returns the exports of a CommonJS file that has only ASCII characters.
 * @param command the first run of each command adds its functions to the cache
 */
export function requireCached(bundle: string, command: string): unknown {
  const source = readAsFunction(bundle);
  const sourceChecksum = crc32(source);
  const file = cacheFileOf(bundle);
  const cache = file === undefined ? undefined : readCache(file, sourceChecksum);
  const script = new vm.Script(source.toString('latin1'), { filename: bundle, cachedData: cache?.code });

  const isAccepted = cache !== undefined && !script.cachedDataRejected;
  if (isAccepted && process.env['NODE_DEBUG_NATIVE']?.includes('COMPILE_CACHE'))
    process.stderr.write(`[compile cache] the code of ${bundle} was accepted, for ${cache.commands}\n`);
  const known = isAccepted ? cache.commands : [];
  if (file !== undefined && !known.includes(command) && isWritable(dirname(file)))
    collectAtExit(script, (code) =>
      writeCache(file, sourceChecksum, { commands: [...known, command], code }),
    );

  const module = { exports: {} };
  script.runInThisContext()(module, modules.createRequire(bundle), dirname(bundle));
  return module.exports;
}
