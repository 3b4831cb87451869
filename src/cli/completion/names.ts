import { readInput } from '#app/session/load/input.ts';
import { matchesType } from '#app/tick/select/object-ref.ts';
import type { Io } from '#cli/io.ts';
import { isOfType } from '#core/object/resource.ts';
import { dnsSubdomainProblem } from '#kubernetes/api/metadata.ts';
import type { ParsedLine } from './parsed-line.ts';

/** The names of one kind's objects in the manifests of -f. Never reads standard input. */
export async function namesOf(word: string, given: ParsedLine, io: Io): Promise<readonly string[]> {
  const filename = given.values.flatMap(([flag, value]) => (flag === 'filename' ? [value] : []));
  if (filename.length === 0 || filename.includes('-')) return [];
  const types = [...io.kinds.map(({ resource }) => resource), ...io.drivers.flatMap(({ orders }) => orders)];
  const intended = types.filter((type) => matchesType(word, type));
  if (intended.length === 0) return [];
  const source = { kind: 'paths', paths: filename, recursive: given.flags.has('recursive') } as const;
  const { objects } = await readInput(io, source, io);
  const [, namespace] = given.values.findLast(([flag]) => flag === 'namespace') ?? [];
  const names = objects.flatMap(({ object }) => {
    const { metadata } = object;
    const isWanted =
      intended.some((type) => isOfType(object, type)) &&
      (namespace === undefined || (metadata.namespace ?? 'default') === namespace) &&
      // An invalid name could contain shell syntax.
      dnsSubdomainProblem(metadata.name) === undefined;
    return isWanted ? [metadata.name] : [];
  });
  return [...new Set(names)].sort();
}
