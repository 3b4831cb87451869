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

/** The values of workflow expressions, such as `github.event.pull_request.number`. */
export type ExpressionValues = Readonly<Record<string, string>>;

function factOf(path: string, facts: ExpressionValues): string {
  const value = facts[path] ?? (path.startsWith('steps.') ? '' : undefined);
  // GitHub would silently expand a typo to an empty string.
  if (value === undefined) throw new Error(`nothing is known of ${path}`);
  return value;
}

export function fillIn(text: string, facts: ExpressionValues): string {
  return text.replace(/\$\{\{ ([\w.-]+) \}\}/g, (_all, path: string) => factOf(path, facts));
}

export interface StepState {
  readonly facts: ExpressionValues;
  readonly hasFailed: boolean;
  readonly isFile: (path: string) => boolean;
}

function holds(term: string, { facts, isFile }: Omit<StepState, 'hasFailed'>): boolean {
  if (term === '!cancelled()') return true;
  if (term.includes(' || ')) return term.split(' || ').some((part) => holds(part, { facts, isFile }));
  const [, file] = /^hashFiles\('([^'*]+)'\) != ''$/.exec(term) ?? [];
  if (file !== undefined) return isFile(file);
  const [, left, text, right] = /^([\w.]+) == (?:'([^']*)'|([\w.]+))$/.exec(term) ?? [];
  if (left !== undefined) return factOf(left, facts) === (right === undefined ? text : factOf(right, facts));
  const [, list = '', item] = /^contains\(fromJSON\('([^']+)'\), ([\w.]+)\)$/.exec(term) ?? [];
  if (item !== undefined) return JSON.parse(list).includes(factOf(item, facts));
  throw new Error(`the condition ${term} is none that these tests can read`);
}

/** Evaluates the conditions that the examples use, and throws for any other. The default is `success()`. */
export function shouldRunStep(condition: string | undefined, state: StepState): boolean {
  if (condition === undefined) return !state.hasFailed;
  const bare = condition.replace(/^\$\{\{ (.*) \}\}$/, '$1');
  const terms = bare.split(' && ');
  return (!state.hasFailed || terms.includes('!cancelled()')) && terms.every((term) => holds(term, state));
}
