import { RELEASES } from './interfaces.ts';
import { describeRecordings } from './recordings.ts';

// compatibility.test.ts has those of the latest release.
describeRecordings(RELEASES.slice(0, -1));
