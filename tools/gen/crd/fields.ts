import * as z from 'zod/mini';
import type { JsonObject } from '#core/object/object.ts';
import type { CelRule, FieldNote, Notes } from './custom-resource.ts';

/** The maximum length of an object name or label key prefix. */
const MAX_NAME = 253;
const MAX_LABEL = 63;

const LABEL = '[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?';
const SUBDOMAIN = '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';

export const INT64 = { format: 'int64' } as const;
export const INT32 = { format: 'int32' } as const;
export const OBJECT_NAME = { maxLength: MAX_NAME } as const;

export function time(description: string): FieldNote {
  return { description, more: { format: 'date-time' } };
}

export const Conditions = z.array(
  z.object({
    type: z.string().check(z.maxLength(316)),
    status: z.enum(['True', 'False', 'Unknown']),
    observedGeneration: z.optional(z.int().check(z.minimum(0))),
    lastTransitionTime: z.string(),
    reason: z.string().check(z.minLength(1), z.maxLength(1024)),
    message: z.string().check(z.maxLength(32_768)),
  }),
);

/** Standard conditions, as a map list keyed by type so that managers can own different conditions. */
export function conditionNotes(description: string): Notes<typeof Conditions> {
  return {
    description,
    more: { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['type'] },
    items: {
      description: 'One aspect of the current state.',
      fields: {
        type: {
          description: 'Type of the condition, in CamelCase.',
          more: { pattern: `^(${SUBDOMAIN}/)?${LABEL}$` },
        },
        status: { description: 'True, False or Unknown.' },
        observedGeneration: { description: 'The generation that this condition describes.', more: INT64 },
        lastTransitionTime: time('When the status last changed.'),
        reason: {
          description: 'Machine-readable reason, in CamelCase.',
          more: { pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$' },
        },
        message: { description: 'Human-readable details.' },
      },
    },
  };
}

const UnwrittenStatus = z.object({ conditions: z.optional(Conditions) });

const unwrittenNotes: Notes<typeof UnwrittenStatus> = {
  description: 'Observed state.',
  fields: { conditions: conditionNotes('Reserved for future use.') },
};

/** A status that no controller writes yet. */
export const UNWRITTEN_STATUS = { schema: UnwrittenStatus, notes: unwrittenNotes };

const REQUIREMENT: JsonObject = {
  description: 'A label requirement.',
  type: 'object',
  required: ['key', 'operator'],
  properties: {
    key: {
      description: 'The label key.',
      type: 'string',
      maxLength: MAX_NAME + 1 + MAX_LABEL,
      pattern: `^(${SUBDOMAIN}/)?${LABEL}$`,
    },
    operator: {
      description: 'How the label is compared with the values.',
      type: 'string',
      enum: ['In', 'NotIn', 'Exists', 'DoesNotExist'],
    },
    values: {
      description: 'Required for In and NotIn, and not allowed otherwise.',
      type: 'array',
      'x-kubernetes-list-type': 'atomic',
      items: { type: 'string', maxLength: MAX_LABEL, pattern: `^(${LABEL})?$` },
    },
  },
};

/** The standard label selector. `rules` apply to each requirement. */
export function labelSelector(description: string, rules: readonly CelRule[] = []): JsonObject {
  const validations = rules.map((rule): JsonObject => ({ ...rule }));
  return {
    description,
    type: 'object',
    'x-kubernetes-map-type': 'atomic',
    properties: {
      matchLabels: {
        description: 'Labels that must all match.',
        type: 'object',
        additionalProperties: { type: 'string', maxLength: MAX_LABEL, pattern: `^(${LABEL})?$` },
      },
      matchExpressions: {
        description: 'Requirements on labels; all have to be met.',
        type: 'array',
        'x-kubernetes-list-type': 'atomic',
        items: rules.length === 0 ? REQUIREMENT : { ...REQUIREMENT, 'x-kubernetes-validations': validations },
      },
    },
  };
}
