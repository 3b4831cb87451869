import { join } from 'node:path';
import { describe } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { RELEASED, readAll } from '#test/compatibility/interfaces.ts';
import { findProgram } from '#test/support/find-program.ts';
import { shippedStrategy } from '#test/support/installation.ts';
import { onCluster, testWidths } from './widths.ts';

const PLAN = 'orders-postgresql-primary-nightly';

/** Stored Backups with their files. */
const SITE = join(RELEASED, '0.2.0-56adae44');
const stored = (...files) =>
  files.flatMap((file) =>
    parseAllDocuments(readAll(SITE, file).replaceAll('orders-29971680', `${PLAN}-29971680`)).map((one) =>
      one.toJS(),
    ),
  );
const PLANS = [
  ...stored('strategies/statefulsets.yaml'),
  ...['postgres-s3', 'redis-s3'].map(shippedStrategy),
];
const BUCKET = `-n shop --source ${SITE}/bucket --dry-run=client --now 2026-12-27T00:00:00Z`;

describe.skipIf(!findProgram('rclone')).each([
  ['import backups', onCluster(PLANS, BUCKET), ['orders-29971680', 'RESULT']],
  [
    `delete backup/${PLAN}-29971680`,
    onCluster([...PLANS, ...stored('backups.yaml')], BUCKET),
    [`${PLAN}-29971680`, 'FILES'],
  ],
])('%s (needs rclone)', testWidths);
