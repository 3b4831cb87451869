/** Makes the lines of a container's whole log safe to show. */

import { visibleText } from './log-text.ts';
import { maskText, newMask } from './mask.ts';

export const MASKED = '(masked)';
/** The start of a PEM block that does not end in the same line. */
const PEM_BEGIN = /-----BEGIN (?!.*-----END )/;
/** A line inside a PEM block: Base64, nothing, or a header of an encrypted key. Any other line ends the block. */
const PEM_BODY = /^\s*(?:[A-Za-z\d+/=]*|(?:Proc-Type|DEK-Info): .*)\s*$/;

/**
 * Returns a function that masks one line. Call it with the lines of one log in their order, because a PEM key spans
 * several.
 */
export function lineMasker(): (raw: string) => string {
  let isInPem = false;
  return (raw) => {
    const line = visibleText(raw);
    if (isInPem && PEM_BODY.test(line)) return line === '' ? '' : MASKED;
    isInPem = PEM_BEGIN.test(line);
    // Every secret gets the same replacement, instead of a numbered one such as `(masked 1)`.
    return maskText(line, newMask({ standIn: () => MASKED }));
  };
}
