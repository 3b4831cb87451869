import type { Driver } from '#core/kind/driver.ts';
import type {
  AnnotateChange,
  OrderApply,
  OrderChange,
  OrderCreate,
  OrderDelete,
  OrderRelease,
} from '#core/model/change.ts';
import { typeId } from '#core/model/observed.ts';
import { ANNOTATION_PREFIX, OWNER_UID_ANNOTATION } from '#core/object/annotations.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isControlledBy } from '#core/object/owner.ts';
import type { OrderChanges } from './change-set.ts';
import type { SelfCheckContext } from './check-facts.ts';

interface Case {
  readonly work: OrderChanges;
  readonly order: KubeObject;
  readonly driver: Driver;
  readonly facts: SelfCheckContext;
  readonly index: number;
}

function checkCreate({ type, key, object }: OrderCreate, { work, driver }: Case): string[] {
  const problems: string[] = [];
  if (!driver.creates.some((one) => typeId(one) === typeId(type)))
    problems.push('a create of a type that its driver does not support');
  if (keyId(keyOf(object)) !== keyId(key)) problems.push('a create whose object does not match its key');
  if (key.namespace !== work.key.namespace) problems.push('a create in another namespace');
  if (object.metadata.annotations?.[OWNER_UID_ANNOTATION] !== work.uid)
    problems.push('a create with a missing or wrong owner annotation');
  return problems;
}

function versionProblems({ key, precondition }: OrderApply, { work }: Case): string[] {
  if (keyId(key) !== keyId(work.key)) return ['a write to an object other than the job'];
  const isRead = precondition?.uid === work.uid && precondition.resourceVersion === work.resourceVersion;
  return isRead ? [] : ['a write to a job with the wrong precondition'];
}

/** A status write without a precondition must follow the create of its object. */
function checkApply(change: OrderApply, context: Case): string[] {
  const { work, index } = context;
  const { precondition, annotations = {} } = change;
  const foreign = Object.keys(annotations).filter((name) => !name.startsWith(ANNOTATION_PREFIX));
  if (foreign.length > 0) return ['an annotation that Minutehand does not own'];
  if (precondition !== undefined) return versionProblems(change, context);
  const before = work.changes.slice(0, index);
  const made = before.some((one) => one.verb === 'create' && keyId(one.key) === keyId(change.key));
  return made ? [] : ['a status write for an object that was not created first'];
}

/** The target must be the order or an object that it controls, at the version that was read. */
function checkEnd(change: OrderRelease | OrderDelete, { work, order, driver, facts }: Case): string[] {
  const { verb, key, precondition } = change;
  const isOrder = keyId(key) === keyId(work.key);
  const object = isOrder ? order : facts.find(key, precondition.uid);
  if (object === undefined) return [`a ${verb} of an object that was not read`];
  const { uid, resourceVersion } = object.metadata;
  if (precondition.uid !== uid || precondition.resourceVersion !== resourceVersion)
    return [`a ${verb} with the wrong precondition`];
  if (!isOrder && !isControlledBy(object, work.uid))
    return [`a ${verb} of an object that the job does not control`];
  return driver.mayEnd(object, order, verb) ? [] : [`a ${verb} that its driver does not allow`];
}

function checkAnnotate(change: AnnotateChange, { work, facts }: Case): string[] {
  const { key, precondition, annotations, labels } = change;
  if (key.namespace !== work.key.namespace) return ['an annotation in another namespace'];
  if (facts.find(key, precondition.uid) === undefined)
    return ['an annotation on an object that was not read'];
  return Object.keys({ ...annotations, ...labels }).every((name) => name.startsWith(ANNOTATION_PREFIX))
    ? []
    : ['an annotation that is not ours'];
}

function checkChange(change: OrderChange, context: Case): string[] {
  switch (change.verb) {
    case 'create':
      return checkCreate(change, context);
    case 'apply':
      return checkApply(change, context);
    case 'release':
    case 'delete':
      return checkEnd(change, context);
    case 'annotate':
      return checkAnnotate(change, context);
    case 'event':
      return [];
  }
}

/** An order's changes may affect only the order, its workload and its result. */
export function checkOrderChanges(work: OrderChanges, facts: SelfCheckContext): readonly string[] {
  const driver = facts.drivers.find(({ id }) => id === work.driver);
  if (driver === undefined) return ['a job with an unknown driver'];
  const order = facts.find(work.key, work.uid);
  if (order === undefined) return ['a job that was not read'];
  const { changes, state } = work;
  const isWritten = changes.some(({ verb }) => verb !== 'event');
  return [
    ...(state === 'invalid' && isWritten ? ['a write for an invalid job'] : []),
    ...changes.flatMap((change, index) => checkChange(change, { work, order, driver, facts, index })),
  ];
}
