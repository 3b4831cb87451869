/** The use case of `capture`. */

import { withOptions } from '#app/session/config/overrides.ts';
import { readSettings } from '#app/session/config/settings.ts';
import { replayCapture } from '#app/session/load/open-capture.ts';
import { readCaptureData } from '#app/session/load/read-capture.ts';
import { narrowingOptions, selectionOf } from '#app/session/load/select.ts';
import { assertOneInstallation, type Call, withSession } from '#app/session/load/session.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, notice, type UseCaseResult } from '#app/session/result.ts';
import { VERSION } from '#app/session/version.ts';
import { predictFollowUp } from '#app/tick/follow-up.ts';
import { withQueueElsewhere } from '#app/tick/queue-elsewhere.ts';
import { decideTick, evaluate, resultStatusOfReads, wholeChangeSet } from '#app/tick/tick.ts';
import { literalPasswords } from '#backups/database/workload-login.ts';
import type { Capture } from '#core/capture/capture.ts';
import { type CaptureDocument, type RedactedCapture, toCaptureDocument } from '#core/capture/document.ts';
import { withoutInputs } from '#core/capture/without-inputs.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import { toChangeSetDocument } from '#core/change/document.ts';
import { typeId } from '#core/model/observed.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import { omit } from '#review/repository/fields/copies.ts';
import { recordingStore } from '#store/recording-store.ts';
import { inputRemover } from './inputs.ts';
import { diagnosticsIn, type Extras, type Narrowing, narrowCapture } from './narrow.ts';

export type CaptureResult = UseCaseResult<CaptureDocument>;

const INEXACT =
  'this capture gives a different plan than its source, because a masked value or an omitted object affects the result';

/** Values that are left out also shift the numbers of the masks. */
function comparable(changeSet: ChangeSet): string {
  const document = toChangeSetDocument(changeSet) as unknown as JsonObject;
  return canonicalJson(withoutInputs(document)).replace(/\(masked \d+\)/g, '(masked)');
}

/** Whether planning from the document gives the same change set. Masking a value can change it. */
async function replaysTo(ports: Ports, document: CaptureDocument, expected: ChangeSet): Promise<boolean> {
  const file = 'the capture';
  // The document is plain JSON, so the cast is safe.
  const read = readCaptureData(ports, document as unknown as JsonObject, () => ({
    file,
    line: 1,
    column: 1,
  }));
  const { capture, config, store, input } = replayCapture(read, file);
  const settings = await readSettings(ports, {}, capture.origin, config);
  const tick = await decideTick(store, { ...settings, selection: selectionOf({}, config), now: capture.now });
  return comparable(wholeChangeSet(tick, input)) === comparable(expected);
}

/** What a capture of some namespaces adds, in the order in which it is tried, until the capture replays. */
const WIDENINGS: readonly Extras[] = [
  { clusterScoped: true },
  { queue: true },
  { clusterScoped: true, queue: true },
];

const HAS_QUEUE =
  "the plan depends on other namespaces' unfinished backups and restore tests, so the file includes them";

interface Serialized extends RedactedCapture {
  readonly isExact: boolean;
  readonly extras?: Extras;
}

type Serializer = (capture: Capture, expected: ChangeSet) => Promise<Serialized>;

/** Serializes the narrowest capture of the namespaces that replays, or the narrowest of all if none does. */
async function narrowest(
  recording: Capture,
  changeSet: ChangeSet,
  narrowing: Narrowing,
  serialize: Serializer,
): Promise<Serialized> {
  const expected = { ...changeSet, diagnostics: diagnosticsIn(changeSet.diagnostics, narrowing.namespaces) };
  const first = await serialize(narrowCapture(recording, narrowing, {}), expected);
  for (const extras of first.isExact ? [] : WIDENINGS) {
    const wider = await serialize(narrowCapture(recording, narrowing, extras), expected);
    if (wider.isExact) return { ...wider, extras };
  }
  return first;
}

/** Records a tick's input and settings, with secrets masked. */
export async function capture(call: Call): Promise<CaptureResult> {
  return withSession({ ...call, scope: 'tick' }, async (session) => {
    const { ports, input, now, origin, kinds, drivers, notices, config, settings } = session;
    assertOneInstallation(session);
    if (session.selection.namespaces?.length === 0)
      throw invalidOptions(
        'nothing to capture: the configuration excludes the namespace; pass `config` to go beyond it',
      );
    const options = session.hasConfig ? session.options : narrowingOptions(session.options, config);
    const recorder = recordingStore(withQueueElsewhere(session).store);
    const evaluation = await evaluate({ ...session, store: recorder.store });
    // A plan from the capture needs the reads of the follow-up too.
    await predictFollowUp(evaluation, 'whole');
    const recording: Capture = {
      ...recorder.recording(),
      program: VERSION,
      now,
      origin,
      // These settings do not affect decisions, and their URLs may be secret.
      config: omit(
        withOptions(config.data, { ...options, maxDeletes: settings.maxDeletes }),
        'retries',
        'telemetry',
        'notifications',
      ),
      findings: { input: input.diagnostics, store: evaluation.tick.diagnostics },
      failedReads: input.failedReads,
    };
    const eventOwners = [...kinds.map((kind) => kind.resource), ...drivers.flatMap(({ orders }) => orders)];
    const serializeAndReplay: Serializer = async (one, expected) => {
      const redacted = toCaptureDocument(one, new Set(eventOwners.map(typeId)), {
        passwordsIn: literalPasswords,
        removeInputs: inputRemover(one),
      });
      return { ...redacted, isExact: await replaysTo(ports, redacted.document, expected) };
    };
    const { namespaces } = session.selection;
    const { document, masked, isExact, extras } = namespaces
      ? await narrowest(recording, evaluation.changeSet, { namespaces, kinds }, serializeAndReplay)
      : await serializeAndReplay(recording, evaluation.changeSet);
    if (extras?.queue) notices.push(notice(HAS_QUEUE));
    const values = masked === 0 ? 'no secrets detected' : `${plural(masked, 'value')} masked`;
    const advice =
      'the file still contains names, labels, annotations and images, so review it before sharing';
    notices.push(notice(`${values}; ${advice}`));
    if (!isExact) notices.push(notice(INEXACT, 'warning'));
    return {
      status: isExact || evaluation.failedReads ? resultStatusOfReads(evaluation) : 'partial',
      diagnostics: evaluation.diagnostics.filter(
        ({ code }) => code === 'ListUnreadable' || code === 'FileUnreadable',
      ),
      document: () => document,
    };
  });
}
