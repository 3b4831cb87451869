import { readFileSync } from 'node:fs';

/** One row of slot-cases.json. `null` means that there is no slot. */
export interface SlotCase {
  readonly expr: string;
  readonly zone: string;
  readonly after: string;
  readonly next: string | null;
  readonly prev?: string | null;
  readonly note: string;
  readonly robfig?: { readonly next: string | null; readonly prev: string | null };
}

/** One row of grammar-cases.json. `kubernetes` is `reject` or a description of the parsed fields. */
export interface GrammarCase {
  readonly group: string;
  readonly expr: string;
  readonly kubernetes: string;
}

function read(name: string): string {
  return readFileSync(new URL(`../../../fixtures/${name}`, import.meta.url), 'utf8');
}

export function slotCases(): readonly SlotCase[] {
  return JSON.parse(read('slot-cases.json')) as readonly SlotCase[];
}

export function grammarCases(): readonly GrammarCase[] {
  return JSON.parse(read('grammar-cases.json')) as readonly GrammarCase[];
}
