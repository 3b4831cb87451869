import { describeRecordings } from './recordings.ts';

// compatibility.test.ts has the newest recording of each example.
describeRecordings((releases) => releases.slice(0, -1));
