import { ADVICE } from '#kinds/snapshot-schedule/advice.ts';
import { type CelRule, celRule } from '#tools/gen/crd/custom-resource.ts';

/** Longer than any IANA zone name. */
export const MAX_ZONE = 64;

/** The CEL equivalent of `parseDuration`, in seconds. */
const SECONDS =
  "self.findAll('[0-9]+[hms]?').map(part, int(part.find('[0-9]+')) * (part.endsWith('h') ? 3600 : part.endsWith('m') ? 60 : 1)).sum()";
/** Limits the digits, ignoring leading zeros, to prevent integer overflow. */
const COUNTABLE =
  "self.trim().matches('^([0-9]+|([0-9]+[hms])+)$') && self.findAll('[0-9]+').all(digits, digits.matches('^0*[0-9]{1,10}$'))";
const IS_DURATION = `${COUNTABLE} && ${SECONDS} <= 9223372036`;

export const jitterRules: readonly CelRule[] = [celRule(IS_DURATION, 'not a duration', ADVICE.duration)];

/** Repository defaults have always had the 24h cap, so no stored object can violate it. */
export const cappedJitterRules: readonly CelRule[] = [
  ...jitterRules,
  celRule(`!(${IS_DURATION}) || ${SECONDS} <= 86400`, 'jitter exceeds the 24h maximum', ADVICE.window),
];

/** CEL time functions fail for a zone that the API server does not know. */
export const zoneRules: readonly CelRule[] = [
  celRule(
    "self.matches('^[A-Za-z][-+A-Za-z0-9_/]*$') && self != 'Local' && timestamp('2000-01-01T00:00:00Z').getHours(self) >= 0",
    'not a time zone',
    'use an IANA name such as Europe/Berlin',
  ),
];
