/** Tunes V8 for large inputs. */

const { getHeapSpaceStatistics, setFlagsFromString } = process.getBuiltinModule('node:v8');

const changed = new Set<string>();

/** The compile cache is saved at exit, and that needs the flags with which the process started. */
function setUntilExit(flag: string, byDefault: string): void {
  setFlagsFromString(flag);
  if (changed.has(flag)) return;
  changed.add(flag);
  process.prependOnceListener('exit', () => setFlagsFromString(byDefault));
}

/** Reading a repository makes many short-lived objects, which are costly to collect in a smaller space. */
const REPOSITORY_NEW_SPACE_BYTES = 32 * 1024 * 1024;

/** V8 sizes its heap for the machine. For large inputs, slower growth roughly halves the peak memory. */
export function limitHeapGrowth(readsRepository: boolean): void {
  const stopGrowth = (): void => setUntilExit('--semi-space-growth-factor=1', '--semi-space-growth-factor=2');
  setUntilExit(`--heap-growing-percent=${readsRepository ? 50 : 25}`, '--heap-growing-percent=0');
  if (!readsRepository) {
    stopGrowth();
    return;
  }
  const timer = setInterval(() => {
    const space = getHeapSpaceStatistics().find(({ space_name }) => space_name === 'new_space');
    if ((space?.space_size ?? 0) < REPOSITORY_NEW_SPACE_BYTES) return;
    stopGrowth();
    clearInterval(timer);
  }, 10).unref();
}

/** Without a hot loop, Turbofan costs more than it gains over Maglev, which Node 22 lacks. */
export function disableTurbofan(): void {
  if (Number.parseInt(process.versions.node, 10) >= 24) setUntilExit('--no-turbofan', '--turbofan');
}
