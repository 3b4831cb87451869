import { expect, it } from 'vitest';
import { provenanceOf } from '#backups/api/provenance.ts';

const LONG = 'a'.repeat(70);

it('a Backup gets labels with its Plan and the kind and name of its application', () => {
  const application = { apiGroup: 'apps.cozystack.io', kind: 'Redis', name: 'sessions' };
  expect(provenanceOf({ plan: 'nightly', application })).toEqual({
    labels: {
      'backups.cozystack.io/plan': 'nightly',
      'backups.cozystack.io/application-kind': 'Redis',
      'backups.cozystack.io/application-name': 'sessions',
    },
    annotations: {},
  });
});

it('a long application name is truncated in the Backup label and kept in an annotation', () => {
  const application = { apiGroup: 'apps.cozystack.io', kind: 'Redis', name: LONG };
  const { labels, annotations } = provenanceOf({ plan: undefined, application });
  const label = labels['backups.cozystack.io/application-name'] ?? '';
  expect(label).toMatch(/^a{54}-[0-9a-f]{8}$/);
  expect(labels).not.toHaveProperty('backups.cozystack.io/plan');
  expect(annotations).toEqual({ 'minutehand.dev/full-name': LONG });
});

it('a Plan name that is not a valid label value is omitted from the Backup labels', () => {
  const application = { apiGroup: 'apps.cozystack.io', kind: 'Redis', name: 'sessions' };
  expect(provenanceOf({ plan: 'not a label', application }).labels).not.toHaveProperty(
    'backups.cozystack.io/plan',
  );
});
