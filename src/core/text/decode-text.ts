/**
 * Turns a file or standard input into text, as kubectl does: UTF-8, or UTF-16 with a byte order mark. The mark is
 * dropped, and an invalid byte becomes U+FFFD.
 */

export { legacyHookDecode as decodeText } from '@exodus/bytes/encoding-lite.js';
