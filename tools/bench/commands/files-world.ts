/** Writes the manifests of the section `commands`, one file for each object. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { stringify } from 'yaml';
import { PLAN } from '#backups/api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { asObject } from '#core/object/value-at.ts';
import { cronJobManifest, type Size, withLinks } from './objects.ts';

/** The uncommitted edits change the schedule of one in this many CronJobs. */
const EDITED = 10;

function planManifest(namespace: string, index: number): KubeObject {
  const name = `db-${index}`;
  const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name };
  const spec = { applicationRef, backupClassName: 'postgres', schedule: { cron: '0 3 * * *' } };
  return { apiVersion: apiVersionOf(PLAN), kind: PLAN.kind, metadata: { name, namespace }, spec };
}

function edited(cronJob: KubeObject): KubeObject {
  return { ...cronJob, spec: { ...asObject(cronJob.spec), schedule: '45 4 * * *' } };
}

/** Creates a Git repository with the manifests in `deploy`, and uncommitted edits of some schedules. */
export function writeRepository(directory: string, size: Size): void {
  function write(object: KubeObject): void {
    const { name, namespace = '' } = object.metadata;
    mkdirSync(join(directory, 'deploy', namespace), { recursive: true });
    const text = stringify(object, { aliasDuplicateObjects: false });
    writeFileSync(join(directory, 'deploy', namespace, `${name}.yaml`), text);
  }
  const inEach = (count: number, build: typeof planManifest): readonly KubeObject[] =>
    Array.from({ length: size.namespaces * count }, (_, at) =>
      build(`team-${Math.floor(at / count)}`, at % count),
    );
  const cronJobs = inEach(size.cronJobs, cronJobManifest).map(withLinks);
  for (const object of [...cronJobs, ...inEach(size.plans, planManifest)]) write(object);
  const author = ['-c', 'user.name=bench', '-c', 'user.email=bench@example.com'];
  for (const args of [['init'], ['add', '.'], [...author, 'commit', '--no-gpg-sign', '-m', 'Add schedules']])
    execaSync('git', args, { cwd: directory });
  for (const cronJob of cronJobs.filter((_, index) => index % EDITED === 2)) write(edited(cronJob));
}
