/** The notices of `diff` about its configuration and guards. */

import { isConfigGiven } from '#app/session/config/settings.ts';
import { sourceNotices } from '#app/session/load/installed-settings.ts';
import { emptySelectionNotices, type Selection, unselectedCountText } from '#app/session/load/select.ts';
import { distinctNotices, type Notice, notice } from '#app/session/result.ts';
import type { Tick } from '#app/tick/tick.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import type { Diff, Guard } from '#review/diff/diff.ts';
import {
  type Acknowledgement,
  acknowledgementText,
  isGuardName,
  worksInAnnotation,
} from '#review/diff/guards/acknowledgement.ts';
import type { TrailerAcknowledgement } from '#review/diff/guards/trailers.ts';
import type { ConfiguredSide } from './side-settings.ts';

/** Names the source of each head's configuration. */
export function configurationNotices(heads: readonly ConfiguredSide[]): readonly Notice[] {
  const own = heads.filter(({ request }) => !isConfigGiven(request.options, request.read.config));
  return distinctNotices(
    own.map(({ installation, request }) => ({
      notices: sourceNotices(installation, 'all', request.options.verbose),
    })),
  );
}

/** Reports an empty comparison, so that a mistyped path or selector does not look like "no change". */
export function nothingComparedNotices(selection: Selection, ticks: readonly Tick[]): Notice[] {
  const schedules = ticks.flatMap(({ reconciliation }) => reconciliation.changeSet.schedules);
  const leftOut = distinctBy(
    ticks.flatMap((tick) => tick.leftOut),
    keyId,
  );
  if (schedules.length > 0 || selection.namespaces !== undefined)
    return emptySelectionNotices(selection, schedules, leftOut);
  const which = selection.selector === undefined ? '' : ' with these labels';
  return [notice(`neither side has a schedule${which}${unselectedCountText(leftOut)}`)];
}

/** Against a cluster, the selected namespaces can have schedules although no manifest belongs to them. */
export function unselectedManifestNotices(
  { namespaces }: Selection,
  head: readonly SourcedObject[],
): Notice[] {
  const isLeftOut = ({ object: { metadata } }: SourcedObject): boolean =>
    metadata.namespace !== undefined && namespaces?.includes(metadata.namespace) === false;
  if (head.length === 0 || !head.every(isLeftOut)) return [];
  return [notice('no manifest was compared, because none is in a selected namespace', 'warning')];
}

/** Describes an acknowledgement that matches no changed object. */
function unmatchedAcknowledgement(
  given: Acknowledgement | TrailerAcknowledgement,
  { schedules, referents, unresolved, coverage = [], deletions = [], broken }: Diff,
): string | undefined {
  const { namespace = '', object, name } = given;
  const keys = [...schedules, ...referents, ...coverage, ...deletions]
    .map(({ key }) => key)
    .concat([...unresolved, ...broken].flatMap((one) => one.object ?? []))
    .filter((key) => key.name === object);
  if (object === undefined || keys.some((key) => key.namespace === namespace)) return undefined;
  const [intended] = keys;
  const origin = 'commit' in given ? `the trailer of commit ${given.commit} for` : '`acknowledge`';
  const fix =
    namespace !== '' || intended === undefined ? '' : `: use ${name}=${intended.namespace}/${intended.name}`;
  return `${origin} ${acknowledgementText(given)} matches no changed schedule${fix}`;
}

/** Reports guards that cannot trip, and acknowledgements that match nothing. */
export function guardNotices(
  comparison: Diff,
  guards: readonly Guard[],
  acknowledge: readonly Acknowledgement[],
): Notice[] {
  const messages: string[] = [];
  const needHistory = guards
    .map(({ name }) => name)
    .filter((name) => name === 'cancels' || name === 'prunes');
  if (comparison.basis !== 'recorded' && needHistory.length > 0) {
    const also = comparison.basis === 'declared' ? ', or from runs in the manifests' : '';
    messages.push(
      `${needHistory.join(' and ')} can only trip with run history from \`statuses\` or \`state\`${also}`,
    );
  }
  messages.push(
    ...acknowledge.flatMap((acknowledgement) => unmatchedAcknowledgement(acknowledgement, comparison) ?? []),
  );
  for (const { key, acknowledged } of comparison.schedules) {
    const unknown = acknowledged.filter((word) => !isGuardName(word));
    if (unknown.length > 0)
      messages.push(`${keyText(key)} acknowledges ${unknown.join(', ')}, which is not a known guard`);
    const ignored = acknowledged.filter((word) => isGuardName(word) && !worksInAnnotation(word));
    if (ignored.length > 0)
      messages.push(
        `the annotation of ${keyText(key)} cannot acknowledge ${ignored.join(', ')}; use a commit trailer or \`acknowledge\``,
      );
  }
  return messages.map((message) => notice(message));
}
