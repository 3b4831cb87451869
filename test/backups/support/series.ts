import { backupsOfPlan } from '#backups/api/plan-backups.ts';
import { PARAMETER_PREFIX } from '#backups/api/resources.ts';
import { lossReports } from '#backups/data-loss/data-loss-findings.ts';
import { nextFloors } from '#backups/driver/backup/next-floors.ts';
import { expiredBackups, judgeBackups } from '#backups/retention/verdict.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { SETTINGS } from '#test/system/properties/support/tick.ts';

const DAY = 86_400;
const apiVersion = 'backups.cozystack.io/v1alpha1';

export const AT = '2027-03-01T04:00:00Z';
const tested = (fields) => ({
  verification: JSON.stringify({ requestedAt: AT, completedAt: AT, ...fields }),
});
export const PASSED = tested({ result: 'Passed' });
export const FAILED = tested({ result: 'Failed', message: 'no rows' });
export const LOST = { 'artifact-state': JSON.stringify({ state: 'Missing', at: AT }) };
export const TERMINATING = { deletionTimestamp: AT };
/** Each patch changes one part of an application reference. */
export const OTHER_APPLICATIONS = [{ apiGroup: 'example.org' }, { kind: 'Deployment' }, { name: 'other' }];
export const OTHER_DRIVER = { strategyRef: { apiGroup: 'velero.io', kind: 'Velero', name: 'v' } };

function prefixed(annotations) {
  return Object.fromEntries(
    Object.entries(annotations).map(([key, value]) => [`minutehand.dev/${key}`, value]),
  );
}

/** The objects of one nightly Plan, whose first slot is 2027-03-01T03:00:00Z. */
export class Series {
  now = instant(Date.parse('2027-02-28T12:00:00Z') / 1000);
  backups = [];
  restores = [];

