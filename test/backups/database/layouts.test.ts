/** The address and the logins that a pod gets for each layout. The long stage connects with them to real servers. */
import { describe, expect, test } from 'vitest';
import { resolveTarget } from '#backups/database/target.ts';
import { LAYOUTS, type Layout } from '#test/support/layouts.ts';

const CLASSES = {
  postgres: { strategyName: 'postgres-s3', parameters: {} },
  redis: { strategyName: 'redis-s3', parameters: {} },
  valkey: { strategyName: 'redis-s3', parameters: {} },
  mariadb: { strategyName: 'command-s3', parameters: { format: 'mariadb' } },
  mysql: { strategyName: 'command-s3', parameters: { format: 'mysql' } },
};

/** The ports that the clients use if they get none. */
const CLIENT_PORTS = { postgres: 5432, redis: 6379, valkey: 6379, mariadb: 3306, mysql: 3306 };

/** Returns the first login whose user and password exist, as `choose_login` in shared/connection.sh does. */
function firstLogin({ Logins, LoginVariables }, data: Layout['data']) {
  function variable(name: string): string | undefined {
    const { value, valueFrom = {} } = LoginVariables.find((one) => one.name === name) ?? {};
    const { secretKeyRef, configMapKeyRef } = valueFrom;
    if (secretKeyRef) return data[secretKeyRef.name]?.[secretKeyRef.key];
    if (configMapKeyRef) return data[`configmap/${configMapKeyRef.name}`]?.[configMapKeyRef.key];
    return value;
  }

  function firstValue(sources: string, secret: string): string | undefined {
    for (const source of sources.split(',')) {
      if (source.startsWith('=')) return source.slice(1);
      const value = source.startsWith('@') ? variable(source.slice(1)) : data[secret]?.[source];
      if (value) return value;
    }
    return undefined;
  }

  const logins = Logins.split('\n').map((line: string) => {
    const [secret, users, passwords] = line.split(' ');
    return { user: firstValue(users, secret), password: firstValue(passwords, secret) };
  });
  return logins.find(({ user, password }) => user !== undefined && password !== undefined);
}

describe.each(LAYOUTS)('in the layout $name', ({ truth, find, services, data }) => {
  const operated = truth.alsoApplications.filter(({ apiGroup }) => apiGroup !== 'apps');
  const references = [truth.application, ...operated];
  const targetOf = (reference) =>
    resolveTarget({ ...CLASSES[truth.engine], application: find(reference), services });

  test.each(references)("the $kind gives the primary's address", (reference) => {
    const { Service, Port, Pods, PodPort, Candidates } = targetOf(reference);
    const { serviceName } = find(truth.application).spec;
    const hosts = [...truth.hosts];
    if (truth.primaryPod !== undefined)
      hosts.push(`${truth.application.name}-${truth.primaryPod}.${serviceName}`);
    // A pod asks each of several servers whether it is the primary.
    const pod = Pods.find((one) => hosts.includes(one));
    expect(hosts).toContain(pod ?? Service);
    expect(pod ? PodPort : (Port ?? CLIENT_PORTS[truth.engine])).toBe(truth.port);
    expect(Candidates).toEqual([]);
  });

  test.each(references)('the $kind gives the best login', (reference) => {
    const { user, password } = firstLogin(targetOf(reference), data);
    // Without a name, a Redis client logs in as the user default.
    expect({ user: user || 'default', password }).toEqual(truth.logins[0]);
  });
});
