import { ADVICE } from '#schedules/snapshot-schedule/advice.ts';
import { type CelRule, celRule } from '#tools/gen/crd/custom-resource.ts';

/** Longer than any IANA zone name. */
export const MAX_ZONE = 64;

const SYNTAX = '^([0-9]+|[+]0|[+]?(([0-9]+[.]?[0-9]*|[.][0-9]+)(ns|us|µs|μs|ms|s|m|h))+)$';
const UNIT_SECONDS =
  "{'': 1.0, 'h': 3600.0, 'm': 60.0, 's': 1.0, 'ms': 0.001, 'us': 0.000001, 'µs': 0.000001, 'μs': 0.000001, 'ns': 0.000000001}";
/** The CEL equivalent of `parseJitter` before it rounds down. `duration()` rejects bare seconds and fails on overflow. */
const SECONDS = `self.trim().findAll('[0-9.]+[^0-9.]*').map(part, double(part.find('[0-9.]+')) * ${UNIT_SECONDS}[part.find('[^0-9.]+')]).sum()`;
const IS_DURATION = `self.trim().matches('${SYNTAX}') && ${SECONDS} < 9223372037.0`;

export const jitterRules: readonly CelRule[] = [celRule(IS_DURATION, 'not a duration', ADVICE.duration)];

/** Repository defaults have always had the 24h cap, so no stored object can violate it. */
export const cappedJitterRules: readonly CelRule[] = [
  ...jitterRules,
  celRule(`!(${IS_DURATION}) || ${SECONDS} < 86401.0`, 'jitter exceeds the 24h maximum', ADVICE.window),
];

/** CEL time functions fail for a zone that the API server does not know. */
export const zoneRules: readonly CelRule[] = [
  celRule(
    "self.matches('^[A-Za-z][-+A-Za-z0-9_/]*$') && self != 'Local' && timestamp('2000-01-01T00:00:00Z').getHours(self) >= 0",
    'not a time zone',
    'use an IANA name such as Europe/Berlin',
  ),
];
