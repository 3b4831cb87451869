import { afterEach, beforeAll, describe } from 'vitest';
import { defineBackups } from './scenarios/backups.ts';
import { defineCancelledRestore } from './scenarios/cancelled-restore.ts';
import { defineExport } from './scenarios/export.ts';
import { createBrokenSchedules, defineFailures } from './scenarios/failures.ts';
import { defineFiles } from './scenarios/files.ts';
import { defineFirstSteps } from './scenarios/first-steps.ts';
import { defineHandover } from './scenarios/handover.ts';
import { defineManagedJobs } from './scenarios/managed-jobs.ts';
import { defineMissingTickImage } from './scenarios/missing-tick-image.ts';
import { defineTickPods } from './scenarios/tick-pods.ts';
import { describeCluster } from './support/cluster.ts';
import { MARIADB, POSTGRESQL, REDIS, SQLITE } from './support/databases.ts';
import { install } from './support/installation.ts';

/* The scenarios run in turn, because an emulated node can start few pods at a time. */

afterEach(async ({ task }) => {
  if (task.result?.state === 'fail') console.log(await describeCluster());
});

describe('the first steps on an empty cluster', defineFirstSteps);
describe('an export on an empty cluster', defineExport);

describe('a release with an own image', () => {
  beforeAll(install);
  describe('tick pods', defineTickPods);
  describe('a handed-over CronJob', defineHandover);
  describe('while other schedules are broken', () => {
    // A pod that cannot start counts as stuck after five minutes, and a default Job retries for eleven.
    // The other scenarios use that time.
    beforeAll(createBrokenSchedules);
    describe('managed Jobs', defineManagedJobs);
    describe('PostgreSQL', () => defineBackups(POSTGRESQL));
    describe('a cancelled PostgreSQL restore', defineCancelledRestore);
    describe('Redis to a volume', () => defineBackups(REDIS));
    describe('MariaDB', () => defineBackups(MARIADB));
    describe('SQLite', () => defineBackups(SQLITE));
    describe('files', defineFiles);
    describe('notifications', defineFailures);
  });
  // This comes last, because it leaves failed ticks behind.
  describe('a tick image that cannot be pulled', defineMissingTickImage);
});
