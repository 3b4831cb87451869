import { beforeEach } from 'vitest';
import { isInSample, LEFT_OUT } from './sample.ts';
import { IS_SAMPLE } from './test-length.ts';

const SEED = Number(process.env['MINUTEHAND_SEED'] ?? 0);

if (IS_SAMPLE) beforeEach(({ task, skip }) => skip(!isInSample(task, SEED), LEFT_OUT));
