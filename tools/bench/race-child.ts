import { readFileSync } from 'node:fs';
import { type Race, race } from './race.ts';

/* Runs a race in another mount namespace: `node race-child.ts FILE` prints its times as JSON. */

const [file = ''] = process.argv.slice(2);
const times = await race(JSON.parse(readFileSync(file, 'utf8')) as Race);
console.log(JSON.stringify(times));
