import { expect, test } from 'vitest';
import { freshTick, makeTickDirectory, tick } from '#test/cli/telemetry/ticking.ts';
import { findProgram } from '#test/support/find-program.ts';
import { PUSHGATEWAY, startMetricsServer } from '#test/support/metrics-server.ts';

const isThere = findProgram(PUSHGATEWAY) !== undefined;
if (!isThere) console.log(`skipped: a real Pushgateway, since there is no ${PUSHGATEWAY} on the PATH`);

async function seriesAt(url: string, name: string): Promise<readonly string[]> {
  const text = await (await fetch(`${url}/metrics`)).text();
  return text.split('\n').filter((line) => line.startsWith(`${name}{`) && !line.endsWith(' 0'));
}

test.skipIf(!isThere)(
  'a real Pushgateway keeps the last completed tick when the next one fails',
  async () => {
    const url = await startMetricsServer(PUSHGATEWAY);
    const done = await freshTick(['--pushgateway', url]);
    expect(done.code).toBe(0);
    expect(done.stderr).not.toContain('could not be sent');
    const completed = await seriesAt(url, 'minutehand_tick_last_completed_timestamp_seconds');
    expect(completed).toHaveLength(1);
    expect(completed[0]).toContain('{instance="",job="minutehand"}');
    expect(await seriesAt(url, 'minutehand_schedules')).toHaveLength(4);
    expect(await seriesAt(url, 'minutehand_tick_exit_code')).toEqual([]);
    const failed = await tick(await makeTickDirectory({ 'state/foreign': 'of somebody else' }), [
      '--pushgateway',
      url,
    ]);
    expect(failed.code).toBe(1);
    expect(await seriesAt(url, 'minutehand_tick_exit_code')).toEqual([
      'minutehand_tick_exit_code{instance="",job="minutehand"} 1',
    ]);
    expect(await seriesAt(url, 'minutehand_tick_last_completed_timestamp_seconds')).toEqual(completed);
  },
);
