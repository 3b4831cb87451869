import type { Finding } from '#core/kind/kind.ts';
import { UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { type FieldProblem, issueAt, issueFinding, unsupported, wrongType } from '#kubernetes/api/issue.ts';
import { booleanProblem, integerProblem } from '#kubernetes/api/read-scalar.ts';
import { fieldsAt } from './paths.ts';
import type { FieldTypes } from './record.ts';

function typeProblem(value: Json, type: FieldTypes[string]): FieldProblem | undefined {
  switch (type) {
    case 'string':
      return typeof value === 'string' ? undefined : wrongType(value, 'a string');
    case 'boolean':
      return booleanProblem(value);
    case 'integer':
      return integerProblem(value, 64);
    case 'list':
      return Array.isArray(value)
        ? undefined
        : { ...wrongType(value, 'a list'), fix: 'start each item with "- ", or write [a, b]' };
    default:
      return type.some((one) => one === value) ? undefined : unsupported(value, type);
  }
}

/** Finds the values that the operator's CRD rejects. A stored object has passed it, perhaps in a newer version. */
export function fieldFindings(object: KubeObject, types: FieldTypes = {}): readonly Finding[] {
  if (object.metadata.uid !== undefined) return [];
  return Object.entries(types).flatMap(([dotted, type]) =>
    fieldsAt(object, dotted).flatMap(({ path, value }) => {
      if (typeof value === 'string' && UNCERTAIN_TEXT.test(value)) return [];
      const problem = typeProblem(value, type);
      return problem === undefined ? [] : issueFinding(issueAt(path, problem));
    }),
  );
}
