import type { JsonObject } from '#core/object/object.ts';
import { type JobOverrides, TEMPLATE_IMMUTABLE, type UpdateCase } from './job-update-row.ts';

const pod = (fields: JsonObject): JobOverrides => ({ pod: fields });
const main = (fields: JsonObject): JobOverrides => ({ main: fields });

const apart = (term: JsonObject): JobOverrides => {
  const required = [{ topologyKey: 'zone', labelSelector: { matchLabels: { a: 'b' } }, ...term }];
  return pod({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } } });
};

const spread = (selector: JsonObject): JobOverrides =>
  pod({
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey: 'zone', whenUnsatisfiable: 'DoNotSchedule', ...selector },
    ],
  });

/** Empty values that the server stores, so that adding or removing them is a change. */
const STORED: readonly (readonly [what: string, without: JobOverrides, empty: JobOverrides])[] = [
  ['a security context of a container', {}, main({ securityContext: {} })],
  ['lifecycle hooks', {}, main({ lifecycle: {} })],
  ['capabilities', main({ securityContext: {} }), main({ securityContext: { capabilities: {} } })],
  ['an affinity', {}, pod({ affinity: {} })],
  ['a node affinity', pod({ affinity: {} }), pod({ affinity: { nodeAffinity: {} } })],
  ['a dnsConfig', {}, pod({ dnsConfig: {} })],
  ['pod-level resources', {}, pod({ resources: {} })],
  ['seLinuxOptions', pod({ securityContext: {} }), pod({ securityContext: { seLinuxOptions: {} } })],
  ['a selector of namespaces', apart({}), apart({ namespaceSelector: {} })],
  ['a selector of pods', spread({}), spread({ labelSelector: {} })],
  [
    'a volume',
    pod({ volumes: [{ name: 'a', emptyDir: {} }] }),
    pod({ volumes: [{ name: 'a', downwardAPI: {} }] }),
  ],
];

/** Empty values that equal an omitted field. */
const SAME_AS_OMITTED: readonly (readonly [what: string, without: JobOverrides, empty: JobOverrides])[] = [
  ['a security context of the pod', {}, pod({ securityContext: {} })],
  ['resources of a container', {}, main({ resources: {} })],
  ['limits', main({ resources: {} }), main({ resources: { limits: {}, requests: {} } })],
  ['overhead', {}, pod({ overhead: {} })],
  ['lists', {}, { pod: { volumes: [], hostAliases: [] }, main: { env: [], ports: [], args: [] } }],
  ['labels of a selector', spread({ labelSelector: {} }), spread({ labelSelector: { matchLabels: {} } })],
  ['an emptyDir', pod({ volumes: [{ name: 'a' }] }), pod({ volumes: [{ name: 'a', emptyDir: {} }] })],
];

export const EMPTY_ROWS: readonly UpdateCase[] = [
  ...STORED.flatMap(([what, without, empty]): UpdateCase[] => [
    [`adding ${what} with an empty value`, without, empty, [TEMPLATE_IMMUTABLE]],
    [`removing ${what} with an empty value`, empty, without, [TEMPLATE_IMMUTABLE]],
  ]),
  ...SAME_AS_OMITTED.flatMap(([what, without, empty]): UpdateCase[] => [
    [`adding ${what} with an empty value`, without, empty],
    [`removing ${what} with an empty value`, empty, without],
  ]),
  // Not tested in reverse, since the server would remove the labels that it generated.
  ['adding empty labels', {}, { template: { labels: {}, annotations: {} } }],
  ['adding empty metadata', {}, { template: {} }],
  [
    'a failure policy without rules',
    { spec: { podReplacementPolicy: 'Failed' } },
    { spec: { podReplacementPolicy: 'Failed', podFailurePolicy: { rules: [] } } },
    ['spec.podFailurePolicy: Invalid value: field is immutable'],
  ],
  [
    'an empty affinity of a suspended Job',
    { spec: { suspend: true } },
    { spec: { suspend: true }, pod: { affinity: {} } },
  ],
];
