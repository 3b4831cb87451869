import { readFileSync } from 'node:fs';
import type { Metafile } from 'esbuild';
import { licenseTexts } from './license-texts.ts';

export interface BundledPackage {
  /** Also the package's key in the lock file. */
  readonly folder: string;
  readonly name: string;
  readonly version: string;
  /** An SPDX identifier or expression. */
  readonly license: string;
  /** The tarball's SHA-512 from the lock file. */
  readonly integrity: string;
  readonly texts: readonly string[];
}

interface LockedPackage {
  readonly version?: string;
  readonly license?: string;
  readonly integrity?: string;
}

/** Lock file entries by directory. The empty key is Minutehand itself. */
export type LockFile = Readonly<Record<string, LockedPackage & { readonly name?: string }>>;

/** The bundled packages and their dependency graph. The empty key is Minutehand itself. */
export interface Bundled {
  readonly packages: readonly BundledPackage[];
  readonly imports: ReadonlyMap<string, readonly string[]>;
}

/** Extracts the lock file key from a path, even if node_modules is elsewhere. */
const PACKAGE = /(?:^|\/)(node_modules\/(?:.*\/node_modules\/)?(?:@[^/]+\/)?[^/]+)\//;

export function readLockFile(): LockFile {
  return JSON.parse(readFileSync('package-lock.json', 'utf8')).packages;
}

function byCodeUnit(one: string, other: string): number {
  return one < other ? -1 : Number(one > other);
}

function directoryOf(path: string): string {
  return PACKAGE.exec(path)?.[1] ?? '';
}

/** Ignores packages that tree shaking removed entirely. */
function foldersIn(metafiles: readonly Metafile[]): readonly string[] {
  const outputs = metafiles.flatMap((metafile) => Object.values(metafile.outputs));
  const inputs = outputs.flatMap((output) => Object.entries(output.inputs));
  const used = inputs.flatMap(([path, { bytesInOutput }]) => (bytesInOutput > 0 ? [directoryOf(path)] : []));
  return [...new Set(used)].filter((folder) => folder !== '');
}

function importsIn(metafiles: readonly Metafile[], bundled: ReadonlySet<string>): Bundled['imports'] {
  const found = new Map<string, Set<string>>([...bundled, ''].map((folder) => [folder, new Set()]));
  for (const [path, { imports }] of metafiles.flatMap(({ inputs }) => Object.entries(inputs))) {
    const from = directoryOf(path);
    for (const { path: imported } of imports) {
      const to = directoryOf(imported);
      if (to !== from && bundled.has(to)) found.get(from)?.add(to);
    }
  }
  return new Map([...found].map(([from, to]) => [from, [...to]]));
}

function packageAt(folder: string, lock: LockFile): BundledPackage {
  const { version, license, integrity } = lock[folder] ?? {};
  if (version === undefined || license === undefined || integrity === undefined)
    throw new Error(`${folder} is bundled, and the lock file lacks its version, licence or integrity`);
  const name = folder.slice(folder.lastIndexOf('node_modules/') + 'node_modules/'.length);
  return { folder, name, version, license, integrity, texts: licenseTexts(folder, license) };
}

/** Lists the bundled packages by name. Throws if one has no licence. */
export function bundledPackages(metafiles: readonly Metafile[], lock: LockFile): Bundled {
  const folders = foldersIn(metafiles);
  const labelOf = ({ name, version }: BundledPackage): string => `${name}@${version}`;
  const packages = folders.map((folder) => packageAt(folder, lock));
  return {
    packages: packages.sort((one, other) => byCodeUnit(labelOf(one), labelOf(other))),
    imports: importsIn(metafiles, new Set(folders)),
  };
}
