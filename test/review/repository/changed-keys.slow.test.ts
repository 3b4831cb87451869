import { expect, it } from 'vitest';
import { argo, type Files, review } from './support.ts';

function remoteChart(helm: object): Files {
  const source = { repoURL: 'https://charts.example.invalid', chart: 'wiki', targetRevision: '1.0.0', helm };
  return { 'argo/wiki.yaml': argo('wiki', source) };
}

function numbered(count: number, value: unknown): object {
  return Object.fromEntries(Array.from({ length: count }, (_, index) => [`a${index}`, value]));
}

async function commentOn(before: object, after: object, failOn?: string): Promise<string> {
  const { comment } = await review(
    remoteChart({ valuesObject: before }),
    remoteChart({ valuesObject: after }),
    failOn,
  );
  return comment();
}

it('a comment shows each changed switch beside 25 changed schedules', async () => {
  const values = (schedule: string, enabled: boolean): object => ({
    ...numbered(25, { schedule }),
    backup: { enabled },
    persistence: { enabled },
  });
  const comment = await commentOn(values('0 1 * * *', true), values('0 2 * * *', false));
  expect(comment).toContain('backup.enabled: true → false');
  expect(comment).toContain('persistence.enabled: true → false');
});

it('a comment shows a switch in the parameters of an Application', async () => {
  const files = (value: string): Files => remoteChart({ parameters: [{ name: 'backup.enabled', value }] });
  const { comment } = await review(files('true'), files('false'));
  expect(await comment()).toContain('[backup.enabled].value: "true" → "false"');
});

it('a comment names the key that trips a guard before 25 other keys', async () => {
  const values = (schedule: string, text: string): object => ({
    ...numbered(25, text),
    backup: { schedule, exclude: text },
  });
  const comment = await commentOn(
    values('0 1 * * *', 'old'),
    values('0 2 * * *', 'new'),
    'unresolved-schedule',
  );
  expect(comment).toMatch(/changed: \S*backup\.exclude, /);
});

it('a comment names the keys, but no text, of an input that trips unresolved', async () => {
  const comment = await commentOn({}, { ...numbered(8, 1), user: { create: 'hunter2' } }, 'unresolved');
  expect(comment).toContain('user.create');
  expect(comment).not.toContain('hunter2');
});
