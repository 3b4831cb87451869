import { BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { latestIn, type When } from '#test/system/properties/support/slot-model.ts';
import { timeText } from '#test/system/properties/support/snapshot/objects.ts';
import type { ModelledSchedule, ScheduleModel } from './book.ts';

export interface PlanTimetable {
  readonly namespace: string;
  readonly name: string;
  readonly when: When;
  readonly isValid: boolean;
}

/** The number of finished BackupJobs that the simulated user keeps per Plan. Ticks do not delete them here. */
const KEPT_BACKUP_JOBS = 2;

function isEnded(run: KubeObject): boolean {
  return JSON.stringify(run.status ?? {}).includes('"completedAt"');
}

/** Models a Plan: every slot gets a BackupJob, even if it is late or another one is running. */
export function planModel({ namespace, name, when, isValid }: PlanTimetable, created: number): ScheduleModel {
  let anchor: number | undefined;
  const runs = new Map<string, KubeObject>();
  const who: ModelledSchedule = {
    type: PLAN,
    namespace,
    name,
    anchors: () => ({ lastScheduleTime: anchor === undefined ? undefined : timeText(anchor) }),
  };
  return {
    members: [who],
    runType: BACKUP_JOB,
    runs,
    settle: (now) => {
      const slot = isValid ? latestIn(when, anchor ?? created, now) : undefined;
      if (slot === undefined) return { creates: [], victims: [] };
      anchor = slot;
      const run: KubeObject = {
        apiVersion: apiVersionOf(BACKUP_JOB),
        kind: BACKUP_JOB.kind,
        metadata: {
          name: `${name}-${slot / 60}`,
          namespace,
          annotations: { 'minutehand.dev/slot': timeText(slot) },
        },
        spec: {},
      };
      runs.set(run.metadata.name, run);
      return { creates: [run], victims: [] };
    },
    outdated: () => [],
    begun: undefined,
    ended: (_run, at, succeeded) => ({
      phase: succeeded ? 'Succeeded' : 'Failed',
      completedAt: timeText(at),
    }),
    isEnded,
    edit: undefined,
  };
}

/** The BackupJobs that the simulated user deletes. */
export function unwantedBackupJobs({ runs, runType }: ScheduleModel): readonly string[] {
  if (runType !== BACKUP_JOB) return [];
  const ended = [...runs.values()].filter(isEnded).map(({ metadata }) => metadata.name);
  return ended.sort().slice(0, Math.max(0, ended.length - KEPT_BACKUP_JOBS));
}
