import { readDuration } from '#app/session/config/parsers.ts';
import { parseOption } from '#app/session/result.ts';
import type { SimulatedPodExit } from '#core/run/pod-simulator.ts';
import type { ConfiguredPodResult, IndexRange, PartRule } from '#explain/simulation/orders/pod-results.ts';

/** The pseudo exit code of an evicted pod. */
const DISRUPTED = 'disrupted';
const TERMINATED = 143;
const LARGEST_EXIT_CODE = 255;

function readCode(text: string): SimulatedPodExit {
  if (text === DISRUPTED) return { exitCode: TERMINATED, disrupted: true };
  const exitCode = /^\d{1,3}$/.test(text) ? Number(text) : Number.NaN;
  if (!(exitCode <= LARGEST_EXIT_CODE))
    throw new Error(
      `has an invalid exit code "${text}": use a number from 0 to ${LARGEST_EXIT_CODE}, or ${DISRUPTED}`,
    );
  return { exitCode };
}

function readEnd(text: string): ConfiguredPodResult {
  const [duration = '', code, ...more] = text.trim().split(':');
  if (more.length > 0) throw new Error(`has an invalid result "${text}": use DURATION:CODE, such as 30s:42`);
  return { seconds: readDuration(duration), end: code === undefined ? { exitCode: 0 } : readCode(code) };
}

function readIndexes(text: string): readonly IndexRange[] {
  return text.split(',').map((part) => {
    const isName = /[a-z]/i.test(part);
    const [, low = '', high = low] = /^(\d{1,9})(?:-(\d{1,9}))?$/.exec(part.trim()) ?? [];
    if (low === '' || Number(high) < Number(low))
      throw new Error(
        `has invalid indexes "${text}": use a form such as 2, 0-3 or 0-3,7${isName ? '; do not include a namespace' : ''}`,
      );
    return { first: Number(low), last: Number(high) };
  });
}

function readRule(text: string): PartRule {
  const cut = text.indexOf('=');
  const [first = '', ...more] = text.slice(cut + 1).split(',');
  const ends: PartRule['ends'] = [readEnd(first), ...more.map(readEnd)];
  if (cut < 0) return { ends };
  const [order = '', places, ...rest] = text.slice(0, cut).split('/');
  if (order === '')
    throw new Error('does not begin with the name of a Job, such as shards=5m or shards/2=5m');
  if (rest.length > 0)
    throw new Error('must not include a namespace: use JOB/INDEXES before the =, such as shards/2=5m');
  return { order, ends, ...(places === undefined ? {} : { places: readIndexes(places) }) };
}

/** Parses `--pod [JOB[/INDEXES]=]DURATION[:CODE],…`. */
export function parsePodRules(texts: readonly string[]): readonly PartRule[] {
  return texts.map((text) => parseOption(`--pod ${text}`, () => readRule(text)));
}
