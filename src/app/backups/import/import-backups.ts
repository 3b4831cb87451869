/** The use case of `import backups`: recreates Backups from the storage. */

import type { SinkPorts } from '#app/health/sinks/sink.ts';
import { readNamespace } from '#app/session/config/parsers.ts';
import { namespaceOf } from '#app/session/load/select.ts';
import { type Call, type Session, withSession } from '#app/session/load/session.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, MinutehandError, parseOption, type UseCaseResult } from '#app/session/result.ts';
import { artifactStore } from '#backups/storage/artifact-uri.ts';
import { isNamedStore } from '#backups/storage/bucket.ts';
import { writerText } from '#backups/storage/writers.ts';
import { listed } from '#core/text/plural.ts';
import type { Destination } from './destinations.ts';
import { findDestinations } from './find-destinations.ts';
import { type ImportDocument, IN_ORDER } from './import-document.ts';
import { importNamespace, type NamespaceResult } from './import-namespace.ts';
import type { ImportOptions } from './import-options.ts';

function checkNamespaces(options: ImportOptions): void {
  const { fromNamespace } = options;
  if (fromNamespace === undefined) return;
  parseOption('`fromNamespace`', () => readNamespace(fromNamespace));
  if ((namespaceOf(options) ?? fromNamespace) === fromNamespace)
    throw invalidOptions('`fromNamespace` needs another namespace to import into: name it with `namespace`');
}

/** One store's files would also be imported with the URIs of the other, where they do not exist. */
function assertOneStore(destinations: readonly Destination[]): void {
  const selected = destinations.filter(({ isSelected }) => isSelected);
  const stores = [...new Set(selected.map(({ directory }) => artifactStore(directory)))];
  if (stores.length > 1 && stores.some(isNamedStore))
    throw invalidOptions(
      `\`source\` stands for one store, but the Plans use ${listed(stores)}: label the Plans of one store, and select them with \`selector\``,
    );
}

async function importAll(
  session: Session,
  options: ImportOptions & Pick<SinkPorts, 'env'>,
): Promise<readonly NamespaceResult[]> {
  const found = await findDestinations(session, options.fromNamespace);
  if (options.source !== undefined) assertOneStore(found.destinations);
  const results: NamespaceResult[] = [];
  for (const [namespace, destinations] of Map.groupBy(found.destinations, (one) => one.namespace)) {
    if (!destinations.some(({ isSelected }) => isSelected)) continue;
    const plans = found.plans.filter(({ metadata }) => metadata.namespace === namespace);
    results.push(
      await importNamespace({ session, options, namespace, plans, destinations, writer: found.writer }),
    );
  }
  if (results.length > 0) return results;
  const fix =
    found.destinations.length > 0
      ? 'check the selector'
      : 'apply your Plans, BackupClasses and strategies first';
  throw new MinutehandError('NotFound', `no usable Plan of the Job driver was found: ${fix}`);
}

function documentOf(
  results: readonly NamespaceResult[],
  { notices }: Session,
  options: ImportOptions,
): ImportDocument {
  const artifacts = results.flatMap((one) => one.artifacts);
  const affectsRetention = options.own || artifacts.some(({ state }) => state === 'moved');
  const isEvaluated = affectsRetention && results.every(({ expiring }) => expiring !== null);
  return {
    formatVersion: 1,
    dryRun: options.dryRun !== undefined,
    complete: !notices.some(({ severity }) => severity === 'error'),
    artifacts,
    writers: results.flatMap((one) => one.writers),
    expiring: isEvaluated ? results.flatMap((one) => one.expiring ?? []) : null,
  };
}

function checkWriter({ writers, complete }: ImportDocument, { writer }: ImportOptions): void {
  if (writer === undefined || !complete || writers.some((one) => one.writer === writer)) return;
  const known = new Set(writers.map((one) => writerText(one.writer, one.name)));
  const fix = known.size > 0 ? `: use one of the IDs ${listed([...known], 8)}` : '';
  throw new MinutehandError('NotFound', `the storage has no Backup of the writer ${writer}${fix}`);
}

/** Creates a Backup for each artifact in the storage of the cluster's Plans. It never writes to the storage. */
export async function importBackups(
  call: Call<ImportOptions, Ports & SinkPorts>,
): Promise<UseCaseResult<ImportDocument>> {
  const { ports, ref, options } = call;
  if (ref.kind !== 'cluster') throw invalidOptions('Backups can only be imported into a cluster');
  checkNamespaces(options);
  return withSession(
    { ...call, needsInstallation: true },
    async (session): Promise<UseCaseResult<ImportDocument>> => {
      const results = await importAll(session, { ...options, env: ports.env });
      const document = documentOf(results, session, options);
      checkWriter(document, options);
      const { complete, artifacts } = document;
      const isInOrder = complete && artifacts.every(({ state }) => IN_ORDER.some((one) => one === state));
      return {
        status: isInOrder ? 'complete' : artifacts.length > 0 ? 'partial' : 'failed',
        diagnostics: [],
        document: () => document,
      };
    },
  );
}
