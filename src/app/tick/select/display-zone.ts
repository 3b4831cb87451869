/** The time zone in which a command shows slots. */

import { invalidOptions } from '#app/session/result.ts';
import { openZone, type Zone } from '#core/time/zone.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';

/** Opens the zone of the option `timeZone`, or throws. */
export function openDisplayZone(timeZone: string): Zone {
  const problem = zoneNameProblem(timeZone);
  if (problem !== undefined)
    throw invalidOptions(
      `\`timeZone\`: ${problem.what}${problem.fix === undefined ? '' : `; ${problem.fix}`}`,
    );
  return openZone(timeZone);
}
