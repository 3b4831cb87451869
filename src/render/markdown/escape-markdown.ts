import { codeSpan } from './code.ts';
import { escapeCommentLine } from './inert.ts';

/** Escapes for Markdown, tables and HTML. Entities work in every context, unlike backslashes. */
const MARKUP: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '|': '&#124;',
  '\\': '&#92;',
  '`': '&#96;',
  '*': '&#42;',
  _: '&#95;',
  '[': '&#91;',
  ']': '&#93;',
  '~': '&#126;',
  // GitHub would treat even the entity as the start of a formula.
  $: '<span>$</span>',
};

/** Words that Git hosts expand even when entity-encoded: mentions, issues, labels, emoji, links and commits. */
const REFERENCE =
  /@|[#!%~^$](?=[\w"])|&(?=\d)|\[(?=\[|\w+:)|:\/\/|:(?!\d\d:)[\w+-]{1,64}:|[Ww]{3}\.|\b(?:[A-Z][A-Z\d_]{1,63}|gh|gl)-\d|\b[\dA-Fa-f]{7,40}\b/;

/** Separates a word from its surrounding punctuation. */
const WORD = /^(["'“(]*)(.*?)(["'”),.;:]*)$/s;

/** Line prefixes that start a heading, list, rule, table or slash command. */
const LINE_START = /^[#+\-=/:]|^(\d{1,9})([.)])/;

function entityOf(character: string): string {
  return `&#${character.codePointAt(0)};`;
}

function marked(text: string): string {
  return text.replace(/[&<>|\\`*_[\]~$]/g, (character) => MARKUP[character] ?? character);
}

/** Git hosts do not expand references in code, and code can be copied unchanged. */
function asCode(word: string): string {
  const [, before = '', inner = '', after = ''] = WORD.exec(word) ?? [];
  return REFERENCE.test(inner) ? `${marked(before)}${codeSpan(inner)}${marked(after)}` : codeSpan(word);
}

/**
 * Escapes untrusted text as one line without markup, mentions or links. Words that a Git host would expand
 * are shown as code.
 */
export function escapeMarkdown(text: string): string {
  return escapeCommentLine(text.trim())
    .replace(/\S+|\s+/g, (word) => (REFERENCE.test(word) ? asCode(word) : marked(word)))
    .replace(LINE_START, (start, digits: string | undefined, end: string | undefined) =>
      digits === undefined ? entityOf(start) : `${digits}${entityOf(end ?? '')}`,
    );
}
