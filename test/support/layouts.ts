/** The objects with which charts and operators run a database, each with the right way to reach it. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { parseAllDocuments } from 'yaml';

interface Reference {
  readonly apiGroup: string;
  readonly kind: string;
  readonly name: string;
}

/** The first document of a layout. It is model-labelled, from the documentation and source of each project. */
export interface Truth {
  readonly application: Reference;
  /** Other objects that a Plan may name for the same server. */
  readonly alsoApplications: readonly Reference[];
  readonly engine: 'postgres' | 'mariadb' | 'mysql' | 'redis' | 'valkey';
  readonly version: string;
  /** No object states the version. */
  readonly hidesVersion?: boolean;
  /** The names that always lead to the primary. */
  readonly hosts: readonly string[];
  /** If any pod can become the primary, the ordinal of the one that the tests promote. */
  readonly primaryPod?: number;
  readonly port: number;
  /** The best login first. */
  readonly logins: readonly { user: string; password: string }[];
  /** The first login owns its database, or has only been granted its use. Default: it is an administrator. */
  readonly privileges?: 'owner' | 'granted';
}

const DIRECTORY = process.env['MINUTEHAND_TEST_LAYOUTS'] ?? join(import.meta.dirname, '../fixtures/layouts');

function readLayout(file: string) {
  const documents = parseAllDocuments(readFileSync(join(DIRECTORY, file), 'utf8'));
  const [truth, ...objects] = documents.map((one) => one.toJS());
  const all = (kind: string) => objects.filter((one) => one.kind === kind);
  return {
    name: basename(file, '.yaml'),
    truth: truth as Truth,
    objects,
    services: all('Service'),
    find: ({ kind, name }: Omit<Reference, 'apiGroup'>) =>
      all(kind).find((one) => one.metadata.name === name),
    /** The Secrets and ConfigMaps, as `runContainers` takes them. */
    data: Object.fromEntries([
      ...all('Secret').map(({ metadata, stringData = {} }) => [metadata.name, stringData]),
      ...all('ConfigMap').map(({ metadata, data = {} }) => [`configmap/${metadata.name}`, data]),
    ]),
  };
}

export type Layout = ReturnType<typeof readLayout>;
export const LAYOUTS: readonly Layout[] = readdirSync(DIRECTORY).sort().map(readLayout);
