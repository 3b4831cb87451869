import { describe, expect, test } from 'vitest';
import { typesOf } from '#core/kind/types-of.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import {
  fileNames,
  kustomization,
  objectAt,
  objects,
  POLICY_DIRECTORIES,
  policyFiles,
  texts,
} from './read-policies.ts';

const ADMISSION = policyFiles('admission');
const OURS = [...typesOf(KINDS, DRIVERS), ...DRIVERS.flatMap(({ creates }) => creates)];
const PLURALS = new Set([...OURS.map(({ plural }) => plural), 'events']);

describe('the kustomizations of policies/', () => {
  test('list every subdirectory', () => {
    expect(texts(kustomization('.')['resources'])).toEqual([...POLICY_DIRECTORIES]);
  });

  test.each(POLICY_DIRECTORIES)('list exactly the files in %s', (folder) => {
    const files = fileNames(folder).filter((name) => name !== 'kustomization.yaml');
    expect([...texts(kustomization(folder)['resources'])].sort()).toEqual([...files].sort());
  });
});

describe('the files of policies/admission', () => {
  test.each(ADMISSION)('contain one policy and its binding: $path', ({ path, documents }) => {
    const name = path.replace(/^admission\/(.*)\.yaml$/, 'minutehand-$1');
    expect(documents).toMatchObject([
      { kind: 'ValidatingAdmissionPolicy', metadata: { name } },
      { kind: 'ValidatingAdmissionPolicyBinding', metadata: { name }, spec: { policyName: name } },
    ]);
  });

  test.each(ADMISSION)(
    'match only resources that Minutehand uses, without wildcards: $path',
    ({ documents }) => {
      const rules = objects(objectAt(documents[0], 'spec', 'matchConstraints')['resourceRules']);
      expect(rules).not.toEqual([]);
      const plurals = rules.flatMap(({ resources }) => texts(resources).map((name) => name.split('/')[0]));
      expect(plurals.filter((plural) => !PLURALS.has(plural ?? ''))).toEqual([]);
      expect(
        rules.flatMap(({ apiGroups, apiVersions }) => [...texts(apiGroups), ...texts(apiVersions)]),
      ).not.toContain('*');
    },
  );

  test.each(ADMISSION)('pair failurePolicy Fail with Deny, and Ignore with Warn: $path', ({ documents }) => {
    const { failurePolicy } = objectAt(documents[0], 'spec');
    const actions = texts(objectAt(documents[1], 'spec')['validationActions']);
    expect([failurePolicy, ...actions]).toEqual(
      failurePolicy === 'Fail' ? ['Fail', 'Deny'] : ['Ignore', 'Warn'],
    );
  });
});
