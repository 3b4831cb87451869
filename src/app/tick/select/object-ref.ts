/** Parses `KIND/NAME`, to find a schedule by name. */

import type { Registry } from '#app/session/ports.ts';
import { invalidOptions, type MinutehandError } from '#app/session/result.ts';
import type { ForecastKind } from '#core/kind/forecast-kind.ts';
import { keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { shell } from '#core/text/shell-quote.ts';
import { dnsSubdomainProblem } from '#kubernetes/api/metadata.ts';
import { quoted } from '#kubernetes/api/shown-value.ts';
import { resourceOf } from '#schedules/operators/forecast/open-record.ts';

/** A parsed `KIND/NAME`. The kind may match several types. */
export interface ObjectRef {
  readonly types: readonly ResourceType[];
  /** Empty for all objects of the kind. */
  readonly name: string;
}

/** A command that supports forecast-only kinds passes the enabled ones. */
export type Nameable = Registry & { readonly forecastKinds?: readonly ForecastKind[] };

function shortForms({ plural, singular, kind, shortNames }: ResourceType): readonly string[] {
  return [plural, singular, kind.toLowerCase(), ...shortNames];
}

/** Accepts kubectl's forms: `cronjobs`, `cronjob.batch` and `cronjobs.v1.batch`. */
export function matchesType(word: string, type: ResourceType): boolean {
  const wanted = word.toLowerCase();
  return shortForms(type).some(
    (form) =>
      wanted === form ||
      wanted === `${form}.${type.group}` ||
      wanted === `${form}.${type.version}.${type.group}`,
  );
}

/** Suggests the closest type, or lists all of them. */
function suggestType(word: string, types: readonly ResourceType[]): string {
  const nearest = nearestName(word, types.flatMap(shortForms));
  const list = types.map(({ singular, group }) => `${singular}.${group}`).join(', ');
  return nearest === undefined ? `use one of ${list}` : `did you mean ${nearest}?`;
}

function scheduleTypes({ kinds, forecastKinds = [] }: Nameable): readonly ResourceType[] {
  return [...kinds, ...forecastKinds].map(({ resource }) => resource);
}

function orderTypes({ drivers }: Registry): readonly ResourceType[] {
  return drivers.flatMap(({ orders }) => orders);
}

/** The error message for a word that names a run or order type instead of a schedule. */
function notAScheduleMessage(registry: Registry, word: string): string | undefined {
  const maker = registry.kinds.find((kind) => matchesType(word, kind.run))?.resource.singular;
  const order = orderTypes(registry).find((type) => matchesType(word, type));
  if (order === undefined)
    return maker === undefined ? undefined : `"${word}" is a run, not a schedule: specify its ${maker}`;
  const explain = shell`minutehand explain ${order.singular}/NAME`;
  const where = `${explain} shows its state`;
  const named = maker === undefined ? where : `specify the ${maker} that created it, if any; ${where}`;
  return `"${word}" is not a schedule: ${named}`;
}

/** The schedule types that `word` names. `suggestOrders` adds the drivers' types to the error's suggestions. */
export function parseScheduleKind(
  registry: Nameable,
  word: string,
  suggestOrders = false,
): readonly ResourceType[] {
  const schedules = scheduleTypes(registry);
  const types = schedules.filter((type) => matchesType(word, type));
  if (types.length > 0) return types;
  const record = registry.forecastRecords.find((one) => matchesType(word, resourceOf(one)));
  if (record !== undefined)
    throw invalidOptions(
      registry.forecastKinds === undefined
        ? `${record.kind} is a forecast-only kind, which this command does not support`
        : `${record.kind} is disabled under forecastKinds in the configuration`,
    );
  const unknown = suggestOrders
    ? `"${word}" is not a kind that explain supports: ${suggestType(word, [...schedules, ...orderTypes(registry)])}`
    : `"${word}" is not a schedule kind: ${suggestType(word, schedules)}`;
  throw invalidOptions(notAScheduleMessage(registry, word) ?? unknown);
}

/** Both parts are empty unless the text has the form `KIND/NAME`. */
export function kindAndName(text: string): readonly [kind: string, name: string] {
  const [, kind = '', name = ''] = /^([^/]+)\/([^/]+)$/.exec(text) ?? [];
  return [kind, name];
}

function splitRef(text: string): readonly [kind: string, name: string] {
  const [kind, name] = kindAndName(text);
  if (kind !== '') return [kind, name];
  const hint = /^\S+( +\S+){4}$/.test(text) ? ', or explain an expression with minutehand next' : '';
  throw invalidOptions(`"${text}" is not an object reference: use KIND/NAME, such as cronjob/nightly${hint}`);
}

/** Parses the `KIND/NAME` of a schedule. */
export function parseScheduleRef(registry: Nameable, text: string, suggestOrders = false): ObjectRef {
  const [kind, name] = splitRef(text);
  return { types: parseScheduleKind(registry, kind, suggestOrders), name };
}

/** Also accepts a `KIND` alone, for the commands that list schedules. */
export function parseScheduleFilter(registry: Nameable, text: string): ObjectRef {
  const types = scheduleTypes(registry).filter((type) => matchesType(text, type));
  return types.length > 0 ? { types, name: '' } : parseScheduleRef(registry, text);
}

/** Parses the `KIND/NAME` of an order. Returns undefined for any other kind. */
export function parseOrderRef(registry: Registry, text: string): ObjectRef | undefined {
  const [kind, name] = splitRef(text);
  const types = orderTypes(registry).filter((type) => matchesType(kind, type));
  return types.length === 0 ? undefined : { types, name };
}

export function matchesRef(key: ObjectKey, { types, name }: ObjectRef): boolean {
  return (
    (name === '' || key.name === name) &&
    types.some(({ group, kind }) => group === key.group && kind === key.kind)
  );
}

export function kindNames({ types }: ObjectRef): string {
  return [...new Set(types.map(({ kind }) => kind))].join(' or ');
}

export function ambiguousName(
  matches: readonly { readonly key: ObjectKey }[],
  noun: string,
): MinutehandError {
  const candidates = matches.map(({ key }) => keyText(key));
  const message = `several ${noun} have this name; choose one with \`namespace\` or KIND.GROUP/NAME:`;
  return invalidOptions(message, candidates);
}

/** A reference to an application. The group is optional. */
export interface ApplicationRef {
  readonly kind: string;
  readonly group: string | undefined;
  readonly name: string;
}

/** A DNS label in any letter case. */
const KIND = /^[A-Za-z](?:[-A-Za-z0-9]{0,61}[A-Za-z0-9])?$/;
const NAME_FIX = 'use lower-case letters, digits, - and ., with a letter or digit at both ends';

function problemOf({ kind, group, name }: ApplicationRef): string | undefined {
  if (!KIND.test(kind)) return `${quoted(kind)} is not a valid kind: use letters and digits, such as Redis`;
  if (group !== undefined && dnsSubdomainProblem(group) !== undefined)
    return `${quoted(group)} is not a valid API group: ${NAME_FIX}`;
  if (dnsSubdomainProblem(name) !== undefined)
    return `${quoted(name)} is not a valid application name: ${NAME_FIX}`;
  return undefined;
}

/** Parses the value of `option`: `KIND/NAME` or `KIND.GROUP/NAME`. */
export function parseApplicationRef(option: string, text: string | undefined): ApplicationRef | undefined {
  if (text === undefined) return undefined;
  const [, kind = '', group, name = ''] = /^([^./]+)(?:\.([^/]+))?\/([^/]+)$/.exec(text) ?? [];
  const problem =
    kind === ''
      ? `${quoted(text)} is not an application reference: use KIND/NAME, such as Redis/sessions`
      : problemOf({ kind, group, name });
  if (problem !== undefined) throw invalidOptions(`\`${option}\`: ${problem}`);
  return { kind, group, name };
}
