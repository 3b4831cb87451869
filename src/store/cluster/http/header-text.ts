import { validateHeaderValue } from 'node:http';
import { ConnectionError } from './connection.ts';

/**
 * Validates a header value without showing it in errors.
 * @param what the name used in messages
 * @throws ConnectionError
 */
export function headerText(text: string, what: string): string {
  try {
    validateHeaderValue('Authorization', text);
  } catch {
    const fix = 'a line break, a control character or one outside Latin-1';
    throw new ConnectionError(`${what} has a character that is not allowed in an HTTP header: ${fix}`);
  }
  return text;
}

/** @throws ConnectionError */
export function checkToken(token: string, what: string): string {
  if (token === '') throw new ConnectionError(`${what} is empty`);
  return headerText(token, what);
}

export const bearer = (token: string, what: string): string => `Bearer ${checkToken(token, what)}`;
