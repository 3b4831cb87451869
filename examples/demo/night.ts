/** The expected result for one schedule in a tick. */
export interface Expected {
  readonly code: 'fired' | 'held' | 'expired';
  readonly slot: string;
  /** Checked only if set. */
  readonly starts?: readonly string[];
  /** Checked only if set. */
  readonly held?: { readonly by: readonly string[]; readonly reason: string };
  /** Number of older slots skipped. */
  readonly superseded?: number;
  /** Number of runs replaced. */
  readonly replaced?: number;
}

/** A run that ends before the tick. */
export interface Ending {
  readonly kind: 'job' | 'defrag' | 'snapshot';
  readonly run: string;
  readonly at: string;
}

/** A manual Snapshot, created before the tick. */
export interface ByHand {
  readonly name: string;
  readonly policy: string;
  readonly at: string;
}

/** Snapshots that retention deletes. */
export interface Pruned {
  readonly policy: string;
  readonly runs: readonly string[];
}

/** States by name. */
export type Orders = Readonly<Record<string, string>>;

export interface Step {
  readonly at: string;
  /** Without a title, the tick is printed as one line. */
  readonly title?: string;
  readonly story?: readonly string[];
  readonly ends: readonly Ending[];
  readonly byHand?: ByHand;
  readonly prunes?: Pruned;
  /** Expected states of unfinished BackupJobs. */
  readonly orders?: Orders;
  /** Their states in a second tick. */
  readonly ordersThen?: Orders;
  /** By schedule name. All other schedules must be idle. */
  readonly expect: Readonly<Record<string, Expected>>;
}

function ended(schedule: string, slot: string, at: string): Ending {
  return { kind: 'job', run: `${schedule}-${Date.parse(slot) / 60_000}`, at };
}

function defragEnded(schedule: string, slot: string, at: string): Ending {
  return { kind: 'defrag', run: `${schedule}-${Date.parse(slot) / 1000}`, at };
}

function snapshotEnded(run: string, at: string): Ending {
  return { kind: 'snapshot', run, at };
}

/** A BackupJob's name contains its Plan and the minute of its slot. */
function backupJob(plan: string, slot: string): string {
  return `${plan}-${Date.parse(slot) / 60_000}`;
}

const SAT = '2026-10-24T';
const SUN = '2026-10-25T';

const BACKUP = backupJob('sessions', `${SAT}23:15:00Z`);

