import { coverage } from '#app/review/coverage/coverage.ts';
import { EXIT, EXIT_BY_STATUS, type ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions } from '#app/session/result.ts';
import {
  clusterFlags,
  decisionFlags,
  inputFlags,
  listFlags,
  repositoryFlags,
  selectionFlags,
  switchFlag,
} from '#cli/args/flags.ts';
import { optionsOf, storeOf } from '#cli/args/options.ts';
import { defineCommand, type FlagValues, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { present, printList } from '#cli/output/present.ts';
import { coverageMarkdown, coverageText } from '#cli/output/review/coverage/coverage-table.ts';
import { awaitsAnnotation } from '#review/coverage/coverage.ts';

const FLAGS = {
  ...inputFlags,
  ...repositoryFlags,
  ...clusterFlags,
  namespace: { ...selectionFlags.namespace, brief: 'List only the data in this namespace' },
  'all-namespaces': {
    ...selectionFlags['all-namespaces'],
    brief: 'List the data in all namespaces (default)',
  },
  selector: { ...selectionFlags.selector, brief: 'Label selector for claims, StatefulSets and databases' },
  now: decisionFlags.now,
  config: decisionFlags.config,
  ...listFlags,
  output: { ...listFlags.output, values: ['text', 'json', 'yaml', 'markdown', 'name', 'wide'] },
  suggest: switchFlag('Print a Plan for each database and claim that has no backup, as YAML for Git'),
  'fail-on': {
    kind: 'enum',
    values: ['unprotected', 'unknown', 'missing-source'],
    variadic: ',',
    optional: true,
    brief:
      'Exit 3 if data is unprotected or only mounted by a CronJob that is not marked as a backup, if a row is unknown or the list is incomplete, or if a backup has no source',
  },
} as const;

type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Show which volumes and databases have a backup',
  description: `Lists each PersistentVolumeClaim, StatefulSet claim template and CloudNativePG cluster with its
backups and the longest gap between their slots, worst first. On a cluster, it adds the age of the
last success. Nothing is written.

With --suggest, it prints the missing Plans instead. Data whose Plan is not certain gets a comment with the
reason, and so does a namespace that lacks a Secret or the permission for pods.`,
  examples: {
    'Show which data in the cluster has a backup': 'coverage',
    'Write the missing Plans to a file': 'coverage --suggest > plans.yaml',
    'Check a Flux or Argo CD repository': 'coverage --repo .',
    'Print a Markdown report from manifests': 'coverage -f examples/coverage -o markdown',
  },
  exitCodes: { ...INSPECTION_EXIT_CODES, 3: '--fail-on matched, or some files or lists could not be read' },
  flags: FLAGS,
  run,
});

function run(flags: Flags, io: Io): Promise<ExitCode> {
  const { output, suggest, 'fail-on': failOn = [] } = flags;
  if (suggest && (output === 'markdown' || output === 'name'))
    throw invalidOptions(`--suggest prints YAML or JSON, and cannot be used with -o ${output}`);
  // The command has no --state, so the hint about a state directory does not apply.
  return present(
    io,
    { ...flags, hasDefaultState: true },
    coverage(io, storeOf(flags), { ...optionsOf(flags), suggest }),
    async (result) => {
      if (suggest && output !== 'json') {
        const { suggestionsYaml } = await import('#cli/output/review/coverage/suggestions-yaml.ts');
        io.stdout.write(suggestionsYaml(result));
      } else if (output === 'markdown') io.stdout.write(coverageMarkdown(result));
      else
        await printList(io, { ...flags, output }, result, result.rows, (style) =>
          coverageText(result, style),
        );
      const found = [
        ...result.rows.map(({ state }) => state),
        // The job may as well be a cleanup, so it must not silence this guard.
        ...(result.rows.some(awaitsAnnotation) ? ['unprotected'] : []),
        ...(result.complete ? [] : ['unknown']),
        ...result.missingSources.map(() => 'missing-source'),
      ];
      return failOn.some((word) => found.includes(word)) ? EXIT.partly : EXIT_BY_STATUS[result.status];
    },
  );
}
