import { objectAt, objects, policyFiles, texts } from '#test/system/policies/read-policies.ts';
import type { Generated } from './generated.ts';

/** Maps each permission to the roles that grant it, for the advice after a 403. */
export const ROLE_GRANTS: Generated = {
  path: 'src/store/cluster/role-grants.json',
  make: async () => {
    const grants: Record<string, string[]> = {};
    for (const role of policyFiles('rbac').flatMap(({ documents }) => documents)) {
      const name = String(objectAt(role, 'metadata')['name']);
      const permissions = objects(role['rules']).flatMap(({ apiGroups, resources, verbs }) =>
        texts(apiGroups).flatMap((group) =>
          texts(resources).flatMap((resource) => texts(verbs).map((verb) => `${verb} ${group}/${resource}`)),
        ),
      );
      for (const permission of permissions) grants[permission] = [...(grants[permission] ?? []), name];
    }
    return `${JSON.stringify(grants)}\n`;
  },
};
