import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { renderJson } from '#backups/driver/templates/render-template.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { readBytes } from '#source/files/read-bytes.ts';
import type { SinkPorts } from './app/health/sinks/sink.ts';
import type { Ports } from './app/session/ports.ts';
import { DRIVERS } from './drivers.ts';
import { KINDS } from './kinds.ts';
import { FORECAST_RECORDS } from './schedules/forecast-only/index.ts';

interface NodePortsOptions {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  readonly stop: AbortSignal;
  readonly onPrompt?: (text: string) => void;
}

const MAX_TEXT_BYTES = 16 * 1024 * 1024;

/** Reads regular files only, because a named pipe or device could block the process. */
async function readText(path: string, maxBytes = MAX_TEXT_BYTES): Promise<string> {
  const read = readBytes(path, maxBytes);
  if ('fault' in read) {
    const code = read.fault.code === 'LimitExceeded' ? 'EFBIG' : 'EFTYPE';
    throw Object.assign(new Error(read.fault.what), { code });
  }
  return decodeText(read.bytes);
}

async function isDirectory(path: string): Promise<boolean> {
  try {
    return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  } catch {
    return false;
  }
}

async function newHolder(): Promise<string> {
  const { newLockHolderId: lockHolder } = await import('./store/directory/files/holder.ts');
  return lockHolder();
}

/** The built-in kinds, drivers and stores, on the real file system. Each store is loaded on first use. */
export function nodePorts({ cwd, ...host }: NodePortsOptions): Omit<Ports, 'readStdin'> & SinkPorts {
  return {
    kinds: KINDS,
    drivers: DRIVERS,
    forecastRecords: FORECAST_RECORDS,
    cacheDir: resolve(
      host.env['XDG_CACHE_HOME'] || resolve(host.env['HOME'] ?? host.env['USERPROFILE'] ?? '/', '.cache'),
      'minutehand',
    ),
    cwd,
    clock: Date.now,
    isStopped: () => host.stop.aborted,
    readText: (path, maxBytes) => readText(resolve(cwd, path), maxBytes),
    isDirectory: (path) => isDirectory(resolve(cwd, path)),
    renderJson,
    holder: newHolder,
    env: host.env,
    push: async (request) => (await import('#net/push.ts')).sendPush(request, host.stop, host.env),
    async openStore(request) {
      const { openDirectoryStore } = await import('#store/directory/open-directory-store.ts');
      const holder = request.state === undefined ? '' : await newHolder();
      return openDirectoryStore({ ...request, cwd, holder, clock: Date.now });
    },
    async openCluster(request) {
      const { openCluster } = await import('#store/cluster/open-cluster.ts');
      return openCluster(request, { ...host, clock: Date.now });
    },
  };
}
