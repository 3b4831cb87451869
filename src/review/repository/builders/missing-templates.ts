/** Replaces the named templates of a dependency that is not available, so that a chart's own objects still render. */

import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { documentTexts } from '#review/repository/walk/documents.ts';
import type { FileContents } from '#review/repository/workspace.ts';

const UNKNOWN_VALUE = `${PLACEHOLDER_PREFIX}template`;
/** The comment that a missing template prints instead of a block of YAML. */
const OMITTED = `# ${UNKNOWN_VALUE}`;
/** That comment among the fields of an object, its metadata or its spec. */
const OMITTED_NEAR_TOP = new RegExp(`^ {0,2}${OMITTED}`, 'm');

const TEMPLATE_FILE = /(?:^|\/)templates\//;
const DEFINED_NAME = /(?<=\bdefine +")[^"]+/g;
const CALLED_NAME = /(?<=\b(?:include|template) +")[^"]+/g;
/** The first call of a line, with the text before it and the template's name. */
const CALL = /^(.*?)\{\{[^{}]*?\b(?:include|template) +"([^"]+)"/gm;

function templateText(files: FileContents): string {
  const templates = [...files].filter(([path]) => TEMPLATE_FILE.test(path));
  return templates.map(([, content]) => decodeText(Buffer.from(content))).join('\n');
}

/** A call that starts its line, and is not assigned to a variable, prints a block of YAML. */
function namesOfBlocks(text: string): ReadonlySet<string> {
  const names = new Set<string>();
  for (const [call, before = '', name = ''] of text.matchAll(CALL)) {
    if (before.trim() === '' && !call.includes(':=')) names.add(name);
  }
  return names;
}

/** A template that supplies a block becomes a comment, a name becomes that of the release, and other values are unknown. */
export function withMissingTemplates(files: FileContents, release: string): FileContents {
  const text = templateText(files);
  const defined = new Set(text.match(DEFINED_NAME));
  const called = new Set(text.match(CALLED_NAME));
  const blocks = namesOfBlocks(text);
  const bodyOf = (name: string): string => {
    if (blocks.has(name)) return `\n${OMITTED}\n`;
    return /name$/i.test(name) ? release : UNKNOWN_VALUE;
  };
  const missing = [...called].filter((name) => !defined.has(name));
  const definitions = missing.map((name) => `{{ define "${name}" }}${bodyOf(name)}{{ end }}`);
  return new Map([...files, ['templates/_missing.tpl', definitions.join('\n')]]);
}

/** This reads text, because the comment's place is lost in a parsed object. */
function isComplete(document: string): boolean {
  const hasKind = /^kind:/m.test(document);
  const hasName = /^metadata:.*^ +name:/ms.test(document);
  if (!hasKind || !hasName || OMITTED_NEAR_TOP.test(document)) return false;
  if (!document.includes('jobTemplate:')) return true;
  return /^ +restartPolicy:/m.test(document) && /^[ -]+image:/m.test(document);
}

/** Whether a missing template supplies more of an object than its labels or parts of its pods. */
export function lacksObjectFields(stream: string): boolean {
  return documentTexts(stream).some((document) => document.includes(OMITTED) && !isComplete(document));
}
