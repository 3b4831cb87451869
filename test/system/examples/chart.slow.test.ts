import { readFileSync } from 'node:fs';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { podNamespacesOf } from '#app/install/manifest.ts';
import type { JsonObject } from '#core/object/object.ts';
import { HELM, helmChart, modeValues, renderedObjects } from '#test/support/helm.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { objects, policyFiles, texts } from '#test/system/policies/read-policies.ts';

const TICK_SECONDS = { name: 'MINUTEHAND_TICK_SECONDS', value: '50' };
const render = async (values: string, kind: string) =>
  renderedObjects(await helmChart(['template', '--namespace=ops'], values), kind);

function permissions(roles: readonly JsonObject[]): readonly string[] {
  const all = roles
    .flatMap(({ rules }) => objects(rules))
    .flatMap(({ apiGroups, resources, verbs }) =>
      texts(resources).flatMap((resource) => texts(verbs).map((verb) => `${verb} ${resource} ${apiGroups}`)),
    );
  return [...new Set(all)].sort();
}

describe.skipIf(!HELM)('the chart (needs helm)', () => {
  test('passes helm lint', async () => {
    expect(await helmChart(['lint', '--strict'], '')).toContain('0 chart(s) failed');
  });

  test.each([
    ['', ['reconcile']],
    ['handover: [cronJob]', ['reconcile', 'handover']],
    ['config: {jobDriver: manage}', ['reconcile', 'job-driver', 'applications']],
    ['config: {managedJobs: manage}', ['reconcile', 'managed-jobs']],
    ['{config: {cronJob: manage}, handover: [cronJob]}', ['reconcile', 'cron-jobs']],
    ['{handover: [cronJob], workloadNamespaces: [a]}', ['reconcile', 'handover']],
    ['health: {enabled: true}', ['reconcile', 'read', 'config-maps']],
    ['notifications: {existingSecret: hooks}', ['reconcile', 'read', 'config-maps']],
    [modeValues('off'), []],
  ])('with the values %j, grants the roles %j', async (values, names) => {
    const files = policyFiles('rbac').filter(({ path }) =>
      names.some((name) => path === `rbac/${name}.yaml`),
    );
    expect(permissions(await render(values, 'ClusterRole'))).toEqual(
      // A Role grants Leases in the release's namespace only.
      permissions(files.flatMap((file) => file.documents)).filter((one) => !one.includes(' leases ')),
    );
  });

  const TRIAL = '{suspend: true, config: {namespaces: [a]}, backups: {bucket: b}}';
  test.each([
    ['config: {namespaces: [a]}', [], /image.repository is not set; run minutehand install, /],
    [TRIAL, [], /image.repository is not set; run minutehand install, /],
    [TRIAL, ['--is-upgrade', '-n=minutehand'], /a trial; run minutehand install, .* keeps the values/],
    [TRIAL, ['--is-upgrade', '-n=ops'], /a trial; to keep this release .* --set suspend=false/],
  ])('without an image, rejects the values %j with the flags %j', async (input, flags, error) => {
    const rendering = execa({ input })`helm template minutehand charts/minutehand --values=- ${flags}`;
    await expect(rendering).rejects.toThrow(error);
  });

  test.each([
    ['{existingSecret: own}', [{ name: 'own', key: 'url', optional: true }]],
    // With --reuse-values, an earlier release has no such value.
    ['null', []],
  ])('with the heartbeat %s, the tick reads the Secrets %j', async (value, expected) => {
    const [{ spec }] = await render(`heartbeat: ${value}`, 'CronJob');
    const [{ env }] = spec.jobTemplate.spec.template.spec.containers;
    expect(env.flatMap(({ valueFrom }) => valueFrom?.secretKeyRef ?? [])).toEqual(expected);
  });

  test('observing grants only reads', async () => {
    const granted = permissions(await render(modeValues('observe'), 'ClusterRole'));
    expect(new Set(granted.map((text) => text.split(' ')[0]))).toEqual(new Set(['get', 'list']));
  });

  test.each([
    ['shard: 2', /shard/],
    ['serviceAccount: {name: minutehand-job-driver}', /serviceAccount/],
    ['heartbeat: {url: "https://a.example", existingSecret: b}', /keep one/],
    ['heartbeat: {url: a.example}', /heartbeat.url is not valid/],
    ['shards: 0', /shards/],
    ['backups: {classes: {own: true}}', /own/],
    ['workloadNamespaces: [""]', /workloadNamespaces/],
    ['workloadNamespaces: ["pr-*"]', /workloadNamespaces/],
    ['workloadNamespaces: ["*", a]', /beside other names/],
    ['{workloadNamespaces: [], handover: [cronJob]}', /no namespace is permitted/],
    ['{workloadNamespaces: null, backups: {bucket: a}}', /no namespace is permitted/],
    ['{workloadNamespaces: [], config: {cronJob: manage, namespaces: []}}', /no namespace is permitted/],
    ['{workloadNamespaces: [], config: {jobDriver: manage}}', /no namespace is permitted/],
    ['{workloadNamespaces: [], config: {managedJobs: manage}}', /no namespace is permitted/],
    ['{workloadNamespaces: [a], config: {namespaces: [b]}}', /add it to config.namespaces/],
    ['notifications: {url: "https://a.example", existingSecret: b}', /keep one/],
    ['notifications: {url: a.example/hook}', /notifications.url is not valid/],
    ['notifications: {type: mail}', /type/],
    ['notifications: {existingSecret: a, body: {text: b}}', /needs notifications.type: webhook/],
    ['config: {cronJob: on}', /cronJob/],
    ['extraArgs: [--grace=120]', /--grace=120 in extraArgs has no unit/],
    ['extraArgs: [--grace, "0.5", --health]', /--grace 0.5 in extraArgs has no unit/],
    ['extraArgs: [--grace 120]', /--grace 120 in extraArgs has a space after the flag/],
    ['extraArgs: [--health, --grace 2m]', /--grace 2m in extraArgs has a space after the flag/],
    ['config: {budgets: {maxCreate: 1}}', /maxCreate/],
    ['{config: {cronJob: off}, handover: [cronJob]}', /config.cronJob/],
  ])('rejects %s', (values, error) => expect(render(values, 'CronJob')).rejects.toThrow(error));

  test('passes values to the pod', async () => {
    const digest = `sha256:${'a'.repeat(64)}`;
    const [env, nodeSelector] = [[{ name: 'A', value: '{{ b }}' }], { pool: 'ops' }];
    const resources = { limits: { memory: '1Gi' } };
    const values = {
      image: { digest },
      env,
      nodeSelector,
      resources,
      extraArgs: ['--health', '--grace=0', '--grace', '90 s', '--max-creates', '5'],
      podLabels: { a: 'b' },
    };
    const [{ spec }] = await render(stringify(values), 'CronJob');
    const args = expect.arrayContaining(['reconcile', '--health']);
    expect(spec.jobTemplate.spec.template).toMatchObject({
      metadata: { labels: { a: 'b', 'app.kubernetes.io/name': 'minutehand' } },
      spec: {
        nodeSelector,
        containers: [
          { image: `registry.example/minutehand@${digest}`, env: [TICK_SECONDS, ...env], resources, args },
        ],
      },
    });
  });

  const configOf = async (values: string) =>
    parse((await render(values, 'ConfigMap'))[0].data['config.yaml']);

  test('keeps the notification URL in a Secret, which the tick and the test pod mount', async () => {
    const url = 'https://chat.example/hooks/s3cret';
    const values = `notifications: {url: "${url}", type: ntfy}`;
    expect(await helmChart(['template'], values)).not.toContain('s3cret');
    const [secret] = await render(values, 'Secret');
    expect(atob(secret.data.url)).toBe(url);
    const [[cronJob], [pod]] = [await render(values, 'CronJob'), await render(values, 'Pod')];
    for (const { volumes } of [cronJob.spec.jobTemplate.spec.template.spec, pod.spec])
      expect(volumes[1].secret).toEqual({ secretName: secret.metadata.name, optional: true });
    expect(pod.metadata.annotations).toEqual({ 'helm.sh/hook': 'test' });
    expect(pod.spec.containers[0].args).toEqual(['notify', 'test', '--config', '/config/config.yaml']);
    expect((await configOf(values)).notifications.sinks).toEqual([
      { name: 'default', type: 'ntfy', urlFile: '/notifications/url' },
    ]);
  });

  test("passes the guide's body to the sink, and validate finds a mistake in it", async () => {
    const guide = readFileSync('docs/guides/notifications.md', 'utf8');
    const [values = ''] = /^notifications:\n {2}type: webhook\n[^`]+/m.exec(guide) ?? [];
    expect((await configOf(values)).notifications.sinks[0].body).toEqual(parse(values).notifications.body);
    const validate = async (text: string) =>
      runMinutehand(['validate', '-f', '-'], { stdin: await helmChart(['template'], text) });
    expect((await validate(values)).code).toBe(0);
    const mistaken = await validate(values.replace('{{ summary }}', '{{ sumary }}'));
    expect(mistaken).toMatchObject({ code: 3, stdout: expect.stringContaining('sumary') });
  });

  test('passes alertAfter and labels to an Alertmanager sink, and rejects labels for Slack', async () => {
    const values = (type: string) =>
      `notifications: {type: ${type}, existingSecret: a, alertAfter: 1h, labels: [team]}`;
    expect((await configOf(values('alertmanager'))).notifications.sinks).toMatchObject([
      { alertAfter: '1h', labels: ['team'] },
    ]);
    await expect(configOf(values('slack'))).rejects.toThrow('needs notifications.type: alertmanager');
  });

  test('passes excludeNamespaces to all sinks, and rejects a regular expression and a single name', async () => {
    const sinks = '[{name: team, type: slack, urlEnv: A, excludeNamespaces: [staging]}]';
    const values = (glob: string) =>
      `{notifications: {excludeNamespaces: ["${glob}"]}, config: {notifications: {sinks: ${sinks}}}}`;
    expect((await configOf(values('pr-*'))).notifications).toMatchObject({
      excludeNamespaces: ['pr-*'],
      sinks: [{ excludeNamespaces: ['staging'] }],
    });
    expect((await configOf(values(''))).notifications).not.toHaveProperty('excludeNamespaces');
    await expect(configOf(values('pr-.+'))).rejects.toThrow('has "pr-.+", which matches no namespace');
    await expect(configOf('notifications: {excludeNamespaces: pr-*}')).rejects.toThrow('is not a list');
  });

  const TEAM = '{name: team, type: slack, urlFile: /notifications/team, namespaces: [shop]}';
  const ALL = '{name: all, type: webhook, urlFile: /notifications/all}';
  test.each([
    [`notifications: {existingSecret: a, sinks: [${TEAM}]}`, ['default', 'team']],
    [
      `{notifications: {existingSecret: a}, config: {notifications: {sinks: [${TEAM}]}}}`,
      ['default', 'team'],
    ],
    [`notifications: {existingSecret: a, sinks: [${TEAM}], defaultSink: false}`, ['team']],
    [`notifications: {existingSecret: a, sinks: [${TEAM}, ${ALL}]}`, ['team', 'all']],
    [`notifications: {url: "https://a.example", sinks: [${ALL}]}`, ['default', 'all']],
  ])('the values %s give the sinks %j', async (values, names) => {
    expect((await configOf(values)).notifications.sinks.map(({ name }) => name)).toEqual(names);
  });

  test('notifications.alertAfter applies to each sink beside it that sets none', async () => {
    const own = '{name: own, type: slack, urlEnv: A, selector: a=b, alertAfter: 2h}';
    const { notifications } = await configOf(
      `notifications: {existingSecret: a, alertAfter: 0s, sinks: [${TEAM}, ${own}]}`,
    );
    expect(notifications.sinks.map(({ alertAfter }) => alertAfter)).toEqual(['0s', '0s', '2h']);
  });

  test('a pager needs notifications.cluster, which reaches the configuration', async () => {
    const values = (more: string) => `notifications: {existingSecret: a, type: pagerduty, ${more}}`;
    expect((await configOf(values('cluster: prod'))).notifications.cluster).toBe('prod');
    await expect(configOf(values(''))).rejects.toThrow('set notifications.cluster');
  });

  test('matches the kustomize overlay for notifications', async () => {
    const overlay = parse(readFileSync('examples/cluster/notifications/config.yaml', 'utf8'));
    expect(await configOf('notifications: {existingSecret: a}')).toMatchObject({
      ...overlay,
      lease: 'ops/minutehand',
    });
  });

  test('health.podLogs turns health on, and adds only the setting and get on pods/log', async () => {
    const [logs, health] = ['health: {podLogs: true}', 'health: {enabled: true}'];
    const granted = async (values: string) => permissions(await render(values, 'ClusterRole'));
    const before = await granted(health);
    expect((await granted(logs)).filter((one) => !before.includes(one))).toEqual(['get pods/log ']);
    const config = await configOf(health);
    expect(config.telemetry.podLogs).toBeUndefined();
    expect(await configOf(logs)).toEqual({ ...config, telemetry: { ...config.telemetry, podLogs: true } });
  });

  test('lets explicit config override the defaults that notifications turn on', async () => {
    const config = {
      rejectedWrites: 'fail',
      telemetry: { health: false },
      budgets: { maxDeletes: 0, healthTime: '30s' },
      notifications: { sinks: [{ name: 'a', type: 'webhook', urlFile: '/notifications/a' }] },
    };
    expect(await configOf(stringify({ config, notifications: { existingSecret: 'a' } }))).toMatchObject(
      config,
    );
  });

  test.each([
    ['{}', [50, 110, 90]],
    ['deadlines: null', [50, 110, 90]],
    ['deadlines: {jobSeconds: 600}', [50, 600, 90]],
    ['deadlines: {podSeconds: 240, jobSeconds: 600, startingSeconds: 200}', [240, 600, 200]],
  ])('the values %s give the pod, the Job and the CronJob the deadlines %j', async (values, expected) => {
    const [{ spec }] = await render(values, 'CronJob');
    const job = spec.jobTemplate.spec;
    const found = [
      job.template.spec.activeDeadlineSeconds,
      job.activeDeadlineSeconds,
      spec.startingDeadlineSeconds,
    ];
    expect(found).toEqual(expected);
  });

  test("a pod's deadline beyond the Job's is rejected with the value to set", async () => {
    await expect(render('deadlines: {podSeconds: 240}', 'CronJob')).rejects.toThrow(/jobSeconds.*300/);
  });

  test.each([
    ['{configMap: trust}', 'ca.crt'],
    ['{configMap: trust, key: roots.pem}', 'roots.pem'],
  ])(
    "the caBundle %s gives Node the ConfigMap's key %s, and keeps the other variables",
    async (value, key) => {
      const [{ spec }] = await render(`{caBundle: ${value}, env: [{name: TZ, value: UTC}]}`, 'CronJob');
      const { volumes, containers } = spec.jobTemplate.spec.template.spec;
      const [{ env, volumeMounts }] = containers;
      const { name, configMap } = volumes.find((one) => one.configMap?.name === 'trust');
      const { mountPath } = volumeMounts.find((one) => one.name === name);
      const { path } = configMap.items.find((one) => one.key === key);
      expect(env).toEqual([
        TICK_SECONDS,
        { name: 'TZ', value: 'UTC' },
        { name: 'NODE_EXTRA_CA_CERTS', value: `${mountPath}/${path}` },
      ]);
    },
  );

  test('grants each shard access to its own notification Lease', async () => {
    const [role] = await render('{shards: 2, notifications: {existingSecret: a}}', 'Role');
    expect(role.rules[0].resourceNames).toEqual(
      ['0', '1', 'notifications-0', 'notifications-1'].map((suffix) => `minutehand-${suffix}`),
    );
  });

  test.each([
    ['workloadNamespaces: []', []],
    ['workloadNamespaces: [], handover: [snapshotSchedule, etcdDefragPolicy]', []],
    ['workloadNamespaces: [], handover: [cronJob], rbac: {create: false}', []],
    ['workloadNamespaces: [], handover: [cronJob], config: {namespaces: [a]}', ['a']],
    ['workloadNamespaces: ["*"], handover: [cronJob], config: {namespaces: [a]}', ['a']],
    ['workloadNamespaces: ["*"], handover: [cronJob]', 'all'],
  ])('with the values {%s}, the account can run pods in %j', async (values, namespaces) => {
    const objects = await render(`{${values}}`, '\\w*Role\\w*');
    expect(podNamespacesOf({ objects, ticks: undefined })).toEqual(namespaces);
  });

  test('with "*", tenants are told of no binding for workloads', async () => {
    const maps = await render('{workloadNamespaces: ["*"], tenants: {enabled: true}}', 'ConfigMap');
    const { data } = maps.find(({ metadata }) => metadata.namespace === 'kube-public');
    expect(data).not.toHaveProperty('workloadNamespacesBinding');
  });

  test('with both lists of namespaces, binds the role for workloads only in workloadNamespaces', async () => {
    const values = '{handover: [cronJob], workloadNamespaces: [a], config: {namespaces: [a, b]}}';
    const bindings = await render(values, 'RoleBinding');
    const forWorkloads = bindings.filter(({ metadata }) => metadata.name.endsWith('.workloads'));
    expect(forWorkloads.map(({ metadata }) => metadata.namespace)).toEqual(['a']);
  });

  test('grants list on the added forecast-only kinds and their runs', async () => {
    const run = { kind: 'Run', succeeded: [{ path: 'status.done' }], failed: [{ path: 'status.error' }] };
    const runs = [
      { ...run, plural: 'dumpruns' },
      { ...run, plural: 'checks', group: 'b.example' },
    ];
    const expressions = [{ cron: 'spec.schedule' }];
    const kind = { group: 'a.example', version: 'v1', expressions };
    const forecastKinds = [
      { ...kind, kind: 'Dump', plural: 'dumps', runs },
      { ...kind, kind: 'Unused', plural: 'offs', enabled: false },
      { group: 'velero.io', kind: 'Schedule', timeZone: 'Europe/Berlin' },
    ];
    const granted = async (enabled: boolean) => {
      const values = stringify({ health: { enabled }, config: { forecastKinds } });
      const roles = await render(values, '\\w*Role');
      return permissions(roles).filter((one) => one.endsWith('.example'));
    };
    expect(await granted(true)).toEqual([
      'list checks b.example',
      'list dumpruns a.example',
      'list dumps a.example',
    ]);
    expect(await granted(false)).toEqual([]);
  });

  test('leaves the Prometheus templates in the alert rules unchanged', async () => {
    const [rule] = await render(
      'monitoring: {prometheusRule: {enabled: true, labels: {release: a}}}',
      'PrometheusRule',
    );
    expect(rule.metadata.labels.release).toBe('a');
    expect(rule.spec).toEqual(parse(readFileSync('examples/monitoring/rules.yaml', 'utf8')));
  });

  test.each(['null', 'false', '{enabled: false}'])('the class sqlite: %s is removed', async (value) => {
    const classes = await render(`backups: {bucket: a, classes: {sqlite: ${value}}}`, 'BackupClass');
    const names = classes.map(({ metadata }) => metadata.name);
    expect([names.includes('mysql'), names.includes('sqlite')]).toEqual([true, false]);
  });

  test('a failed tick expires before the 15 minutes of the alert KubeJobFailed', async () => {
    const [{ spec }] = await render('', 'CronJob');
    expect(spec.jobTemplate.spec.ttlSecondsAfterFinished).toBeLessThan(15 * 60);
  });
});
