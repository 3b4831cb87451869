import { expect, test } from 'vitest';
import { causeText } from '#kubernetes/pods/cause.ts';
import { jobCause } from '#kubernetes/pods/pod-cause.ts';

const pod = (status: object, name = 'dump-1-abcde') => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'shop' },
  status,
});
const main = (state: object, more = {}) => ({ name: 'main', state, ...more });
const warning = (kind: string, name: string, reason: string, note: string) => ({
  apiVersion: 'events.k8s.io/v1',
  kind: 'Event',
  metadata: { name: reason },
  type: 'Warning',
  regarding: { kind, name },
  reason,
  note,
});
const RUNNING = pod({ phase: 'Running', containerStatuses: [main({ running: {} })] }, 'dump-1-fghij');
const CREATING = pod({ containerStatuses: [main({ waiting: { reason: 'ContainerCreating' } })] });
const KILLED = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
const QUOTA = warning('Job', 'dump-1', 'FailedCreate', 'exceeded quota');

test.each([
  [
    'a missing Secret in an init container',
    [
      pod({
        initContainerStatuses: [
          main({ waiting: { reason: 'CreateContainerConfigError', message: 'secret "db" not found' } }),
        ],
      }),
    ],
    [],
    {
      state: 'blocked',
      text: 'container main cannot start: CreateContainerConfigError: secret "db" not found',
    },
  ],
  [
    'an out-of-memory kill',
    [pod({ phase: 'Failed', containerStatuses: [main(KILLED)] })],
    [],
    {
      state: 'failed',
      text: 'container main exited with 137 (OOMKilled)',
      logs: 'kubectl logs -n shop dump-1-abcde -c main',
    },
  ],
  [
    'a crash loop',
    [
      pod({
        phase: 'Running',
        containerStatuses: [main({ waiting: { reason: 'CrashLoopBackOff' } }, { lastState: KILLED })],
      }),
    ],
    [],
    {
      state: 'failed',
      text: 'container main exited with 137 (OOMKilled) and is in CrashLoopBackOff',
      logs: 'kubectl logs -n shop dump-1-abcde -c main --previous',
    },
  ],
  [
    'a password in a message, and a name that is unsafe in a shell',
    [
      pod(
        { containerStatuses: [main({ terminated: { exitCode: 1, message: 'PGPASSWORD=hunter2\n' } })] },
        '$(x)',
      ),
    ],
    [],
    {
      state: 'failed',
      text: expect.stringMatching(/^container main exited with 1: PGPASSWORD=\(masked[^\n]*$/),
    },
  ],
  [
    'an eviction',
    [pod({ phase: 'Failed', reason: 'Evicted', message: 'low on disk', containerStatuses: [main(KILLED)] })],
    [],
    { state: 'failed', text: 'the pod was stopped: Evicted: low on disk' },
  ],
  [
    'an eviction without a message',
    [pod({ phase: 'Failed', reason: 'Evicted', containerStatuses: [main(KILLED)] })],
    [],
    { state: 'failed', text: 'the pod was stopped: Evicted' },
  ],
  [
    'a drain',
    [
      pod({
        phase: 'Failed',
        conditions: [{ type: 'DisruptionTarget', status: 'True', reason: 'EvictionByEvictionAPI' }],
        containerStatuses: [main(KILLED)],
      }),
    ],
    [],
    { state: 'failed', text: 'the pod was stopped: EvictionByEvictionAPI' },
  ],
  [
    'an unschedulable pod',
    [pod({ conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }] })],
    [],
    { state: 'waiting', text: 'the pod cannot be scheduled: Unschedulable' },
  ],
  [
    'a volume that does not mount',
    [CREATING],
    [warning('Pod', 'dump-1-abcde', 'FailedMount', 'no such ConfigMap')],
    { state: 'waiting', text: 'the pod cannot start: FailedMount: no such ConfigMap' },
  ],
  ['a full quota', [], [QUOTA], { state: 'blocked', text: 'FailedCreate: exceeded quota' }],
  [
    'a pod that its deadline deleted',
    [],
    [
      warning('Pod', 'dump-1-abcde', 'Failed', 'Error: ErrImagePull'),
      warning('Pod', 'dump-1-abcde', 'Failed', 'Failed to pull image'),
    ],
    { state: 'failed', text: 'a deleted pod reported Failed: Failed to pull image' },
  ],
  [
    'a restarted container',
    [pod({ phase: 'Running', containerStatuses: [main({ running: {} }, { lastState: KILLED })] })],
    [],
    expect.objectContaining({ text: 'container main exited with 137 (OOMKilled) and was restarted' }),
  ],
  [
    'a failed container next to a sidecar',
    [pod({ phase: 'Running', containerStatuses: [main(KILLED), { name: 'proxy', state: { running: {} } }] })],
    [],
    expect.objectContaining({
      state: 'hung',
      text: expect.stringMatching(/proxy is still running.*OOMKilled/),
    }),
  ],
  ['no problem after the quota has freed up', [RUNNING], [QUOTA], undefined],
  [
    'no problem while a retry is running',
    [pod({ phase: 'Failed', containerStatuses: [main(KILLED)] }), RUNNING],
    [],
    undefined,
  ],
  ['no problem during a slow image pull', [CREATING], [], undefined],
  [
    'no problem from the events of another Job',
    [],
    [warning('Job', 'dump-10', 'FailedCreate', 'exceeded quota')],
    undefined,
  ],
])('jobCause diagnoses %s', (_name, pods, events, cause) => {
  const found = jobCause('dump-1', pods, events);
  expect(found && { ...found, cause: undefined, text: causeText(found.cause), failedLog: undefined }).toEqual(
    cause,
  );
});

test.each([
  [{ 'jobdriver.backups.cozystack.io/mode': 'backup' }, true],
  [{}, false],
])('with the labels %o, a second mount that OpenEBS refuses gets advice: %s', (labels, hasAdvice) => {
  const note = 'rpc error: code = Internal desc = verifyMount: device already mounted at [/var/lib/kubelet]';
  const own = { ...CREATING, metadata: { ...CREATING.metadata, labels } };
  const { cause } = jobCause('dump-1', [own], [warning('Pod', 'dump-1-abcde', 'FailedMount', note)]);
  expect(causeText(cause).includes('spec.shared: "yes"')).toBe(hasAdvice);
});
