/** Defines when two causes are the same: for retries of one run, for runs of one job, and for jobs in one outage. */

import { withoutAges } from '#core/time/span-text.ts';
import type { Cause } from './cause.ts';

/** What differs although the problem is the same. */
const INCIDENTAL = new RegExp(
  [
    // The kubelet alternates between these two, whose messages differ.
    /(?:ErrImagePull|ImagePullBackOff).*/,
    /(?<=container )\S+/,
    // The generated ends of the names of Jobs and pods.
    /-\d{8,}(?:-\w{5})?\b|-[bcdfghj-np-tv-z24-9]{5}\b/,
    // The client's own address, as Go, PostgreSQL and MySQL report it.
    /[\d.]{7,15}:\d+(?=->)|\[[\da-f:]+\]:\d+(?=->)|(?<=for host "|'@')[\d.]+/,
    // Uids, hashes and the ids of requests.
    /\b[\da-f]{8}-[\da-f-]{27}\b|\b[\da-f]{12,}\b/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gs',
);

/** A word, with its port if it is a host's name or address. */
const WORD = /\[[\da-f:]+\]:\d+|port \d+|[\w.-]+(?::\d{2,5}\b)?/g;
/** The words that start with a digit and still count: an IP address and an HTTP status. */
const TELLING_NUMBER = /^(?:\d+(?:\.\d+){3}(?::\d+|\.)?|[45]\d\d)$/;

/** The words that identify an error. Times, counts and process ids do not, but a destination's address does. */
function wordsOf(text = ''): readonly string[] {
  const words = withoutAges(text).replace(INCIDENTAL, '').match(WORD) ?? [];
  return words.filter((word) => !/^[\d.-]/.test(word) || TELLING_NUMBER.test(word));
}

/**
 * Returns a text that is equal for the same causes.
 * @param ownName the name of the schedule, which its error may contain
 */
export function causeKey(cause: Cause | undefined, ownName?: string): string {
  const parts = (cause ?? []).filter(({ kind }) => kind !== 'logs');
  const words = parts.flatMap((part) => [
    ...wordsOf(part.lead),
    ...(part.kind === 'exit' ? [part.code, part.reason] : part.kind === 'job' ? [part.reason] : []),
    ...wordsOf(part.detail).filter((word) => word !== ownName),
  ]);
  return words.join(' ');
}

/** Words are compared whole, so that no half of a name or a time remains. */
const WORD_OR_GAP = /[\w.-]+(?::\d+)*|./gsu;

/** Returns what holds for each of several texts with the same cause. `…` replaces the words in which they differ. */
export function commonText(texts: readonly string[]): string {
  const [first = [], ...others] = texts.map((text) => text.match(WORD_OR_GAP) ?? []);
  const isShared = (from: (index: number) => number) => (word: string, index: number) =>
    others.every((other) => other.at(from(index)) === word);
  const [isInPlace, isInPlaceFromEnd] = [
    isShared((index) => index),
    isShared((index) => index - first.length),
  ];
  if (others.every(({ length }) => length === first.length))
    return first.map((word, index) => (isInPlace(word, index) ? word : '…')).join('');
  const differs = first.findIndex((word, index) => !isInPlace(word, index));
  const start = differs < 0 ? first.length : differs;
  const end = first.findLastIndex((word, index) => !isInPlaceFromEnd(word, index)) + 1;
  return `${first.slice(0, start).join('')}…${first.slice(Math.max(start, end)).join('')}`;
}
