import { weekdayName } from '#core/time/civil.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { offsetAt, type Zone } from '#core/time/zone.ts';
import { escapeText } from './escape-text.ts';

function civil(at: Instant, offset: number): { day: string; date: string; clock: string } {
  const local = instant(at + offset);
  const text = formatInstant(local);
  const seconds = text.slice(17, 19);
  return {
    day: weekdayName(Math.floor(local / DAY)),
    date: text.slice(0, 10),
    clock: seconds === '00' ? text.slice(11, 16) : text.slice(11, 19),
  };
}

function offsetText(offset: number): string {
  const minutes = Math.trunc(Math.abs(offset) / 60);
  const parts = [Math.trunc(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0'));
  return `${offset < 0 ? '-' : '+'}${parts.join(':')}`;
}

/** Whether the zone always equals UTC. */
export function isUtc(zone: Zone | undefined): boolean {
  return zone === undefined || /^(Etc\/)?(UTC|UCT|Universal|Zulu)$/.test(zone.name);
}

/** `Sun 2026-11-29 03:00 UTC`. */
export function utcText(at: Instant): string {
  const { day, date, clock } = civil(at, 0);
  return `${day} ${date} ${clock} UTC`;
}

/** For example `Sun 2026-11-29 04:00 +01:00`. The offset disambiguates a repeated hour. */
export function localText(at: Instant, zone: Zone): string {
  const offset = offsetAt(zone, at);
  const { day, date, clock } = civil(at, offset);
  return `${day} ${date} ${clock} ${offsetText(offset)}`;
}

/** For example `Sun 2026-11-29 04:00 +01:00 Europe/Berlin (03:00 UTC)`. Includes the UTC date if it differs. */
export function momentText(at: Instant, zone: Zone | undefined): string {
  if (zone === undefined || isUtc(zone)) return utcText(at);
  const utc = civil(at, 0);
  const sameDay = civil(at, offsetAt(zone, at)).date === utc.date;
  const inUtc = sameDay ? utc.clock : `${utc.day} ${utc.date} ${utc.clock}`;
  return `${localText(at, zone)} ${escapeText(zone.name)} (${inUtc} UTC)`;
}

/** For example `Sun 04:00`, for a narrow column next to the date in UTC. */
export function weekdayClockText(at: Instant, zone: Zone): string {
  const { day, clock } = civil(at, offsetAt(zone, at));
  return `${day} ${clock}`;
}

/** The local time of day, such as `02:35`. */
export function clockText(at: Instant, zone: Zone | undefined): string {
  return civil(at, zone === undefined ? 0 : offsetAt(zone, at)).clock;
}

/** The local time without the zone's name, or the time in UTC. */
export function shortMomentText(at: Instant, zone: Zone | undefined): string {
  return zone === undefined || isUtc(zone) ? utcText(at) : localText(at, zone);
}
