/** The result of `run`, as text. */

import type { RunResult } from '#app/schedules/run.ts';
import type { UseCaseResult } from '#app/session/result.ts';
import type { CommonFlags } from '#cli/args/flags.ts';
import { followUp } from '#cli/output/follow-up.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { listed } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { objectText } from '#render/text/object-text.ts';
import { toYaml } from '#render/text/yaml.ts';

type Flags = CommonFlags & {
  readonly wait?: number | undefined;
  readonly follow?: boolean | undefined;
};

/** A dry run prints the objects, because they are not stored anywhere. */
function createdText(
  flags: Flags,
  objects: readonly KubeObject[],
  { document }: UseCaseResult,
  explainRef: string,
): string {
  const names = listed(objects.map((object) => objectText(keyOf(object))));
  const [was, it] = objects.length === 1 ? ['was', 'it'] : ['were', 'them'];
  const dryRun = flags['dry-run'];
  if (dryRun === undefined)
    return `${names} ${was} created. To follow ${it}: ${followUp(['explain', explainRef], flags)}\n`;
  const outcome =
    dryRun === 'client'
      ? 'would be created; nothing was written'
      : `${was} checked by the server; nothing was stored`;
  return `${names} ${outcome}.\n\n${toYaml(document())}`;
}

function awaitedText(flags: Flags, object: KubeObject, phase: string, explainRef: string): string {
  const message = textMember(object.status, 'message');
  const outcome = phase === 'succeeded' || phase === 'failed' ? phase : 'is not finished, and continues';
  const more = phase === 'succeeded' ? '' : `For details: ${followUp(['explain', explainRef], flags)}\n`;
  return `${objectText(keyOf(object))} ${outcome}${message ? `: ${escapeText(message)}` : '.'}\n${more}`;
}

export function runText(flags: Flags, result: RunResult): string {
  const { resource, phaseOf } = result.entry.kind;
  const ref = `${resource.singular}/${result.entry.schedule.object.metadata.name}`;
  return flags.wait === undefined && !flags.follow
    ? createdText(flags, result.created, result, ref)
    : result.created.map((one) => awaitedText(flags, one, phaseOf(one), ref)).join('');
}
