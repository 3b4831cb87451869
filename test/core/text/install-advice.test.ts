import { expect, test } from 'vitest';
import { withInstallCommand } from '#core/text/install-advice.ts';

test.each([
  [
    "raise the chart's value backups.pods.activeDeadlineSeconds",
    '--set backups.pods.activeDeadlineSeconds=VALUE',
  ],
  ["set the chart's value backups.bucket or backups.claim", '--jobs-in shop --bucket BUCKET'],
  ["as the chart's value health.podLogs", '--set health.podLogs=true'],
  ["with the chart's value `tenants.enabled`", '--set tenants.enabled=true'],
  ["with the chart's value tenants.enabled=true", '--set tenants.enabled=true'],
  ["in the chart's value backups.classes.sqlite.pods", '--values FILE'],
  ["add that to the chart's values", '--values FILE'],
])('"%s" gets the flags %s, once', (message, flags) => {
  const advised = withInstallCommand(`${message}.`, 'install', 'shop');
  expect(advised).toBe(`${message} (minutehand install ${flags}).`);
  expect(withInstallCommand(advised, 'install', 'shop')).toBe(advised);
});

test('a message that names no value stays as it is', () => {
  const message = "use the chart's class postgres-17";
  expect(withInstallCommand(message, 'install')).toBe(message);
});

test("for an export, a message that names the chart's value gets the export's steps once", () => {
  const advised = withInstallCommand("set the chart's value backups.bucket or backups.claim.", 'export');
  expect(advised).toMatch(/backups\.claim \(edit values\.yaml, run minutehand install --export DIR, .*\)\.$/);
  expect(withInstallCommand(advised, 'export')).toBe(advised);
});
