import { toDiagnosticDocument } from '#core/change/diagnostic-document.ts';
import { compareDiagnostics, type Diagnostic, type DiagnosticCode } from '#core/model/diagnostic.ts';
import { DIAGNOSTIC_HELP } from '#core/model/diagnostic-help.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import { fnv1a64 } from '#core/object/hash.ts';
import { compareText, keyId } from '#core/object/key.ts';
import { unlessEmpty } from '#core/object/omit-undefined.ts';
import { plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { escapeJson } from '#render/text/json.ts';
import { adviceLines } from './advice-lines.ts';
import type { PathOf } from './repository-path.ts';

export interface SarifOptions {
  readonly version: string;
  /** The command name, which keeps the results of different commands separate. */
  readonly verb: string;
  readonly pathOf: PathOf;
  readonly limits?: SarifLimits;
}

/** Upload limits for one SARIF file. */
export interface SarifLimits {
  readonly results: number;
  readonly bytes: number;
}

const GITHUB_LIMITS: SarifLimits = { results: 25_000, bytes: 10_000_000 };
/** Bytes reserved for the envelope and the truncation notice. */
const FRAME_BYTES = 4_096;

interface Rule {
  readonly id: DiagnosticCode;
  readonly level: Diagnostic['severity'];
}

/** A finding with its serialized size. */
interface Entry {
  readonly located: boolean;
  readonly value: object;
  readonly bytes: number;
}

function bytesOf(value: unknown): number {
  return new TextEncoder().encode(escapeJson(canonicalJson(value))).length;
}

/** Escapes brackets, because SARIF renders `[text](target)` as a link. */
function messageText(text: string): string {
  return escapeText(text).replace(/\[([^[\]]*)\](?=\()/g, '\\[$1\\]');
}

/** Percent-encodes a path as a relative URI. */
function uriOf(path: string): string {
  return path.toWellFormed().split('/').map(encodeURIComponent).join('/');
}

function locationOf({ object, place }: Diagnostic, path: string | undefined): readonly object[] {
  const location: Record<string, object> = {};
  if (place !== undefined && path !== undefined)
    location['physicalLocation'] = {
      artifactLocation: { uri: uriOf(path), uriBaseId: '%SRCROOT%' },
      region: { startLine: Math.max(1, place.line), startColumn: Math.max(1, place.column) },
    };
  if (object !== undefined)
    location['logicalLocations'] = [
      { name: escapeText(object.name), fullyQualifiedName: escapeText(keyId(object)), kind: 'object' },
    ];
  return Object.keys(location).length === 0 ? [] : [location];
}

/** Identifies a finding independently of line numbers: by code, object and field, or else by file. */
function identityOf({ code, object, path = [], what }: Diagnostic, file: string | undefined): string {
  const subject = object === undefined ? `${file ?? ''} ${what}` : keyId(object);
  return JSON.stringify([code, subject, ...path]);
}

/** Numbers findings that have the same identity. */
function fingerprints(): (identity: string) => string {
  const seen = new Map<string, number>();
  return (identity) => {
    const ordinal = (seen.get(identity) ?? 0) + 1;
    seen.set(identity, ordinal);
    return `${fnv1a64(identity)}:${ordinal}`;
  };
}

function rulesOf(diagnostics: readonly Diagnostic[]): readonly Rule[] {
  const levels = new Map<DiagnosticCode, Diagnostic['severity']>();
  // Diagnostics are sorted most severe first.
  for (const { code, severity } of diagnostics) if (!levels.has(code)) levels.set(code, severity);
  return [...levels].map(([id, level]) => ({ id, level })).sort((a, b) => compareText(a.id, b.id));
}

function ruleDocument({ id, level }: Rule): object {
  const help = { text: DIAGNOSTIC_HELP[id] };
  const defaultConfiguration = { level };
  return { id, name: id, shortDescription: help, fullDescription: help, help, defaultConfiguration };
}

/** Findings without a file become tool notifications, because code scanning rejects results without a location. */
function entriesOf(diagnostics: readonly Diagnostic[], rules: readonly Rule[], pathOf: PathOf): Entry[] {
  const indexOf = new Map(rules.map(({ id }, index) => [id, index]));
  const fingerprint = fingerprints();
  return diagnostics.map((diagnostic) => {
    const { place, code, severity: level } = diagnostic;
    const path = place === undefined ? undefined : pathOf(place);
    const locations = locationOf(diagnostic, path);
    const document = toDiagnosticDocument(diagnostic);
    const message = { text: [document.what, ...adviceLines(document)].map(messageText).join('\n') };
    const rule = { id: code, index: indexOf.get(code) ?? -1 };
    const value =
      path === undefined
        ? { level, message, associatedRule: rule, locations: unlessEmpty(locations) }
        : {
            ruleId: rule.id,
            ruleIndex: rule.index,
            level,
            message,
            locations,
            partialFingerprints: { 'minutehandFinding/v1': fingerprint(identityOf(diagnostic, path)) },
          };
    return { located: path !== undefined, value, bytes: bytesOf(value) + 1 };
  });
}

function fitting(entries: readonly Entry[], limits: SarifLimits, frame: number): readonly Entry[] {
  let bytes = frame;
  const end = entries.findIndex((entry, index) => {
    bytes += entry.bytes;
    return index >= limits.results || bytes > limits.bytes;
  });
  return end === -1 ? entries : entries.slice(0, end);
}

function omission(entries: readonly Entry[], kept: readonly Entry[]): readonly object[] {
  const count = entries.length - kept.length;
  if (count === 0) return [];
  const text = `${plural(count, 'finding')} of ${entries.length} ${count === 1 ? 'is' : 'are'} omitted, least severe first, to fit the upload limit`;
  return [{ level: 'warning', message: { text } }];
}

/** Renders deterministic SARIF 2.1.0 for code scanning. */
export function sarifText(diagnostics: readonly Diagnostic[], options: SarifOptions): string {
  const { version, verb, pathOf, limits = GITHUB_LIMITS } = options;
  const sorted = [...diagnostics].sort(compareDiagnostics);
  const rules = rulesOf(sorted);
  const ruleDocuments = rules.map(ruleDocument);
  const entries = entriesOf(sorted, rules, pathOf);
  const kept = fitting(entries, limits, FRAME_BYTES + bytesOf(ruleDocuments));
  const of = (located: boolean): readonly object[] =>
    kept.filter((entry) => entry.located === located).map(({ value }) => value);
  const notifications = [...of(false), ...omission(entries, kept)];
  const run = {
    tool: { driver: { name: 'minutehand', version, semanticVersion: version, rules: ruleDocuments } },
    automationDetails: { id: `minutehand/${verb}/` },
    columnKind: 'utf16CodeUnits',
    invocations: [{ executionSuccessful: true, toolExecutionNotifications: unlessEmpty(notifications) }],
    results: of(true),
  };
  const log = {
    $schema: 'https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json',
    version: '2.1.0',
    runs: [run],
  };
  return `${escapeJson(canonicalJson(log))}\n`;
}
