/** What `validate` says of a backup pod's disk and network. */
import { describe, expect, test } from 'vitest';
import { warningsOf } from '#test/backups/driver/support/class-warnings.ts';
import { databaseWithPlan } from '#test/support/set-up-mistakes.ts';

describe('a server on a volume', () => {
  const withVolume = (size) =>
    JSON.parse(JSON.stringify(databaseWithPlan('db')).replace('"storage":"1Gi"', `"storage":"${size}"`));

  test('of 600 GiB gets a warning that names workStorageClass', async () => {
    expect(await warningsOf(withVolume('600Gi'))).toMatch(
      /db has a volume of 600 GiB.*backups.pods.workStorageClass/,
    );
  });

  test.each([
    ['20Gi', {}],
    ['600Gi', { workStorageClass: 'fast' }],
    ['600Gi', { pod: { volumes: [{ name: 'work', emptyDir: { sizeLimit: '200Gi' } }] } }],
    ['600Gi', { container: { resources: { requests: { 'ephemeral-storage': '200Gi' } } } }],
  ])('of %s with the settings %j gets no warning', async (size, settings) => {
    expect(await warningsOf(withVolume(size), settings)).toBe('');
  });
});

describe('a NetworkPolicy', () => {
  const inNamespace = (name) => ({
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
  });
  const egress = (...rules) => ({ podSelector: {}, policyTypes: ['Egress'], egress: rules });
  const DNS = { to: [inNamespace('kube-system')], ports: [{ port: 53, protocol: 'UDP' }] };
  const LOCAL = { to: [{ podSelector: {} }] };
  const service = { ports: [{ port: 5432 }] };
  const warningsWith = (policy, more = {}) =>
    warningsOf(databaseWithPlan('db', { policy, service, ...more }));

  test.each([
    [{ ingress: [{ ports: [{ port: 9187 }] }] }, 'ingress rule for port 5432'],
    [{ ingress: [{ ports: [{ port: 5432, protocol: 'UDP' }] }] }, 'ingress rule for port 5432'],
    [{ ingress: [{ ports: [{ port: 'metrics' }] }] }, 'ingress rule for port 5432'],
    [{ ingress: [{ from: [inNamespace('monitoring')] }] }, 'ingress rule for port 5432'],
    [egress({ ports: [{ port: 53, protocol: 'UDP' }, { port: 443 }] }), 'egress rule for port 5432'],
    [egress(DNS), 'egress rule for port 5432'],
    [egress(LOCAL), 'egress rule for port 53'],
  ])('with %j gives the fix "%s"', async (policy, fix) => {
    expect(await warningsWith(policy)).toContain(fix);
  });

  test.each([
    [{ ingress: [{ ports: [{ port: 5432 }] }] }, {}],
    [{ ingress: [{ ports: [{ port: 5000, endPort: 6000 }] }] }, {}],
    [{ ingress: [{ ports: [{ protocol: 'TCP' }] }] }, {}],
    [{ ingress: [{ from: [inNamespace('shop')] }] }, {}],
    [{ ingress: [{ from: [{ namespaceSelector: { matchLabels: { team: 'a' } } }] }] }, {}],
    [
      {
        ingress: [
          { from: [{ podSelector: { matchLabels: { 'app.kubernetes.io/name': 'minutehand-backup' } } }] },
        ],
      },
      {},
    ],
    [{ ingress: [{ ports: [{ port: 6432 }] }] }, { service: { ports: [{ port: 5432, targetPort: 6432 }] } }],
    [{ ingress: [{ ports: [{ port: 5432 }] }] }, { service: { ports: [{ port: 5433, targetPort: 5432 }] } }],
    [egress(DNS, LOCAL), {}],
    [egress({}), {}],
  ])('with %j and %j gives no warning', async (policy, more) => {
    expect(await warningsWith(policy, more)).toBe('');
  });
});
