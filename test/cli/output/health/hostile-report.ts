import { instant } from '#core/time/instant.ts';
import type { HealthReport } from '#health/status/status-document.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { plainCause } from '#kubernetes/pods/cause.ts';

export const HOSTILE = '"><img src=x> | `[a](b)` <script>alert(1)</script>';
export const LOGS = `kubectl logs -n shop ${'long-'.repeat(12)}x7k2p -c main`;

/** An incomplete report with markup in every text that a user controls. */
export function hostileReport(): HealthReport {
  const now = instant(1_796_030_400);
  const row = {
    type: JOB,
    key: { group: 'batch', kind: HOSTILE, namespace: 'shop', name: HOSTILE },
    state: 'failing',
    reason: 'RunFailed',
    message: HOSTILE,
    cause: plainCause(`${HOSTILE} \u001b[2J PGPASSWORD=hunter2 ${'word '.repeat(40)}${'x'.repeat(70)}`),
    logs: LOGS,
    logTail: { id: '', lines: [HOSTILE, '```', '\u001b[2J PGPASSWORD=hunter2', 'word '.repeat(48)] },
    next: now,
    warnings: [HOSTILE],
    verification: { backup: HOSTILE, result: 'Failed', completedAt: now },
    history: {
      ...{ uid: '', version: '', unknownSince: undefined },
      series: [
        {
          ...{
            name: HOSTILE,
            since: now,
            through: now,
            next: undefined,
            success: undefined,
            totals: undefined,
          },
          records: [{ outcome: 'failed', slot: now, last: now, count: 1, startedAt: now, cause: HOSTILE }],
        },
      ],
    },
  } as const;
  return { rows: [row], now, complete: false, history: { state: 'unreadable', message: HOSTILE } };
}
