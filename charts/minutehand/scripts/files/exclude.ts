// Reads the parameter exclude. The program imports this file too, so that `validate` and the pod cannot disagree.
// It must therefore stay pure, and import nothing.

/** A part of the value that is not understood. A backup ignores all of it. */
export interface RejectedForm {
  readonly form: string;
  readonly cause: string;
  readonly fix: string;
}

export interface Exclude {
  readonly patterns: readonly string[];
  readonly rejected: readonly RejectedForm[];
}

const WILDCARDS: Readonly<Record<string, string>> = {
  '**/': '(?:.*/)?',
  '**': '.*',
  '*': '[^/]*',
  '?': '[^/][\\x80-\\xbf]*',
};

function expressionOfToken(token: string): string {
  if (/^\[.+\]$/.test(token)) return token.replace(/^\[!/, '[^').replaceAll('\\', '\\\\');
  return WILDCARDS[token] ?? RegExp.escape(token.slice(-1));
}

const bytesOf = (text: string): string =>
  Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('');

/**
 * Matches a path that has one character for each byte, and all below it. A pattern with a final slash matches only if
 * a slash follows. As in .gitignore, a pattern without a slash before its end matches a name at any depth.
 */
export function expressionOf(pattern: string): RegExp {
  const bytes = bytesOf(pattern).replace(/\/+$/, '');
  const tokens = bytes.replace(/^\.?\/+/, '').match(/\*\*\/?|\[[^\]]+\]|\\?./gs) ?? [];
  const [start, end] = [bytes.includes('/') ? '^' : '(?:^|/)', pattern.endsWith('/') ? '/' : '(?:/|$)'];
  return new RegExp(start + tokens.map(expressionOfToken).join('') + end, 's');
}

function isCompiled(pattern: string): boolean {
  try {
    return Boolean(expressionOf(pattern));
  } catch {
    return false;
  }
}