  constructor(annotations = {}, { name = 'db', namespace = 'shop', application = name } = {}) {
    const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: application };
    this.plan = {
      apiVersion,
      kind: 'Plan',
      metadata: { name, namespace, annotations: prefixed(annotations) },
      spec: { applicationRef, backupClassName: 'postgres', schedule: { cron: '0 3 * * *' } },
    };
  }

  get time() {
    return formatInstant(this.now);
  }

  get objects() {
    return [this.plan, ...this.backups, ...this.restores];
  }

  /** Other keys are annotations, without their prefix. */
  add(
    name,
    {
      size = 400_000,
      contents = { databases: ['orders'] },
      strategy = 'postgres-s3',
      file = name,
      parameters = {},
      ...annotations
    },
  ) {
    const { metadata, spec } = this.plan;
    this.backups.push({
      apiVersion,
      kind: 'Backup',
      metadata: {
        name,
        namespace: metadata.namespace,
        annotations: prefixed({ ...(contents && { contents: JSON.stringify(contents) }), ...annotations }),
      },
      spec: {
        applicationRef: spec.applicationRef,
        planRef: { name: metadata.name },
        strategyRef: {
          apiGroup: 'jobdriver.backups.cozystack.io',
          kind: 'JobBackupStrategy',
          name: strategy,
        },
        takenAt: this.time,
        ...(Object.keys(parameters).length > 0 && {
          driverMetadata: Object.fromEntries(
            Object.entries(parameters).map(([key, text]) => [PARAMETER_PREFIX + key, text]),
          ),
        }),
      },
      status: {
        phase: 'Ready',
        artifact: { uri: `s3://vault/${file}.dump`, ...(size && { sizeBytes: size }) },
      },
    });
    if (contents?.tallies || contents?.liveBytes !== undefined) this.#storeFloors(this.backups.at(-1));
    return this;
  }

  /** A Backup has the same name, Plan and application as its BackupJob. */
  #storeFloors(backup) {
    const floors = nextFloors(backup, this.input.referents, this.now);
    if (floors) backup.metadata.annotations['minutehand.dev/floors'] = JSON.stringify(floors);
  }

  /** @param second the Backup of another cluster for the same slot */
  nights(count, fields = {}, second = undefined) {
    for (let night = 0; night < count; night++) {
      this.now = (Math.floor(this.now / DAY) + 1) * DAY + 3 * 3600;
      const name = `${this.plan.metadata.name}-${this.now / 60}`;
      this.add(name, fields);
      this.now += 7;
      if (second) this.add(`${name}.0123abcd`, second);
    }
    return this;
  }

  manual(fields = {}, name = undefined) {
    this.now += 3600;
    return this.add(name ?? `${this.plan.metadata.name}-${this.now}-manual`, fields);
  }

  undo(fields = {}) {
    return this.manual(fields, `${this.plan.metadata.name}-${this.now}-undo`);
  }

  wait(days) {
    this.now += days * DAY;
    return this;
  }

  setTime(text) {
    this.now = Date.parse(text) / 1000;
    return this;
  }

  restore(index, phase = 'Succeeded', spec = {}) {
    this.now += 600;
    this.restores.push({
      apiVersion,
      kind: 'RestoreJob',
      metadata: { name: `restore-${this.now}`, namespace: this.plan.metadata.namespace },
      spec: { backupRef: { name: this.backups.at(index).metadata.name }, ...spec },
      status: { phase, startedAt: this.time },
    });
    return this;
  }

  /** The cluster is lost, and a new one imports all Backups. */
  rebuild() {
    this.restores = [];
    for (const { metadata } of this.backups)
      Object.assign(metadata.annotations, prefixed({ imported: this.time, recovered: this.time }));
    return this;
  }

  /** The old cluster has taken the newest Backup, and a further import finds it. */
  importNewest() {
    this.now += 60;
    const { annotations } = this.backups.at(-1).metadata;
    Object.assign(annotations, prefixed({ imported: this.time, recovered: this.time }));
    return this;
  }

  own(writer = undefined) {
    for (const { annotations } of this.backups.map(({ metadata }) => metadata))
      if (!writer || annotations['minutehand.dev/writer'] === writer)
        delete annotations['minutehand.dev/imported'];
    return this;
  }

  accept(time = this.time) {
    return this.annotate({ 'accept-size': time });
  }

  annotate(values) {
    const { metadata } = this.plan;
    const annotations = { ...metadata.annotations, ...prefixed(values) };
    this.plan = { ...this.plan, metadata: { ...metadata, annotations } };
    return this;
  }

  /** Merges fields into the `metadata`, `spec` or `status` of one of the objects. */
  patch(object, part, fields) {
    object[part] = { ...object[part], ...fields };
    return this;
  }

  patchNewest(part, fields) {
    return this.patch(this.backups.at(-1), part, fields);
  }

  /** Points the Plan at another application. */
  retarget(fields) {
    return this.patch(this.plan, 'spec', { applicationRef: { ...this.plan.spec.applicationRef, ...fields } });
  }

  get input() {
    const referents = referentsOf(observedOf(this.objects.map((object) => ({ object }))));
    return { referents, settings: SETTINGS, now: this.now };
  }

  /** Applies retention until it deletes no more. */
  expire() {
    const expired = expiredBackups(this.plan, this.input);
    this.backups = this.backups.filter((one) => !expired.includes(one));
    return expired.length > 0 ? this.expire() : this;
  }

  judge() {
    const { input, plan, now } = this;
    return judgeBackups(backupsOfPlan(plan, input.referents, now), plan, input);
  }

  findings() {
    return lossReports(this.judge()).map(({ finding }) => finding);
  }

  /** The day of the month, with `m` for a manual Backup and `x` for a second cluster's. */
  label(name) {
    const { takenAt } = this.backups.find(({ metadata }) => metadata.name === name).spec;
    return `${Number(takenAt.slice(8, 10))}${takenAt.includes('T03') ? '' : 'm'}${name.includes('.') ? 'x' : ''}`;
  }

  get days() {
    return this.backups.map(({ metadata }) => this.label(metadata.name)).join(' ');
  }
}
