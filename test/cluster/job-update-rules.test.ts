import { beforeAll, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { equalsIgnoringDefaults } from '#kubernetes/api/api-defaults.ts';
import { checkJobUpdate } from '#kubernetes/api/job-update.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { simulateApply } from '#review/diff/compare/state/live-state.ts';
import { validateJob } from '#schedules/managed-job/check.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { issueLines } from '#test/kubernetes/api/issue-lines.ts';
import { jobWith, UPDATE_ROWS } from '#test/kubernetes/api/job-update-rows.ts';
import type { ApiServer } from './support/api-server.ts';
import { comparable, validationErrors } from './support/refusal-words.ts';
import { type Answer, request } from './support/request.ts';
import { needsJobFields, needsKubernetes } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

/** These rows depend on image volumes or on mutable resources of suspended Jobs, which Kubernetes 1.34 lacks. */
const NEEDS_1_36 = [
  'setting the defaults of a volume of type image',
  'setting the default pull policy of an untagged image volume',
  'changing the pull policy of an image volume',
  'changing resources while suspended',
  'adding a node selector to a started Job with the Suspended condition',
  'changing the image while suspended',
  'adding a container while suspended',
  'adding pod anti-affinity while suspended',
  'removing pod anti-affinity and node affinity while suspended',
  'changing the image while resuming',
];

describeOnServer('offline validation of a Job update agrees with the API server', () => {
  let server: ApiServer;

  beforeAll(async () => {
    server = await sharedServer();
  });

  function apply(body: KubeObject, query = {}, subresource?: 'status'): Promise<Answer> {
    const { name } = body.metadata;
    const target = { namespace: 'default', name, ...(subresource === undefined ? {} : { subresource }) };
    const path = resourcePath(JOB, target, { fieldManager: 'author', ...query });
    return request(server, 'PATCH', path, { body, contentType: 'application/apply-patch+yaml' });
  }

  /** Creates the Job, writes its status as a controller would, and returns the stored object. */
  async function stored(job: KubeObject, status: KubeObject['status']): Promise<KubeObject> {
    const created = await apply(job);
    expect(created.status).toBe(201);
    if (status === undefined) return created.body as unknown as KubeObject;
    const { spec: _spec, ...rest } = job;
    const written = await apply({ ...rest, status }, { fieldManager: 'controller' }, 'status');
    expect(written).toMatchObject({ status: 200, body: { status } });
    return written.body as unknown as KubeObject;
  }

  test.for(UPDATE_ROWS.map((row, index) => [row.what, index, row] as const))(
    'for %s',
    async ([what, index, { old, fresh, says, status }], context) => {
      if (NEEDS_1_36.includes(what)) needsKubernetes(context, 36);
      if (what.includes('pod-level resources')) needsKubernetes(context, 34);
      needsJobFields(context, [old, fresh]);
      const name = `update-${index}`;
      const after = jobWith(fresh, name);
      const before = await stored(jobWith(old, name), status);
      const answer = await apply(after, { dryRun: 'All' });
      const rules = validateJob(after).map(({ what }) => what);
      expect(comparable(validationErrors(answer))).toEqual(comparable([...says, ...rules]));
      expect(answer.status).toBe(says.length === 0 ? 200 : 422);
      // Like `diff --base cluster`: apply the manifest to the stored object, which includes the server's defaults.
      const judged = (manifest: KubeObject): readonly string[] =>
        issueLines(checkJobUpdate(before, simulateApply(before, manifest, equalsIgnoringDefaults)));
      expect(judged(after)).toEqual(says);
      expect(judged(jobWith(old, name))).toEqual([]);
    },
  );
});
