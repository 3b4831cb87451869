import { RESPONSE_CLASSES, type Requests, type RequestVerb, responseClass } from '#core/model/requests.ts';
import type { HttpReply } from './http.ts';

/** Counts requests and responses. */
export interface RequestCounter {
  readonly answered: (verb: RequestVerb, reply: HttpReply) => void;
  readonly repeated: () => void;
  readonly requests: () => Requests;
}

type Counts = Record<(typeof RESPONSE_CLASSES)[number], number>;

function zeros(): Counts {
  return Object.fromEntries(RESPONSE_CLASSES.map((answer) => [answer, 0])) as Counts;
}

export function createRequestCounter(): RequestCounter {
  const sent = { GET: zeros(), POST: zeros(), PATCH: zeros(), DELETE: zeros() };
  let retries = 0;
  return {
    answered: (verb, reply) => {
      sent[verb][responseClass(reply.state === 'reply' ? reply.status : undefined)] += 1;
    },
    repeated: () => {
      retries += 1;
    },
    requests: () => ({ sent, retries }),
  };
}
