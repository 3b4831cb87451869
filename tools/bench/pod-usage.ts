/** Samples the disk and the memory of a pod that runs in a directory of the host. */

import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';

const DISK_MILLISECONDS = 10;
const MEMORY_MILLISECONDS = 200;

/** Files and processes vanish while they are read. */
function orZero(measure: () => number): number {
  try {
    return measure();
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')) return 0;
    throw error;
  }
}

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);

function diskBytes(path: string): number {
  return orZero(() => {
    const file = lstatSync(path);
    const names = file.isDirectory() ? readdirSync(path) : [];
    return file.blocks * 512 + sum(names.map((name) => diskBytes(join(path, name))));
  });
}

/** The proportional set size counts shared memory once. It leaves out the page cache, which the kernel can reclaim. */
function processBytes(pid: string, directory: string): number {
  if (!readlinkSync(`/proc/${pid}/cwd`).startsWith(directory)) return 0;
  const kib = /^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1];
  return Number(kib ?? 0) * 1024;
}

function memoryBytes(directory: string): number {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return sum(pids.map((pid) => orZero(() => processBytes(pid, directory))));
}

/** Calls `measure` until the returned function is called. It waits longer after a slow call, to leave the CPU free. */
function repeat(milliseconds: number, measure: () => void): () => void {
  let timer: NodeJS.Timeout;
  const next = (): void => {
    const start = performance.now();
    measure();
    timer = setTimeout(next, Math.max(milliseconds, 20 * (performance.now() - start)));
  };
  next();
  return () => clearTimeout(timer);
}

export interface PodUsage {
  /** The largest samples, in bytes. */
  readonly peak: { disk: number; memory: number };
  /** @param around the directory within which the pod's processes work */
  readonly watch: (directory: string, around?: string) => () => void;
}

export function podUsage(): PodUsage {
  const peak = { disk: 0, memory: 0 };
  function watch(directory: string, around = directory): () => void {
    const stopDisk = repeat(DISK_MILLISECONDS, () => {
      // A scan can count a file both before and after it has moved.
      peak.disk = Math.max(peak.disk, Math.min(diskBytes(directory), diskBytes(directory)));
    });
    const stopMemory = repeat(MEMORY_MILLISECONDS, () => {
      peak.memory = Math.max(peak.memory, memoryBytes(around));
    });
    return () => {
      stopDisk();
      stopMemory();
    };
  }
  return { peak, watch };
}

export const mebibytes = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(0)} MiB`;
