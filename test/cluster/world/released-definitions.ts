import { PLAN } from '#backups/api/resources.ts';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE } from '#schedules/snapshot-schedule/resources.ts';
import {
  BUNDLED_CRD_DIRECTORY,
  type Definition,
  readDefinitions,
  withoutStatusFields,
  withPlainConditions,
  withSpecField,
} from './definitions.ts';

/** etcd-operator 0.5.5 accepts only an object, and rejects a zone prefix in it. */
function asInEtcdOperator(definition: Definition): Definition {
  const cron = {
    type: 'string',
    minLength: 1,
    'x-kubernetes-validations': [{ rule: "!self.contains('TZ=')" }],
  };
  const schedule = { type: 'object', required: ['cron'], properties: { cron, timezone: { type: 'string' } } };
  return withPlainConditions(withSpecField(definition, 'schedule', schedule));
}

/** Kopiur's recorded slots have no expression, and it records no failed slot. */
function asInKopiur(definition: Definition): Definition {
  const slots = ['lastSchedule', 'nextSchedule', 'lastSuccessfulSchedule'];
  const missing = ['lastFailedSchedule', 'nextSchedule.basesAfter', ...slots.map((slot) => `${slot}.cron`)];
  return withPlainConditions(withoutStatusFields(definition, missing));
}

/** Cozystack's Plan has only conditions in its status. */
function asInCozystack(definition: Definition): Definition {
  return withPlainConditions(withoutStatusFields(definition, PLAN.optionalStatus ?? []));
}

const AS_RELEASED: Readonly<Record<string, (definition: Definition) => Definition>> = {
  [POLICY.plural]: asInEtcdOperator,
  [SCHEDULE.plural]: asInKopiur,
  [PLAN.plural]: asInCozystack,
};

/**
 * The bundled CRDs, changed to accept and prune what the operators' released CRDs do. A CRD in the directory
 * `MINUTEHAND_TEST_CRDS` takes the place of its imitation.
 */
export async function releasedDefinitions(): Promise<readonly Definition[]> {
  const directory = process.env['MINUTEHAND_TEST_CRDS'];
  const real = directory ? await readDefinitions(directory) : [];
  const bundled = await readDefinitions(BUNDLED_CRD_DIRECTORY);
  return bundled.map((definition) => {
    const found = real.find(({ metadata }) => metadata.name === definition.metadata.name);
    return found ?? AS_RELEASED[definition.spec.names.plural]?.(definition) ?? definition;
  });
}
