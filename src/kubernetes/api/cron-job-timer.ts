import type { EditTimer } from '#core/kind/kind-rules.ts';
import { DAY } from '#core/time/units.ts';

/**
 * `updateCronJob` in kubernetes/pkg/controller/cronjob only sets a timer if the expression or time zone changed.
 * The informers of kube-controller-manager resync every 12 to 24 hours by default (`--min-resync-period`).
 */
export const CRON_JOB_TIMER: EditTimer = { resyncSeconds: DAY };
