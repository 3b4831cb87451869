/** The parts of the shipped strategies that say how a pod finds its server and how much it may use. */

/** Prints a Liquid value so that Kubernetes does not expand `$$` or `$(VAR)` in it. */
export const literal = (value: string): string => `{{ ${value} | replace: "$", "$$" }}`;
export const parameter = (name: string): string => literal(`Parameters.${name} | default: ""`);
const json = (template: string): object => ({ $json: template });

/** What a pod template adds for its database container. */
export interface PodPart {
  readonly envFrom?: readonly object[];
  readonly env?: object;
  readonly mounts?: readonly object[];
  readonly volumes?: readonly object[];
  readonly metadata?: object;
  readonly spec?: object;
  readonly resources?: object;
}

export function joined(...parts: readonly PodPart[]): PodPart {
  const list = (field: 'envFrom' | 'mounts' | 'volumes'): object[] =>
    parts.flatMap((one) => one[field] ?? []);
  const env = Object.assign({}, ...parts.map((one) => one.env));
  return Object.assign({}, ...parts, {
    env,
    envFrom: list('envFrom'),
    mounts: list('mounts'),
    volumes: list('volumes'),
  });
}

export const CONNECTION_PARAMETERS = ['secret', 'passwordKey', 'user', 'service', 'port'];
const IS_CNPG = 'Application.apiVersion == "postgresql.cnpg.io/v1"';
const CNPG_SECRET = `{% liquid
  assign spec = Application.spec | default: nil
  if Parameters.secret
    echo Parameters.secret
  elsif Application.apiVersion != "postgresql.cnpg.io/v1"
    echo Release.Name
  elsif spec.enableSuperuserAccess
    assign name = Release.Name | append: "-superuser"
    echo spec.superuserSecret.name | default: name
  elsif spec.bootstrap.recovery.secret.name
    echo spec.bootstrap.recovery.secret.name
  elsif spec.bootstrap.pg_basebackup.secret.name
    echo spec.bootstrap.pg_basebackup.secret.name
  else
    assign name = Release.Name | append: "-app"
    echo spec.bootstrap.initdb.secret.name | default: name
  endif
%}`;

/** The inputs of connection.sh. The Secret `<application>-backup` is read only if the Plan says nothing else. */
export function connection(isPostgres: boolean): PodPart {
  const secretName = isPostgres ? CNPG_SECRET : '{{ Parameters.secret | default: Release.Name }}';
  const own = (prefix: string): object =>
    json(
      `{% unless ${CONNECTION_PARAMETERS.map((name) => `Parameters.${name}`).join(' or ')} %}\n` +
        `{ ${prefix}"secretRef": { "name": "{{ Release.Name }}-backup", "optional": true } }\n{% endunless %}`,
    );
  return {
    envFrom: [own(''), own('"prefix": "OWN_", ')],
    volumes: [{ name: 'secret', secret: { secretName, optional: true } }],
    mounts: [{ name: 'secret', mountPath: '/secret', readOnly: true }],
    env: {
      SECRET_DIRECTORY: '/secret',
      SECRET: secretName,
      NAMESPACE: '{{ Release.Namespace }}',
      SERVICE: `{{ Release.Name }}${isPostgres ? `{% if ${IS_CNPG} %}-rw{% endif %}` : ''}`,
      ...Object.fromEntries(
        CONNECTION_PARAMETERS.map((name) => [
          `PLAN_${name.replace(/[A-Z]/, '_$&').toUpperCase()}`,
          parameter(name),
        ]),
      ),
    },
  };
}

const ifClaim = (template: string): object => json(`{% if Parameters.dataClaim %}\n${template}\n{% endif %}`);
const POD = 'Application.spec.template.spec';
const identity = (field: string, fallback: string): object =>
  ifClaim(
    `{% assign ofPod = ${POD}.securityContext.${field} | default: ${fallback} %}\n` +
      `{{ ${POD}.containers[0].securityContext.${field} | default: ofPod | json }}`,
  );

/** Mounts the application's claim on its node, and as its user. Another fsGroup would change the files' group. */
export const DATA_CLAIM: PodPart = {
  volumes: [
    ifClaim(
      '{ "name": "data", "persistentVolumeClaim": { "claimName": {{ Parameters.dataClaim | json }} } }',
    ),
  ],
  mounts: [ifClaim('{ "name": "data", "mountPath": "/data" }')],
  env: { DATA_DIRECTORY: '{% if Parameters.dataClaim %}/data{% endif %}', PLAN_PATH: parameter('path') },
  spec: {
    securityContext: {
      runAsUser: identity('runAsUser', '999'),
      runAsGroup: identity('runAsGroup', 'nil'),
      fsGroup: ifClaim(`{{ ${POD}.securityContext.fsGroup | default: nil | json }}`),
      fsGroupChangePolicy: 'OnRootMismatch',
    },
    affinity: json(`{% if Parameters.dataClaim and Application.status.replicas > 0 %}
{ "podAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": [
  { "topologyKey": "kubernetes.io/hostname", "labelSelector": {{ Application.spec.selector | json }} }
] } }
{% endif %}`),
  },
};

/** A quantity: `base` MiB, and multiples of an artifact's stored size and of its size once loaded. */
export function sized(backup: 'Backup' | 'Previous', base: number, stored: number, loaded = 0): string {
  const size = `{% assign stored = ${backup}.Artifact.SizeBytes | default: 0 | times: ${stored} %}`;
  const data = loaded
    ? `${backup}.Artifact.DataBytes | default: stored | times: ${loaded} | plus: stored`
    : 'stored';
  return `${size}{{ ${data} | divided_by: 1048576 | ceil | plus: ${base} }}Mi`;
}
