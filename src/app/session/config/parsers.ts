/** Parses the values that flags and the configuration share. */

import type { Shard } from '#core/reconcile/shard.ts';
import { parseDuration, unitAdvice } from '#core/time/duration.ts';
import { DAY } from '#core/time/units.ts';
import { parseLabelSelector } from '#kubernetes/api/label-selector.ts';
import { dnsLabelProblem } from '#kubernetes/api/metadata.ts';

/** Tests an object's labels against a label selector. */
export type LabelPredicate = (labels: Readonly<Record<string, string>>) => boolean;

const MAX_DAYS = 3650;
export const MAX_COUNT = 1_000_000;
/** The number of shards is limited because each shard lists the whole cluster. */
const MAX_SHARDS = 100;

// The error messages of these parsers are appended to the flag or setting and its value.

/** Returns whole seconds. The caller has a maximum of its own. */
export function readAnyDuration(text: string): number {
  const seconds = parseDuration(text);
  if (seconds !== undefined) return seconds;
  const advice = unitAdvice(text);
  throw new Error(advice ? `has no unit: ${advice}` : 'is not a duration such as 90s, 1h30m or 7d');
}

export function readDuration(text: string): number {
  const seconds = readAnyDuration(text);
  if (seconds > MAX_DAYS * DAY) throw new Error(`is too long: the maximum is ${MAX_DAYS}d (ten years)`);
  return seconds;
}

export function readPositiveDuration(text: string): number {
  return readPeriod(text, MAX_DAYS);
}

export function readPeriod(text: string, maxDays: number): number {
  const seconds = readAnyDuration(text);
  if (seconds === 0) throw new Error('must be greater than zero, such as 7d');
  if (seconds > maxDays * DAY) throw new Error(`is too long: the maximum is ${maxDays}d`);
  return seconds;
}

/** The window of `diff` is limited because every firing in it is compared. */
export function readWindow(text: string): number {
  return readPeriod(text, 92);
}

function readNumber(text: string, least: number): number {
  const count = /^\d{1,7}$/.test(text) ? Number(text) : Number.NaN;
  if (!(count >= least && count <= MAX_COUNT))
    throw new Error(`is not a whole number from ${least} to ${MAX_COUNT}`);
  return count;
}

export function readCount(text: string): number {
  return readNumber(text, 0);
}

export function readPositiveInteger(text: string): number {
  return readNumber(text, 1);
}

/** Parses `INDEX/COUNT`. Indexes start at 0. */
export function readShard(text: string): Shard {
  const [, first = '', second = ''] = /^(\d{1,3})\/(\d{1,3})$/.exec(text) ?? [];
  const index = Number(first);
  const count = Number(second);
  if (second === '') throw new Error('is not a valid shard: use INDEX/COUNT, such as 0/3');
  if (count < 1 || count > MAX_SHARDS)
    throw new Error(`is not a valid shard: there can be 1 to ${MAX_SHARDS} shards`);
  if (index >= count)
    throw new Error(`is not a valid shard: indexes start at 0, so the last one is ${count - 1}/${count}`);
  return { index, count };
}

export interface LeaseName {
  readonly namespace: string;
  readonly name: string;
}

/** Shorter than the limit of 63 characters, so that a shard suffix fits. */
const MAX_LEASE_NAME = 60;

/** The namespace is required, because competing ticks may have different default namespaces. */
export function readLeaseName(text: string): LeaseName {
  const [namespace = '', name = '', ...more] = text.split('/');
  const isNamed = [namespace, name].every((part) => dnsLabelProblem(part) === undefined);
  if (more.length > 0 || !isNamed || name.length > MAX_LEASE_NAME) {
    const rule = `a namespace and a name of at most ${MAX_LEASE_NAME} lower-case letters, digits and -`;
    throw new Error(`is not a Lease name such as minutehand/minutehand: use ${rule}`);
  }
  return { namespace, name };
}

export function readSelector(text: string): LabelPredicate {
  const parsed = parseLabelSelector(text);
  if ('problem' in parsed)
    throw new Error(
      `is not a valid label selector: ${parsed.problem}; example: app=web,tier in (a,b),!legacy`,
    );
  return parsed.matches;
}

export const NAMESPACE_FIX =
  'use at most 63 lower-case letters, digits and -, with a letter or digit at both ends';

export function readNamespace(text: string): string {
  if (text === '') return readText(text);
  if (text.includes(',')) {
    throw new Error(
      'is not a valid namespace: to select several, set `namespaces: [a, b]` in the configuration',
    );
  }
  if (dnsLabelProblem(text) !== undefined) throw new Error(`is not a valid namespace: ${NAMESPACE_FIX}`);
  return text;
}

/** Parses the size limit of a pull request comment. The minimum ensures that its summary fits. */
export function readCommentLimit(text: string): number {
  return readNumber(text, 4000);
}

export function readText(text: string): string {
  if (text === '') throw new Error('must not be empty');
  return text;
}

/** Parses the interval of reminders into seconds. `never` is infinite. */
export function readReminder(text: string): number {
  return text === 'never' ? Number.POSITIVE_INFINITY : readPositiveDuration(text);
}

/** The Lease of a default installation. In a state directory, it only names the stored state. */
export const DEFAULT_LEASE: LeaseName = { namespace: 'minutehand', name: 'minutehand' };

export const SINK_TYPES = [
  'alertmanager',
  'slack',
  'ntfy',
  'webhook',
  'teams',
  'telegram',
  'discord',
  'pagerduty',
] as const;
export const REJECTED_WRITES = ['fail', 'report'] as const;
export const LOG_FORMATS = ['auto', 'text', 'json'] as const;

/** The error message leaves out the URL, which may be secret. */
export function urlProblem(text: string): string | undefined {
  if (!URL.canParse(text)) return 'is not a URL such as https://host/path';
  const { protocol, hash } = new URL(text);
  if (protocol !== 'http:' && protocol !== 'https:') return 'must be an http or https URL';
  return hash === '' ? undefined : 'must not contain a fragment (#)';
}
