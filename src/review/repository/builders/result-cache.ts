/**
 * Keeps the results of builds and parsing between runs. A key is a digest of the inputs.
 * Each repository has one file, which is much faster than a file per entry.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

const MAX_CHARACTERS = 64 * 1024 * 1024;
/** Unused entries are kept up to this multiple of the used ones, for other commands and branches. */
const SPARE = 2;

export interface ResultCache {
  readonly get: (key: string) => unknown;
  /** @param value must survive JSON */
  readonly set: <T>(key: string, value: T) => T;
  /** The cache is optional, so this never fails. */
  readonly save: () => void;
}

/** The file has one line per entry, the most recently used first. */
function load(file: string): Map<string, string> {
  try {
    const lines = readFileSync(file, 'utf8').split('\n');
    return new Map(
      lines.map((line) => [line.slice(0, line.indexOf('\t')), line.slice(line.indexOf('\t') + 1)]),
    );
  } catch {
    return new Map();
  }
}

function store(file: string, entries: Iterable<readonly [string, string]>): void {
  const temporary = `${file}.${process.pid}`;
  let size = 0;
  const lines = [...entries].filter(([, text]) => {
    size += text.length;
    return size < MAX_CHARACTERS;
  });
  try {
    mkdirSync(dirname(file), { recursive: true });
    // Rendered manifests can hold Secrets.
    writeFileSync(temporary, lines.map((entry) => entry.join('\t')).join('\n'), { mode: 0o600 });
    renameSync(temporary, file);
  } catch {
    try {
      rmSync(temporary);
    } catch {}
  }
}

export function openResultCache(file: string): ResultCache {
  const stored = load(file);
  const used = new Map<string, string>();
  let added = 0;
  return {
    get: (key) => {
      const text = stored.get(key);
      if (text === undefined) return undefined;
      try {
        const value: unknown = JSON.parse(text);
        used.set(key, text);
        return value;
      } catch {
        return undefined;
      }
    },
    set: (key, value) => {
      added += 1;
      used.set(key, JSON.stringify(value));
      return value;
    },
    save: () => {
      if (added === 0) return;
      const spare = [...stored].filter(([key]) => !used.has(key)).slice(0, SPARE * used.size);
      store(file, [...used, ...spare]);
    },
  };
}
