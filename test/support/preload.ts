/** Node flags that run the given module source before the program. */
export function preload(module: string): readonly string[] {
  return ['--import', `data:text/javascript,${encodeURIComponent(module)}`];
}

/**
 * A module prefix that defines `peak()`, the process's peak memory in kilobytes. On Linux, `maxRSS` would
 * start at the parent's usage.
 */
export const WITH_PEAK = `
  import { readFileSync, writeSync } from 'node:fs';
  function peak() {
    if (process.platform !== 'linux') return process.resourceUsage().maxRSS;
    return Number(/^VmHWM:\\s+(\\d+) kB$/m.exec(readFileSync('/proc/self/status', 'utf8'))[1]);
  }
`;
