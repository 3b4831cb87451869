import { readdirSync, readFileSync } from 'node:fs';
import { parse, parseAllDocuments } from 'yaml';
import type { Settings } from '#core/kind/kind.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { type Instant, parseInstant } from '#core/time/instant.ts';
import type { WriteFailure } from '#store/port.ts';
import { isKubeObject } from './kube-object.ts';

/** One tick of a scenario, with the preceding edits and the store's responses. */
export interface TickPlan {
  readonly now: Instant;
  readonly graceSeconds: number;
  readonly settings: Partial<Settings>;
  /** `Kind namespace/name` → a merge patch; null removes the object. */
  readonly edit: Readonly<Record<string, JsonObject | null>>;
  /** Edits between the decision and its writes. */
  readonly meanwhile: TickPlan['edit'];
  /** `verb name` → the error for that write. */
  readonly refuse: Readonly<Record<string, WriteFailure>>;
  /** Plural → the status fields that an older CRD does not declare. */
  readonly undeclared: Readonly<Record<string, readonly string[]>>;
  /** Plural → why its list cannot be read; null reads it again. */
  readonly unreadable: Readonly<Record<string, string | null>>;
}

export interface Scenario {
  readonly name: string;
  readonly about: string;
  /** The objects as YAML. */
  readonly given: string;
  readonly objects: readonly KubeObject[];
  readonly ticks: readonly TickPlan[];
  /** The expected result, with one entry per tick. */
  readonly want: readonly unknown[];
}

const ROOT = new URL('../../../fixtures/scenarios/', import.meta.url);
const DEFAULT_GRACE = '90s';

type Raw = Readonly<Record<string, unknown>>;

function graceOf(raw: Raw, inherited: string): number {
  const match = /^(\d+)s$/.exec(String(raw.grace ?? inherited));
  if (match === null) throw new Error(`grace ${String(raw.grace)} is not in seconds`);
  return Number(match[1]);
}

function nowOf(raw: Raw): Instant {
  const now = parseInstant(String(raw.now));
  if (now === undefined) throw new Error(`now ${String(raw.now)} is not a time`);
  return now;
}

/** A later tick inherits the grace period and settings of the first, unless it sets its own. */
function tickOf(raw: Raw, first: Raw): TickPlan {
  return {
    now: nowOf(raw),
    graceSeconds: graceOf(raw, String(first.grace ?? DEFAULT_GRACE)),
    settings: (raw.settings ?? first.settings ?? {}) as Partial<Settings>,
    edit: (raw.edit ?? {}) as TickPlan['edit'],
    meanwhile: (raw.meanwhile ?? {}) as TickPlan['edit'],
    refuse: (raw.refuse ?? {}) as TickPlan['refuse'],
    undeclared: (raw.undeclared ?? first.undeclared ?? {}) as TickPlan['undeclared'],
    unreadable: (raw.unreadable ?? {}) as TickPlan['unreadable'],
  };
}

export function loadScenario(name: string): Scenario {
  const parts = readFileSync(new URL(`${name}.yaml`, ROOT), 'utf8').split(/^--- # (?:given|want)\n/m);
  if (parts.length !== 3) throw new Error(`${name} needs the lines "--- # given" and "--- # want"`);
  const [options, given, want] = parts as [string, string, string];
  const raw = parse(options) as Raw;
  const later = (raw.then ?? []) as readonly Raw[];
  const objects = parseAllDocuments(given).map((document): unknown => document.toJS());
  return {
    name,
    about: String(raw.about),
    given,
    objects: objects.filter(isKubeObject),
    ticks: [raw, ...later].map((tick) => tickOf(tick, raw)),
    want: parse(want) as readonly unknown[],
  };
}

/** `<kind>/<name>` of every scenario. */
export function scenarioNames(): readonly string[] {
  const kinds = readdirSync(ROOT, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return kinds
    .flatMap(({ name: kind }) => readdirSync(new URL(`${kind}/`, ROOT)).map((name) => `${kind}/${name}`))
    .map((file) => file.replace(/\.yaml$/, ''))
    .sort();
}
