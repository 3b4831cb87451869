import { spawnSync } from 'node:child_process';

const PROGRAMS = ['git', 'bash', 'jq'];
const missing = PROGRAMS.filter((name) => spawnSync(name, ['--version']).error !== undefined);

/** True if a program that the examples need is not installed. */
export const IS_MISSING = missing.length > 0;

/** A title suffix that explains why a test is skipped. */
export const SKIPPED = IS_MISSING ? ` (skipped: no ${missing.join(' and no ')} found)` : '';
