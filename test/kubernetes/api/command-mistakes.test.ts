// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the inputs are shell syntax
import { expect, test } from 'vitest';
import { commandMistakes } from '#kubernetes/api/command-mistakes.ts';

const env = [{ name: 'HOOK', value: 'https://hooks.example' }];
const envFrom = [{ secretRef: { name: 'settings' } }];

function messagesFor(container: object): string {
  const found = commandMistakes({ containers: [{ name: 'main', image: 'tools:1', env, ...container }] }, []);
  return found.map(({ what, fix }) => `${what}; ${fix}`).join('\n');
}

test.each([
  [{ command: ['python', 'sync.py'], args: ['--hook=${HOOK}'] }, 'args[0] of the container main has ${HOOK}'],
  [{ command: ['curl', '$HOOK'] }, 'write $(HOOK)'],
  [{ args: ['--hook=$HOOK'] }, 'write $(HOOK)'],
  [{ command: ['psql', '${DATABASE_URL}'], envFrom }, 'write $(DATABASE_URL)'],
  [{ command: ['tidy', '--older-than="30d"'] }, 'has quotes'],
  [{ args: ["'all'"] }, 'has quotes'],
  [{ command: ['python manage.py purge'] }, 'is a whole command line'],
  [{ command: ['/bin/sh -c'], args: ['date'] }, 'is a whole command line'],
  [{ command: ['dump', '&&', 'upload'] }, 'is &&'],
  [{ command: ['tidy', '--limit 10'] }, 'write --limit=VALUE'],
  [{ command: ['/bin/bash'], args: ['dump | gzip > out'] }, 'add -c'],
  [{ command: ['sh', '-c'], args: ['dump', 'upload'] }, 'args[1] of the container main is ignored'],
  [{ args: ['bash', '-euo', 'pipefail', '-c', 'echo', 'hello'] }, 'args[5] of the container main is ignored'],
  [{ env: [...env, { name: 'HOOK', value: 'other' }] }, 'gives the variable HOOK two values'],
])('the container %j is reported with "%s"', (container, message) => {
  expect(messagesFor(container)).toContain(message);
});

test.each([
  { command: ['curl', '$(HOOK)'] },
  { command: ['sh', '-c', 'curl "${HOOK}" && date'] },
  { command: ['bash', '-euo', 'pipefail', '-c', '--', 'date'] },
  { command: ['sh', '-c', 'exec dump "$@"', '--', 'orders'] },
  { command: ['bash', '/scripts/run.sh', 'two words'] },
  { command: ['tini', '--', 'sh', '-c', 'curl $HOOK'] },
  { command: ['kubectl', 'exec', 'web', '--', '/bin/bash', '-c', 'curl $HOOK'] },
  { command: ['node', '-e', 'fetch(`${HOOK}`)'] },
  { command: ['curl', '-d', '"text"', '-H', 'Accept: text/plain'] },
  { command: ['java', '-jar', 'app.jar', '--hook=${HOOK}'] },
  { args: ['--spring.datasource.url=${HOOK}'] },
  { args: ['curl $HOOK && date'] },
  { command: ['grep', '^total$', '$PRICE'], envFrom },
  { command: ['sync', '${HOOK}'], image: 'tools:${TAG}' },
  { command: ['find', '.', '-exec', 'rm', '{}', ';'] },
  { command: ['notify', '--message=backup done'] },
  { command: ['./run.sh', '--limit 10'] },
  { command: ['C:\\Program Files\\tool.exe'] },
  { env: [...env, ...env] },
  { env: [...env, { name: 'HOOK', value: '$(HOOK)/nightly' }] },
])('the container %j has no finding', (container) => {
  expect(messagesFor(container)).toBe('');
});

test('a finding quotes no value', () => {
  const container = { command: ['login', '--password="hunter2"', '--key hunter2'] };
  expect(messagesFor(container).split('\n')).toHaveLength(2);
  expect(messagesFor(container)).not.toContain('hunter2');
});
