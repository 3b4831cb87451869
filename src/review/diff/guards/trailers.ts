import type { Diagnostic } from '#core/model/diagnostic.ts';
import { ACKNOWLEDGE_TRAILER, type Acknowledgement, readAcknowledgement } from './acknowledgement.ts';

export interface CommitMessage {
  /** The abbreviated id. */
  readonly commit: string;
  readonly message: string;
}

export interface TrailerAcknowledgement extends Acknowledgement {
  readonly commit: string;
}

export interface Trailers {
  readonly acknowledgements: readonly TrailerAcknowledgement[];
  readonly problems: readonly Diagnostic[];
}

/**
 * Matches the trailer and near misses of its key. It may be anywhere in the message, indented or in a list,
 * because a squash merge joins messages in these ways.
 */
const TRAILER_LINE =
  /^[ \t]*(?:[*-] )?(minutehand(?:[-_]a(?:c?k|cn)[\w-]*|(?: |\.dev\/)ack\w*(?=:)))[ \t]*(:?)(.*)$/gim;
const MAX_QUOTED = 80;

function problemOf(commit: string, text: string, reason: string): Diagnostic {
  return {
    code: 'InvalidTrailer',
    severity: 'warning',
    what: `commit ${commit} has an acknowledgement that is ignored, because ${JSON.stringify(text.slice(0, MAX_QUOTED))} ${reason}`,
    fix: `the form is "${ACKNOWLEDGE_TRAILER}: GUARD=NAMESPACE/NAME"`,
  };
}

function readValue(commit: string, text: string): TrailerAcknowledgement | Diagnostic {
  try {
    return { ...readAcknowledgement(text), commit };
  } catch (error) {
    return problemOf(commit, text, (error as Error).message);
  }
}

function readCommit({ commit, message }: CommitMessage): readonly (TrailerAcknowledgement | Diagnostic)[] {
  return [...message.matchAll(TRAILER_LINE)].flatMap(([line, key = '', colon, rest = '']) => {
    if (key.toLowerCase() !== ACKNOWLEDGE_TRAILER.toLowerCase())
      return problemOf(commit, key, 'is not the name of the trailer');
    if (colon === '') return problemOf(commit, line.trim(), 'has no colon after the name');
    if (rest.trim() === '') return problemOf(commit, line.trim(), 'names no guard');
    return rest.split(',').map((value) => readValue(commit, value.trim()));
  });
}

/** Reads the acknowledgements in commit messages, and reports those that are malformed. */
export function readTrailers(commits: readonly CommitMessage[]): Trailers {
  const found = commits.flatMap(readCommit);
  return {
    acknowledgements: found.filter((one) => 'commit' in one),
    problems: found.filter((one) => 'code' in one),
  };
}
