import { nearestName } from '#core/text/nearest-name.ts';
import { openZone } from './zone.ts';
import { isZoneName, zoneNames } from './zone-names.ts';

const LONGEST = 40;
/** Zone names are long and similar, so tolerate few typos. */
const LETTERS_PER_SLIP = 5;

export interface ZoneNameProblem {
  readonly what: string;
  readonly fix?: string;
}

/**
 * Checks a zone name as Go does: it must be an IANA name or link in the exact case. Node must know it too.
 * @returns undefined if the name is valid
 */
export function zoneNameProblem(name: string): ZoneNameProblem | undefined {
  if (!isZoneName(name)) return unknown(name);
  try {
    openZone(name);
    return undefined;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return {
      what: `the time zone database of this build does not include ${name}`,
      fix: 'use a newer build',
    };
  }
}

function unknown(name: string): ZoneNameProblem {
  if (name === '') return { what: 'the time zone is empty', fix: 'remove it or use UTC' };
  const shown = name.length > 60 ? `${name.slice(0, 57)}...` : name;
  const fix = suggestion(name);
  const what = `unknown time zone ${JSON.stringify(shown)}`;
  return fix === undefined ? { what } : { what, fix };
}

function suggestion(name: string): string | undefined {
  const fixed = /^(?:UTC|GMT)?([+-])0?(\d{1,2})(?::?00)?$/i.exec(name.trim());
  if (fixed !== null) return offsetSuggestion(fixed[1] === '-', Number(fixed[2]));
  if (/^(?:local|localtime|system)$/i.test(name)) return 'name the zone, such as Europe/Berlin';
  const nearest = nearestZone(name);
  return nearest === undefined ? undefined : `did you mean ${nearest}?`;
}

/** `Etc/GMT` zones have the inverted sign. */
function offsetSuggestion(west: boolean, hours: number): string {
  if (hours === 0) return 'use Etc/UTC';
  const name = `Etc/GMT${west ? '+' : '-'}${hours}`;
  const place = 'a place, such as Europe/Berlin';
  return isZoneName(name) ? `use ${place}, or ${name} (Etc/GMT names invert the sign)` : `use ${place}`;
}

/** Ignores case, surrounding spaces and a zoneinfo directory prefix. */
function nearestZone(name: string): string | undefined {
  const wanted = name
    .trim()
    .toLowerCase()
    .replace(/^(?:posix|right)\//, '')
    .replaceAll(' ', '_');
  if (wanted === '' || wanted.length > LONGEST) return undefined;
  return nearestName(wanted, zoneNames(), LETTERS_PER_SLIP) ?? nearestPlace(wanted);
}

/** Matches a bare city such as `Berlin`, or a name with a suffix such as `US/Pacific-New`. */
function nearestPlace(wanted: string): string | undefined {
  for (const candidate of zoneNames()) {
    const name = candidate.toLowerCase();
    if (name.endsWith(`/${wanted}`) || (name.includes('/') && wanted.startsWith(`${name}-`)))
      return candidate;
  }
  return undefined;
}
