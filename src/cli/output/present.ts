import { EXIT, EXIT_BY_STATUS, type ExitCode } from '#app/session/exit-code.ts';
import { notice, type UseCaseResult } from '#app/session/result.ts';
import type { CommonFlags, listFlags, OutputFormat, tableFlags } from '#cli/args/flags.ts';
import { DEFAULT_STATE, manifestsOf } from '#cli/args/options.ts';
import type { FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { isError } from '#core/model/diagnostic.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { toJson } from '#render/text/json.ts';
import { namesText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { followUp } from './follow-up.ts';
import type { Renderers } from './reports.ts';
import { printNotice, printProblems, withErrorReporting } from './stderr.ts';
import { textOptions } from './style.ts';

/** A result as a document and as text, each built on demand. */
export interface ResultView {
  readonly document: () => unknown;
  readonly text: () => string;
}

export function documentRenderers({ document, text }: ResultView): Renderers<OutputFormat> {
  return {
    text,
    json: () => toJson(document()),
    yaml: async () => (await import('#render/text/yaml.ts')).toYaml(document()),
  };
}

type TextRenderer = (options: TextOptions & { readonly failedReads: boolean }) => string;

/** Prints a result in the format of -o. Returns the exit code for its status. */
export async function printResult(
  io: Io,
  flags: FlagValues<typeof tableFlags>,
  { document, status, failedReads = false }: UseCaseResult,
  render: TextRenderer,
): Promise<ExitCode> {
  const text = (): string => render({ ...textOptions(io.stdout, io, flags), failedReads });
  const format = flags.output === 'wide' ? 'text' : flags.output;
  io.stdout.write(await documentRenderers({ document, text })[format]());
  return EXIT_BY_STATUS[status];
}

/** Like `printResult`, for a list of objects. It adds `-o name` and `--no-headers`. */
export async function printList(
  io: Io,
  flags: FlagValues<typeof listFlags>,
  result: UseCaseResult,
  rows: readonly { readonly key: ObjectKey }[],
  render: TextRenderer,
): Promise<ExitCode> {
  const { output, 'no-headers': rowsOnly } = flags;
  if (output !== 'name')
    return printResult(io, { ...flags, output }, result, (style) => render({ ...style, rowsOnly }));
  io.stdout.write(namesText(rows.map(({ key }) => key)));
  return EXIT_BY_STATUS[result.status];
}

/** Points out a state directory that is missing, or that exists but was not named. */
export async function noteUnusedStateDirectory(io: Io, state: string | undefined): Promise<void> {
  const fix = `add --state ${DEFAULT_STATE} to use it`;
  const exists = await io.isDirectory(state ?? DEFAULT_STATE);
  if (state !== undefined && !exists)
    printNotice(io, notice(`state directory ${state} does not exist; using only the manifests`));
  if (state === undefined && exists)
    printNotice(io, notice(`state directory ./${DEFAULT_STATE} was not read: ${fix}`));
}

/** Awaits a use case, lets `show` print its result, and prints its problems on stderr. */
export async function present<R extends UseCaseResult>(
  io: Io,
  flags: CommonFlags & { readonly hasDefaultState?: boolean },
  useCase: Promise<R>,
  show: (result: R) => ExitCode | Promise<ExitCode>,
): Promise<ExitCode> {
  const exitCode = await withErrorReporting(io, flags, async () => {
    const result = await useCase;
    const code = await show(result);
    await printProblems(io, flags, result);
    // A command about one object leaves out the errors of other objects, so explain its exit code.
    if (code === EXIT.partly && result.failedReads && !result.diagnostics.some(isError))
      io.stderr.write(`note: some input could not be read: run ${followUp(['plan'], flags)} for details\n`);
    return code;
  });
  // The default state directory is expected to be missing until the first write.
  if (exitCode !== EXIT.usage && manifestsOf(flags) && !flags.hasDefaultState)
    await noteUnusedStateDirectory(io, flags.state);
  return exitCode;
}

/** Awaits a use case, and prints its result in the format of -o, and its problems. */
export function presentResult<R extends UseCaseResult>(
  io: Io,
  flags: CommonFlags & FlagValues<typeof tableFlags>,
  useCase: Promise<R>,
  text: (result: R, style: Parameters<TextRenderer>[0]) => string,
): Promise<ExitCode> {
  return present(io, flags, useCase, (result) =>
    printResult(io, flags, result, (style) => text(result, style)),
  );
}

/** Shows what a command is about to do. With JSON or YAML, only a person who will be asked sees it, on stderr. */
export function printPreview(
  io: Io,
  flags: FlagValues<typeof tableFlags> & { readonly yes: boolean },
  cluster: string | undefined,
  render: (style: TextOptions) => string,
): void {
  const isText = flags.output === 'text' || flags.output === 'wide';
  if (!isText && (flags.yes || !io.confirm)) return;
  const stream = isText ? io.stdout : io.stderr;
  const preview = render(textOptions(stream, io, flags));
  if (preview !== '' && cluster !== undefined) stream.write(`In the ${escapeText(cluster)}:\n\n`);
  stream.write(preview);
}
