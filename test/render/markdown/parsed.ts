import { type MarkedToken, marked, type Token } from 'marked';

function isKnown(token: Token): token is MarkedToken {
  return token.type !== undefined;
}

/** Returns a token and all its descendants, in document order. */
function withChildren(token: Token): readonly MarkedToken[] {
  if (!isKnown(token)) return [];
  const cells = token.type === 'table' ? [...token.header, ...token.rows.flat()] : [];
  const items = token.type === 'list' ? token.items : [];
  const inner: readonly Token[] = [
    ...('tokens' in token && token.tokens !== undefined ? token.tokens : []),
    ...items,
    ...cells.flatMap(({ tokens }) => tokens),
  ];
  return [token, ...inner.flatMap(withChildren)];
}

/** Returns all tokens of GitHub-flavoured Markdown, except blank lines. */
export function tokensOf(markdown: string): readonly MarkedToken[] {
  return marked
    .lexer(markdown, { gfm: true })
    .flatMap(withChildren)
    .filter(({ type }) => type !== 'space');
}

const NAMED: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>' };

/** Decodes HTML entities. Hosts look for mentions and references in the decoded text. */
export function decoded(text: string): string {
  return text.replace(/&(?:#(\d+)|(amp|lt|gt));/g, (_entity, digits: string, name: string) =>
    digits === undefined ? (NAMED[name] ?? '') : String.fromCodePoint(Number(digits)),
  );
}

/** Returns the text outside code, where hosts look for mentions, references and links. */
export function prose(markdown: string): string {
  const leaves = tokensOf(markdown).filter(
    (token) => !('tokens' in token && (token.tokens?.length ?? 0) > 0),
  );
  return leaves
    .filter(({ type }) => type === 'text' || type === 'escape')
    .map(({ raw }) => decoded(raw))
    .join('');
}

/** Like structureOf, but code spans count as text, since hosts do not interpret them. */
export function structureIgnoringCode(markdown: string): readonly string[] {
  return withoutRepeatedText(structureOf(markdown).map((shape) => (shape === 'codespan' ? 'text' : shape)));
}

/** Returns the document structure without its text: element types, depths, sizes and link targets. */
export function structureOf(markdown: string): readonly string[] {
  const shapes = tokensOf(markdown).map((token) => {
    switch (token.type) {
      case 'heading':
        return `heading ${token.depth}`;
      case 'table':
        return `table ${token.header.length} x ${token.rows.length}`;
      case 'link':
      case 'image':
        return `${token.type} ${token.href}`;
      case 'html':
        return `html ${token.raw.replace(/<summary>.*<\/summary>/g, '<summary/>').replace(/\s+/g, '')}`;
      case 'list':
        return `list ${token.items.length}`;
      default:
        return token.type;
    }
  });
  return withoutRepeatedText(shapes);
}

/** Merges adjacent text tokens. */
function withoutRepeatedText(shapes: readonly string[]): readonly string[] {
  return shapes.filter((shape, index) => shape !== 'text' || shapes[index - 1] !== 'text');
}
