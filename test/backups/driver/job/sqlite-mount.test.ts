/** What `validate` says of the way that an application mounts its SQLite file. */
import { expect, test } from 'vitest';
import { warningsOf } from '#test/backups/driver/support/class-warnings.ts';
import { databaseWithPlan } from '#test/support/set-up-mistakes.ts';

const SQLITE = {
  name: 'sqlite',
  strategy: 'command-s3',
  parameters: { format: 'sqlite', image: 'sqlite:3' },
};

function warningsFor(
  dataClaim: string,
  path: string,
  subPath?: string,
  securityContext: object = { runAsUser: 0 },
  ofClass = {},
) {
  const objects = databaseWithPlan('wiki', {
    image: 'wiki:1',
    className: 'sqlite',
    parameters: { dataClaim, path },
  });
  const { spec } = objects.find(({ kind }) => kind === 'StatefulSet');
  Object.assign(spec.template.spec.containers[0].volumeMounts[0], { subPath });
  Object.assign(spec.template.spec, { securityContext });
  return warningsOf(objects, { pod: { securityContext: ofClass } }, SQLITE);
}

test.each([
  ['old', 'db/a.db', undefined, /does not mount the claim old; .*parameter.dataClaim/],
  ['data-wiki-0', 'a.db', 'db', /but not the directory of a.db; .*subPath/],
  ['data-wiki-0', 'db/a.db', 'db/a.db', /mounts only the file db\/a.db.*write-ahead log/],
  ['data-wiki-0', '/data/a.db', undefined, /did you mean a.db\?$/],
  ['data-wiki-0', 'db/a.db', 'db', /^$/],
  ['data-wiki-0', 'db/a.db', undefined, /^$/],
])(
  'the claim %s, the path %s and the subPath %s give the warnings %s',
  async (claim, path, subPath, expected) => {
    expect(await warningsFor(claim, path, subPath)).toMatch(expected);
  },
);

test.each([
  ['a.db', {}, {}, /sets no runAsUser.*backups.classes.sqlite.pods/],
  ['a.db', { fsGroup: 1000 }, {}, /sets no runAsUser/],
  ['', {}, {}, /(?=.*parameter.path)(?=.*sets no runAsUser)/s],
  ['a.db', {}, { runAsUser: 1000 }, /^$/],
  ['a.db', {}, { runAsUser: null }, /^$/],
])(
  'the path %j, with %j on the application and %j on the class, gives %s',
  async (path, own, ofClass, expected) => {
    expect(await warningsFor('data-wiki-0', path, undefined, own, ofClass)).toMatch(expected);
  },
);
