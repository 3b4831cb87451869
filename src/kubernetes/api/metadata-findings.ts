import type { Finding } from '#core/kind/kind.ts';
import type { Metadata } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { issueFinding } from './issue.ts';
import { checkObjectMeta, dnsSubdomainProblem } from './metadata.ts';

/** Applies the API server's metadata validation for creation. */
export function metadataFindings(
  metadata: Metadata,
  { namespaced }: Pick<ResourceType, 'namespaced'>,
): Finding[] {
  return checkObjectMeta(metadata, namespaced).map((one) => ({
    ...issueFinding(one),
    code: 'InvalidMetadata',
  }));
}

/** An invalid name is only a warning, because a stored object keeps working. */
export function nameWarnings(name: string): Finding[] {
  const problem = dnsSubdomainProblem(name);
  if (problem === undefined) return [];
  const what = `metadata.name is ${JSON.stringify(name.slice(0, 60))}: ${problem}`;
  const why = 'the API server rejects this name on create';
  return [{ code: 'InvalidMetadata', severity: 'warning', path: ['metadata', 'name'], what, why }];
}

/** Rejects a name that leaves no room for the suffixes of the objects that are named after it. */
export function longNameFindings({ length }: string, limit: number, why: string): Finding[] {
  if (length <= limit) return [];
  const what = `metadata.name has ${length} characters, at most ${limit} are allowed`;
  const fix = `shorten the name by ${length - limit}`;
  return [{ code: 'NameTooLong', severity: 'error', path: ['metadata', 'name'], what, why, fix }];
}
