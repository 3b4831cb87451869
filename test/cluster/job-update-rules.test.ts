import { beforeAll, expect, test } from 'vitest';
import { applyOnto } from '#analysis/diff/live-state.ts';
import { checkJobUpdate } from '#api/job-update.ts';
import { meansTheSame } from '#api/meaning.ts';
import { JOB } from '#api/resources.ts';
import type { KubeObject } from '#core/object/object.ts';
import { validateJob } from '#drivers/managed-job/check.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { issueLines } from '#test/api/issue-lines.ts';
import { jobWith, UPDATE_ROWS } from '#test/api/job-update-rows.ts';
import type { ApiServer } from './support/api-server.ts';
import { comparable, refusalWords } from './support/refusal-words.ts';
import { type Answer, request } from './support/request.ts';
import { needsJobFields, needsKubernetes } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

/** These rows depend on image volumes or on mutable resources of suspended Jobs, which Kubernetes 1.34 lacks. */
const NEEDS_1_36 = [
  'a volume image that is spelled out',
  'the pull policy of a volume that is latest',
  'another pull policy of a volume',
  'resources of a suspended Job',
  'a suspended Job that had begun and is marked',
  'an image of a suspended Job',
  'a container more of a suspended Job',
  'pods apart of a suspended Job',
  'pods apart that go, with their place',
  'an image of a Job that is let go',
];

describeOnServer('what the API says of a change of a Job, diff says offline', () => {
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

  /** The Job as the server has it, with what a controller wrote. */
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
    '%s',
    async ([what, index, { old, fresh, says, status }], context) => {
      if (NEEDS_1_36.includes(what)) needsKubernetes(context, 36);
      if (what.startsWith('resources of the pod that')) needsKubernetes(context, 34);
      needsJobFields(context, [old, fresh]);
      const name = `update-${index}`;
      const after = jobWith(fresh, name);
      const before = await stored(jobWith(old, name), status);
      const answer = await apply(after, { dryRun: 'All' });
      const rules = validateJob(after).map(({ what }) => what);
      expect(comparable(refusalWords(answer))).toEqual(comparable([...says, ...rules]));
      expect(answer.status).toBe(says.length === 0 ? 200 : 422);
      // As where the cluster is the base: what it holds, with all that it adds, and the manifest applied to that.
      const judged = (manifest: KubeObject): readonly string[] =>
        issueLines(checkJobUpdate(before, applyOnto(before, manifest, meansTheSame)));
      expect(judged(after)).toEqual(says);
      expect(judged(jobWith(old, name))).toEqual([]);
    },
  );
});