/** Berlin's clocks go back from 03:00 to 02:00 at 01:00 UTC. */
export const NIGHT: readonly Step[] = [
  {
    at: `${SAT}21:00:20Z`,
    title: 'A slot is due',
    story: ['It is 23:00 in Berlin. Only the hourly sync is due.'],
    ends: [],
    expect: { sync: { code: 'fired', slot: `${SAT}21:00:00Z` } },
  },
  {
    at: `${SAT}21:15:20Z`,
    ends: [],
    expect: {
      backups: {
        code: 'fired',
        slot: `${SAT}21:15:00Z`,
        starts: ['backups-orders-20261024211500', 'backups-photos-20261024211500'],
      },
    },
  },
  { at: `${SAT}21:30:20Z`, ends: [], expect: { preview: { code: 'fired', slot: `${SAT}21:30:00Z` } } },
  { at: `${SAT}21:45:20Z`, ends: [], expect: { kv: { code: 'fired', slot: `${SAT}21:45:00Z` } } },
  {
    at: `${SAT}22:00:20Z`,
    title: 'Forbid holds a slot',
    story: ['The 21:00 sync is still running, so the 22:00 slot waits.'],
    ends: [],
    expect: { sync: { code: 'held', slot: `${SAT}22:00:00Z` } },
  },
  {
    at: `${SAT}22:07:20Z`,
    title: 'The held slot starts',
    story: ['The 21:00 sync has finished. The held slot starts seven minutes late.'],
    ends: [ended('sync', `${SAT}21:00:00Z`, `${SAT}22:06:00Z`)],
    expect: { sync: { code: 'fired', slot: `${SAT}22:00:00Z` } },
  },
  {
    at: `${SAT}22:15:20Z`,
    ends: [
      snapshotEnded('backups-orders-20261024211500', `${SAT}21:19:00Z`),
      snapshotEnded('backups-photos-20261024211500', `${SAT}21:26:00Z`),
      ended('sync', `${SAT}22:00:00Z`, `${SAT}22:15:00Z`),
    ],
    byHand: { name: 'photos-by-hand', policy: 'photos', at: `${SAT}22:11:00Z` },
    expect: {
      backups: {
        code: 'held',
        slot: `${SAT}22:15:00Z`,
        held: { by: ['photos-by-hand'], reason: 'OtherRunActive' },
      },
    },
  },
  {
    at: `${SAT}22:21:20Z`,
    ends: [snapshotEnded('photos-by-hand', `${SAT}22:20:00Z`)],
    prunes: { policy: 'photos', runs: ['backups-photos-20261024211500'] },
    expect: {
      backups: {
        code: 'fired',
        slot: `${SAT}22:15:00Z`,
        starts: ['backups-orders-20261024221500', 'backups-photos-20261024221500'],
      },
    },
  },
  {
    at: `${SAT}22:30:20Z`,
    title: 'Replace cancels a run',
    story: ['The 21:30 preview hangs, so the 22:30 run replaces it.'],
    ends: [],
    expect: { preview: { code: 'fired', slot: `${SAT}22:30:00Z`, replaced: 1 } },
  },
  {
    at: `${SAT}22:45:20Z`,
    title: 'Forbid skips a defragmentation',
    story: ['The 21:45 run is unfinished. An EtcdDefragPolicy skips the slot instead of waiting.'],
    ends: [ended('preview', `${SAT}22:30:00Z`, `${SAT}22:33:00Z`)],
    expect: { kv: { code: 'held', slot: `${SAT}22:45:00Z` } },
  },
  {
    at: `${SAT}23:00:20Z`,
    ends: [
      defragEnded('kv', `${SAT}21:45:00Z`, `${SAT}22:58:00Z`),
      snapshotEnded('backups-orders-20261024221500', `${SAT}22:52:00Z`),
      snapshotEnded('backups-photos-20261024221500', `${SAT}22:59:00Z`),
    ],
    prunes: { policy: 'photos', runs: ['photos-by-hand'] },
    expect: { sync: { code: 'fired', slot: `${SAT}23:00:00Z` } },
  },
  {
    at: `${SAT}23:15:20Z`,
    title: 'A Plan fires',
    story: ['The Plan creates a BackupJob. The same tick starts a Job from its backup strategy.'],
    ends: [ended('sync', `${SAT}23:00:00Z`, `${SAT}23:09:00Z`)],
    orders: { [BACKUP]: 'started' },
    expect: { sessions: { code: 'fired', slot: `${SAT}23:15:00Z`, starts: [BACKUP] } },
  },
  {
    at: `${SAT}23:19:20Z`,
    title: 'The backup finishes',
    story: ['The tick records a Backup. The next tick records the success in the Plan.'],
    ends: [{ kind: 'job', run: `${BACKUP}-backup`, at: `${SAT}23:18:00Z` }],
    orders: { [BACKUP]: 'succeeded' },
    ordersThen: {},
    expect: {},
  },
  {
    at: `${SAT}23:30:20Z`,
    ends: [],
    expect: { preview: { code: 'fired', slot: `${SAT}23:30:00Z` } },
  },
  {
    at: `${SAT}23:45:20Z`,
    ends: [ended('preview', `${SAT}23:30:00Z`, `${SAT}23:34:00Z`)],
    expect: { kv: { code: 'fired', slot: `${SAT}23:45:00Z` } },
  },
  {
    at: `${SUN}00:00:20Z`,
    ends: [defragEnded('kv', `${SAT}23:45:00Z`, `${SAT}23:52:00Z`)],
    expect: { sync: { code: 'fired', slot: `${SUN}00:00:00Z` } },
  },
  {
    at: `${SUN}00:30:20Z`,
    title: '02:30 in Berlin',
    story: ['It is still summer time (+02:00). The invoices and the preview are due.'],
    ends: [ended('sync', `${SUN}00:00:00Z`, `${SUN}00:08:00Z`)],
    expect: {
      invoices: { code: 'fired', slot: `${SUN}00:30:00Z` },
      preview: { code: 'fired', slot: `${SUN}00:30:00Z` },
    },
  },
  {
    at: `${SUN}00:45:20Z`,
    ends: [
      ended('preview', `${SUN}00:30:00Z`, `${SUN}00:33:00Z`),
      ended('invoices', `${SUN}00:30:00Z`, `${SUN}00:41:00Z`),
    ],
    expect: { kv: { code: 'fired', slot: `${SUN}00:45:00Z` } },
  },
  {
    at: `${SUN}01:00:20Z`,
    ends: [defragEnded('kv', `${SUN}00:45:00Z`, `${SUN}00:53:00Z`)],
    expect: { sync: { code: 'fired', slot: `${SUN}01:00:00Z` } },
  },
  {
    at: `${SUN}01:30:20Z`,
    title: '02:30 in Berlin again',
    story: ['The clocks went back at 01:00 UTC. The CronJob fires a second time, as in Kubernetes.'],
    ends: [ended('sync', `${SUN}01:00:00Z`, `${SUN}01:07:00Z`)],
    expect: {
      invoices: { code: 'fired', slot: `${SUN}01:30:00Z` },
      preview: { code: 'fired', slot: `${SUN}01:30:00Z` },
    },
  },
  {
    at: `${SUN}06:10:20Z`,
    title: 'After an outage',
    story: [
      'No tick ran for four and a half hours. Each schedule starts only its latest slot.',
      'The 04:00 slot of the archive has missed its 30-minute deadline.',
    ],
    ends: [
      ended('preview', `${SUN}01:30:00Z`, `${SUN}01:34:00Z`),
      ended('invoices', `${SUN}01:30:00Z`, `${SUN}01:39:00Z`),
    ],
    expect: {
      sync: { code: 'fired', slot: `${SUN}06:00:00Z`, superseded: 4 },
      preview: { code: 'fired', slot: `${SUN}05:30:00Z`, superseded: 3 },
      kv: { code: 'fired', slot: `${SUN}05:45:00Z`, superseded: 4 },
      archive: { code: 'expired', slot: `${SUN}04:00:00Z` },
    },
  },
];
