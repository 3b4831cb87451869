import { validate } from '#app/review/validate/validate.ts';
import { EXIT, EXIT_BY_STATUS, type ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions } from '#app/session/result.ts';
import {
  decisionFlags,
  inputFlags,
  type OutputFormat,
  outputFlags,
  repeatedFlag,
  repositoryFlags,
  switchFlag,
  validateFlag,
} from '#cli/args/flags.ts';
import { manifestsOf, optionsOf } from '#cli/args/options.ts';
import { FINDING_FORMATS, type FindingFormat, reportFlags } from '#cli/args/report-flag.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { findingRenderers, workspacePrefix } from '#cli/output/finding-reports.ts';
import { documentRenderers } from '#cli/output/present.ts';
import { writeReports } from '#cli/output/reports.ts';
import { closingText } from '#cli/output/review/validate-text.ts';
import { sourceLines } from '#cli/output/source-lines.ts';
import { printProblems } from '#cli/output/stderr.ts';
import { textOptions } from '#cli/output/style.ts';
import { openRulesText } from '#render/diagnostics/admission-text.ts';
import { diagnosticsText } from '#render/diagnostics/diagnostic-text.ts';
import { repositoryPaths, withRelativePaths } from '#render/diagnostics/repository-path.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';

type ValidateFormat = OutputFormat | FindingFormat;

const FORMATS: readonly ValidateFormat[] = ['text', 'json', 'yaml', ...FINDING_FORMATS];

const FLAGS = {
  ...inputFlags,
  ...repositoryFlags,
  ...outputFlags,
  output: { ...outputFlags.output, values: FORMATS },
  ...reportFlags(FORMATS),
  validate: validateFlag,
  policies: repeatedFlag('PATH', 'Additional admission policies and CRDs; may be repeated'),
  strict: switchFlag('Also exit 3 on warnings'),
  config: decisionFlags.config,
  grace: { ...decisionFlags.grace, brief: 'Allowance for a late tick (default: 90s)' },
  now: decisionFlags.now,
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Validate manifests offline',
  description: `Checks objects of supported kinds against the rules of their kind. For other kinds, only the
metadata is checked.

The built-in CRD rules and admission policies are evaluated as an API server would evaluate them. Add
your own ValidatingAdmissionPolicies and CustomResourceDefinitions with --policies. Rules that need a
server, such as those about the requesting user, are listed as not evaluated.`,
  examples: {
    'Validate a directory tree': 'validate -R -f examples/demo/manifests',
    'Print GitHub annotations and write a SARIF report':
      'validate -f examples/etcd-defrag -o github --report sarif=/tmp/findings.sarif',
    'Include your own admission policies': 'validate -f examples/etcd-defrag --policies policies/admission',
  },
  exitCodes: {
    0: 'no errors, and with --strict no warnings',
    1: 'a report could not be written',
    3: 'errors were found, or some files could not be read',
  },
  flags: FLAGS,
  run,
});

async function run(flags: Flags, io: Io): Promise<ExitCode> {
  const source = manifestsOf(flags);
  if (source === undefined)
    throw invalidOptions(
      'no manifests specified: use minutehand validate -f PATH (a file, a directory or - for standard input) or --repo DIR',
    );
  const { output, policies, report: reports = [] } = flags;
  const result = await validate(io, source, { ...optionsOf(flags), policies, validate: flags.validate });
  const { diagnostics, objects, document } = result;
  await printProblems(io, flags, { diagnostics: result.configWarnings, notices: result.notices ?? [] });
  const lineOf = await sourceLines(diagnostics, io);
  const text = (style = DEFAULT_TEXT): string =>
    diagnosticsText(diagnostics, {
      ...style,
      lineOf,
      shortensRepeats: source.kind === 'repository' && !flags.verbose,
    }) + closingText(document(), source.kind === 'repository');
  const pathOf = repositoryPaths({
    root: io.cwd,
    isBuilt: source.kind === 'kustomization',
    ...workspacePrefix(io),
  });
  const renderers = {
    ...documentRenderers({ document, text }),
    ...findingRenderers({
      verb: 'validate',
      diagnostics: withRelativePaths(diagnostics, io.cwd),
      objects,
      pathOf,
      reports,
    }),
  };
  io.stdout.write(output === 'text' ? text(textOptions(io.stdout, io, flags)) : await renderers[output]());
  const { rules, counts } = document();
  // These policies restrict only Minutehand's own accounts, which apply no manifests.
  const open = rules.notEvaluated.filter(
    ({ owner }) => flags.verbose || !/^policy minutehand-.*-account$/.test(owner),
  );
  io.stderr.write(openRulesText(open));
  if (!(await writeReports(reports, renderers, io))) return EXIT.failed;
  return flags.strict && counts.warnings > 0 ? EXIT.partly : EXIT_BY_STATUS[result.status];
}
