import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { EXAMPLE } from './repository.ts';

export interface Step {
  readonly name?: string;
  readonly id?: string;
  readonly uses?: string;
  readonly with?: Readonly<Record<string, unknown>>;
  readonly if?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly run?: string;
}

export interface Job {
  readonly if?: string;
  readonly permissions?: Readonly<Record<string, string>>;
  readonly defaults?: { readonly run?: { readonly shell?: string } };
  readonly steps: readonly Step[];
}

export interface Workflow {
  readonly name: string;
  readonly on: Readonly<Record<string, unknown>>;
  readonly permissions?: object;
  readonly jobs: Readonly<Record<string, Job>>;
}

export function readExample(name: string): string {
  return readFileSync(join(EXAMPLE, name), 'utf8');
}

/** Treats warnings, such as duplicate keys, as errors. */
export function parseYaml(text: string): unknown {
  const document = parseDocument(text, { strict: true });
  const [problem] = [...document.errors, ...document.warnings];
  if (problem !== undefined) throw problem;
  return document.toJS();
}

export function parseWorkflow(text: string): Workflow {
  return parseYaml(text) as Workflow;
}

export const ACTION_NAME = 'OWNER/minutehand@main';
export const ACTION = parseYaml(readFileSync('action.yml', 'utf8')) as {
  readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  readonly runs: { readonly steps: readonly Step[] };
};

export function onlyJob({ jobs }: Workflow): Job {
  const [job, ...more] = Object.values(jobs);
  if (job === undefined || more.length > 0) throw new Error('a workflow of the examples has one job');
  return job;
}
