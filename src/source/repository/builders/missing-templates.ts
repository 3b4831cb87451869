/** Stand-ins for the named templates of a dependency that is not available, so that a chart's own objects still render. */
import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { documentTexts } from '#source/repository/documents.ts';
import type { FileContents } from '#source/repository/workspace.ts';

const OMITTED = `# ${PLACEHOLDER_PREFIX}template`;
const CALL = /^(.*?)\{\{[^{}]*?\b(?:include|template) +"([^"]+)"/gm;

/** A template that supplies a block becomes a comment, a name becomes that of the release, and other values are unknown. */
export function withMissingTemplates(files: FileContents, release: string): FileContents {
  const text = [...files]
    .flatMap(([path, content]) => (/(?:^|\/)templates\//.test(path) ? Buffer.from(content).toString() : []))
    .join('\n');
  const defined = new Set(text.match(/(?<=\bdefine +")[^"]+/g));
  const blocks = new Set(
    [...text.matchAll(CALL)].flatMap(([call, start = '', name]) =>
      start.trim() === '' && !call.includes(':=') ? name : [],
    ),
  );
  const definitions = [...new Set(text.match(/(?<=\b(?:include|template) +")[^"]+/g))]
    .filter((name) => !defined.has(name))
    .map((name) => {
      const value = /name$/i.test(name) ? release : `${PLACEHOLDER_PREFIX}template`;
      return `{{ define "${name}" }}${blocks.has(name) ? `\n${OMITTED}\n` : value}{{ end }}`;
    });
  return new Map([...files, ['templates/_missing.tpl', definitions.join('\n')]]);
}

/** Whether a missing template supplies more of an object than its labels or parts of its pods. */
export function lacksObjectFields(stream: string): boolean {
  const isComplete = (text: string): boolean =>
    /^kind:/m.test(text) &&
    /^metadata:.*^ +name:/ms.test(text) &&
    !new RegExp(`^ {0,2}${OMITTED}`, 'm').test(text) &&
    (!text.includes('jobTemplate:') || (/^ +restartPolicy:/m.test(text) && /^[ -]+image:/m.test(text)));
  return documentTexts(stream).some((text) => text.includes(OMITTED) && !isComplete(text));
}
