import { expect } from 'vitest';
import { sarifErrors } from '#test/support/sarif-schema.ts';

export interface SarifFindings {
  readonly ids: readonly string[];
  /** Paths of files, one for each finding. */
  readonly uris: readonly string[];
}

interface Result {
  readonly ruleId: string;
  readonly locations: readonly {
    readonly physicalLocation: { readonly artifactLocation: { readonly uri: string } };
  }[];
}

/** Validates a SARIF log against the schema, and returns its findings. */
export function readSarif(text: string): SarifFindings {
  const log = JSON.parse(text);
  expect(sarifErrors(log)).toEqual([]);
  const results: readonly Result[] = log.runs[0].results;
  return {
    ids: results.map(({ ruleId }) => ruleId),
    uris: results.flatMap(({ locations }) =>
      locations.map(({ physicalLocation }) => decodeURIComponent(physicalLocation.artifactLocation.uri)),
    ),
  };
}