/** Splits at the commas and line ends that are outside of brackets and quotes, so that no part of a form becomes a pattern. */
function formsIn(text: string): readonly string[] {
  const forms = [''];
  let depth = 0;
  for (const [token] of text.matchAll(/\\.|(?=["'])(?<=(?:^|,)[ \t]*)(.).*?(?:\1|$)|(?<=[\s,])#.*|.|\n/gm)) {
    if (/^[[{(]$/.test(token)) depth++;
    else if (/^[\]})]$/.test(token)) depth = Math.max(0, depth - 1);
    if (depth === 0 && /^[,\n]$/.test(token)) forms.push('');
    else forms[forms.length - 1] += token;
  }
  return forms.map((one) => one.trim()).filter(Boolean);
}

/** Removes the comments, and the syntax of a YAML or JSON list. */
function itemsText(value: string): string {
  const text = value
    .replace(/\r\n?/g, '\n')
    .replace(/^[ \t]*#.*|(?<=[ \t,])#(?:[ \t].*)?$/gm, '')
    .replace(/^[ \t]*- /gm, '')
    .trim();
  const [, inner] = /^\[(.*)\]$/s.exec(text) ?? [];
  const isList =
    inner !== undefined && /^$|[,"'\n]/.test(inner) && !/[[\]]/.test(inner.replace(/\[[^[\]]*\]/g, ''));
  return isList ? inner : text;
}

const HASH = [
  'has a # that may start a comment, or be part of a name',
  'put a comment on a line of its own, and write \\# in a name',
] as const;

const hasUnpairedBracket = (text: string): boolean =>
  ['[]', '{}', '()'].some(([open = '', close = '']) => text.split(open).length !== text.split(close).length);

/** Each rule gets the pattern with `_` in place of each escaped character. */
const RULES: readonly (readonly [rule: Pick<RegExp, 'test'>, cause: string, fix: string])[] = [
  [
    /^!/,
    'is an exception, which exclude does not have',
    'remove it, and narrow the patterns before it, or write \\! in a name',
  ],
  [/^(\+ |--\w)/, 'is an option or a rule of another program', 'write only the pattern'],
  [/^["']/, 'has an unpaired quote, or text after its quotes', 'remove the quotes'],
  [/(^|\s)#/, ...HASH],
  [{ test: hasUnpairedBracket }, 'has an unpaired bracket', 'pair it, or put a \\ before it'],
  [/[,\n]/, 'has a list within brackets or quotes', 'write each pattern in full, or write \\, in a name'],
  [/^\[[^\]-]{2,}\]$/, 'may be a list, or a set of characters', 'remove the brackets'],
  [/\\$/, 'ends with a backslash', 'remove it'],
  [/(^|\/)\.\.(\/|$)|^[./]*$/, 'names nothing within the backed-up directory', 'start at that directory'],
  [/\[\[:|\[[^\]]*[^ -~][^\]]*\]/, 'has an unknown set of characters', 'use ASCII ranges, such as [a-z0-9]'],
];

function readForm(form: string): string | RejectedForm {
  const [, , quoted] = /^(["'])((?:(?!\1).)*)\1$/.exec(form) ?? [];
  const pattern = quoted?.replace(/(?<!\\)#/g, '\\#') ?? form;
  const [, cause, fix = ''] = RULES.find(([rule]) => rule.test(pattern.replace(/\\./g, '_'))) ?? [];
  if (cause !== undefined) return { form, cause, fix };
  return isCompiled(pattern)
    ? pattern
    : { form, cause: 'has a reversed range', fix: 'write one such as [a-z]' };
}

/** Whether a pattern may match something that an exception names. Only their fixed starts and ends are compared. */
function mayOverlap(pattern: string, exception: string): boolean {
  const namesOf = (text: string): readonly (readonly string[])[] =>
    text
      .split('/')
      .filter(Boolean)
      .map((name) => name.split(/[*?\\]|[[{].*[\]}]/));
  const own = namesOf(pattern).at(-1) ?? [];
  const [start = '', end = ''] = [own[0], own.at(-1)];
  return namesOf(exception).some((other) => {
    const [first = '', last = ''] = [other[0], other.at(-1)];
    return (start.startsWith(first) || first.startsWith(start)) && (end.endsWith(last) || last.endsWith(end));
  });
}

export function readExclude(value = ''): Exclude {
  // A value that is only a comment has no purpose, so it is probably a name, such as Synology's #recycle.
  if (/^#\S.*$/.test(value.trim()))
    return { patterns: [], rejected: [{ form: value.trim(), cause: HASH[0], fix: HASH[1] }] };
  let patterns: string[] = [];
  const rejected: RejectedForm[] = [];
  for (const read of formsIn(itemsText(value)).map(readForm)) {
    if (typeof read === 'string') patterns.push(read);
    else {
      rejected.push(read);
      // Without their exception, these patterns would leave out what the user wants to keep.
      const [, exception] = /^["']?!(.*?)["']?$/s.exec(read.form) ?? [];
      if (exception !== undefined) patterns = patterns.filter((one) => !mayOverlap(one, exception));
    }
  }
  return { patterns: [...new Set(patterns)], rejected };
}

export function rejectionText({ form, cause }: RejectedForm): string {
  return `${JSON.stringify(form.slice(0, 80))} in the parameter exclude ${cause}`;
}

/**
 * Turns an item of a Backup's list `excluded` into the one that an encrypted Backup's record has, because a pattern can
 * name a file. The checksum is long enough to notice a new pattern, and too short to give a name away.
 */
export function unnamedExclusion(item: string): string {
  if (/^files #[0-9a-f]{6}$/.test(item)) return item;
  const sum = [...bytesOf(item)].reduce((hash, byte) => Math.imul(hash ^ byte.charCodeAt(0), 0x01000193), 0);
  return `files #${(sum >>> 8).toString(16).padStart(6, '0')}`;
}

/** Where a container mounts a directory of the claim. */
export interface ClaimMount {
  readonly mountPath: string;
  readonly subPath: string;
}

const namesIn = (path: string): readonly string[] =>
  path.split('/').filter((one) => one !== '' && one !== '.');

/** The rest of a path after a directory. Undefined if the path is elsewhere. */
export function pathBelow(directory: string, path: string): string | undefined {
  const [start, names] = [namesIn(directory), namesIn(path)];
  return start.every((name, index) => name === names[index])
    ? names.slice(start.length).join('/')
    : undefined;
}

/** Turns a container's path into one from the root of the claim, which is ".". */
export function pathOnClaim(path: string, mounts: readonly ClaimMount[]): string | undefined {
  const [deepest] = mounts
    .filter(({ mountPath }) => pathBelow(mountPath, path) !== undefined)
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  return deepest && (namesIn(`${deepest.subPath}/${pathBelow(deepest.mountPath, path)}`).join('/') || '.');
}

/** The right form of a pattern that starts with a container's mount path. `path` is the backed-up directory. */
export function patternOnClaim(
  pattern: string,
  path: string,
  mounts: readonly ClaimMount[],
): string | undefined {
  const onClaim = pattern.startsWith('/') ? pathOnClaim(pattern, mounts) : undefined;
  const rest = onClaim && pathBelow(path, onClaim);
  const right = rest ? `/${rest}${pattern.endsWith('/') ? '/' : ''}` : undefined;
  return right === pattern ? undefined : right;
}
