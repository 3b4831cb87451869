/** Makes the note of a schedule's owner safe to send, without breaking its URLs. */

import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { inert } from './inert.ts';

/** The group makes `split` keep each URL. A preceding `<` stays in the text, where it is defused. */
const URL_PART = /(https?:\/\/[^\s<>"`]+)/i;
/** A mention of a whole channel, which some chats also find inside a URL. */
const BROADCAST = /@(?=(?:all|channel|everyone|here|room)\b)/gi;
/** With both, an alert still fits into the shortest message of a chat. */
const MAX_WORDS_LENGTH = 300;
const MAX_URLS_LENGTH = 800;

function cutWords(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, length).toWellFormed()}… `;
}

/** Returns one line. Its words are masked and shortened, and each URL is either whole or left out. */
export function noteText(note: string): string {
  let [wordsLeft, urlsLeft] = [MAX_WORDS_LENGTH, MAX_URLS_LENGTH];
  const parts = note.replace(/\s+/g, ' ').split(URL_PART);
  const shown = parts.map((part, index) => {
    if (index % 2 === 0) {
      const words = cutWords(maskedText(part), Math.max(1, wordsLeft));
      wordsLeft -= words.length;
      return inert(words, Infinity).replace(/<$/, '<\u200b');
    }
    const url = escapeText(part).replace(BROADCAST, '%40');
    if (url.length > urlsLeft) return '…';
    urlsLeft -= url.length;
    return url;
  });
  return shown
    .join('')
    .replace(/…(?:\s*.?…)+/g, '…')
    .trim();
}
