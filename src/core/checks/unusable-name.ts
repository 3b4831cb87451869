import type { Finding } from '#core/kind/kind.ts';
import { isPlainText } from '#core/object/plain-text.ts';

const SHOWN = 60;

/** Mirrors path.IsValidPathSegmentName. Each kind adds stricter rules. */
function isSegment(name: string): boolean {
  if (name === '' || name === '.' || name === '..' || /[/%]/.test(name)) return false;
  return isPlainText(name) || !/\p{Cc}/u.test(name);
}

/** Reports a name that the API server rejects for every kind. */
export function invalidNameFinding(name: string): Finding | undefined {
  if (isSegment(name)) return undefined;
  return {
    code: 'InvalidMetadata',
    severity: 'error',
    path: ['metadata', 'name'],
    what: `metadata.name is ${JSON.stringify(name.slice(0, SHOWN))}, which cannot be part of a path`,
    why: 'the API serves each object under a path that ends in its name',
    fix: 'use lower-case letters, digits, hyphens and dots',
  };
}
