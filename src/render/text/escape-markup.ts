import { escapeText } from './escape-text.ts';

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};
/** Characters that XML forbids and `escapeText` does not handle. */
const NO_CHARACTER = /[\ufffe\uffff]/g;

/** Escapes the result of `escapeText` for HTML or XML content and quoted attributes. */
export function encodeEntities(safe: string): string {
  return safe
    .replace(NO_CHARACTER, (character) => `\\u${character.charCodeAt(0).toString(16)}`)
    .replace(/[&<>"']/g, (character) => ENTITIES[character] ?? character);
}

/** Escapes untrusted text for HTML or XML. */
export function escapeMarkup(text: string): string {
  return encodeEntities(escapeText(text));
}
