import type { ObjectDocument } from '#core/change/schema-parts.ts';
import type { FieldOwners } from '#core/kind/writer.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { table } from '#render/text/table.ts';
import { fitLine } from '#render/text/wrap.ts';

/** The previous status owners and the result of `adopt`. `client` and `server` are dry runs. */
export interface Adoption {
  readonly key: ObjectKey;
  readonly owners: readonly FieldOwners[];
  readonly outcome: 'ours' | 'taken' | 'client' | 'server' | 'failed';
}

const OUTCOMES: Readonly<Record<Adoption['outcome'], string>> = {
  ours: 'Nothing to adopt: Minutehand already manages it.',
  taken:
    'Adopted: Minutehand manages it from the next tick. Make sure that the previous controller no longer does.',
  client: 'This was a dry run: no write was sent to the server.',
  server: 'This was a dry run: the server checked it and stored nothing.',
  failed: 'Not adopted.',
};

export function adoptText({ key, owners, outcome }: Adoption, style: TextOptions): string {
  const rows = owners.map(({ field, managers }) => [
    field,
    managers.length === 0 ? 'unknown' : listed(managers.map(escapeText)),
  ]);
  const who = rows.length === 0 ? [] : [...table(['STATUS FIELD', 'WRITTEN BY'], rows, style), ''];
  return `${[fitLine(objectText(key), style), '', ...who, fitLine(OUTCOMES[outcome], style)].join('\n')}\n`;
}

const RESULTS: Readonly<Record<Adoption['outcome'], string>> = {
  ours: 'already managed',
  taken: 'adopted',
  client: 'would be adopted (dry run)',
  server: 'would be adopted (server dry run)',
  failed: 'failed',
};

type AdoptedSchedule = ObjectDocument &
  Pick<Adoption, 'outcome'> & { readonly statusFields: Adoption['owners'] };

export function adoptManyText(schedules: readonly AdoptedSchedule[], style: TextOptions): string {
  if (schedules.length === 0) return 'No schedule to adopt was found.\n';
  const rows = schedules.map(({ kind, namespace, name, statusFields, outcome }) => {
    const managers = new Set(statusFields.flatMap((field) => field.managers));
    return [`${kind} ${namespace}/${name}`, [...managers].join(', ') || '-', RESULTS[outcome]].map(
      escapeText,
    );
  });
  return `${table(['SCHEDULE', 'STATUS WRITTEN BY', 'RESULT'], rows, style).join('\n')}\n`;
}

type ResetSchedule = AdoptedSchedule & { readonly repairs?: readonly string[] };

function resetLines({ kind, namespace, name, outcome, repairs = [] }: ResetSchedule): readonly string[] {
  const steps = outcome === 'ours' ? repairs : [...repairs, RESULTS[outcome]];
  if (steps.length === 0) return [];
  return [escapeText(`${kind} ${namespace}/${name}`), ...steps.map((step) => `  ${escapeText(step)}`), ''];
}

export function resetText(
  schedules: readonly ResetSchedule[],
  dryRun: 'client' | 'server' | undefined,
): string {
  if (schedules.length === 0) return 'No schedule that Minutehand manages was found.\n';
  const ending = (text: string): string => `${[...schedules.flatMap(resetLines), text].join('\n')}\n`;
  if (schedules.some(({ outcome }) => outcome === 'failed')) return ending('The repair is incomplete.');
  if (!schedules.some(({ repairs }) => repairs?.length))
    return ending('Nothing to repair: no time is in the future.');
  if (dryRun !== undefined) return ending(OUTCOMES[dryRun]);
  return ending('Repaired: scheduling continues with the next slot. To start a run now, use minutehand run.');
}
