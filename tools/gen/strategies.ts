import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Document, isCollection, visit } from 'yaml';
import type { Generated } from './generated.ts';

export const SCRIPTS = join(import.meta.dirname, '../../examples/strategies/scripts');

const DATABASES = [
  {
    name: 'postgres',
    subject: 'one PostgreSQL database',
    image: 'docker.io/library/postgres:17',
    extension: 'pgdump',
  },
  {
    name: 'redis',
    subject: 'all databases of one Redis server',
    image: 'docker.io/library/redis:7.4',
    extension: 'rdb',
  },
];
const DESTINATIONS = [
  { name: 's3', subject: 'S3', root: 's3://{{ Parameters.bucket }}' },
  { name: 'volume', subject: 'a volume', root: 'pvc://{{ Parameters.claim }}' },
];
type Database = (typeof DATABASES)[number];
type Destination = (typeof DESTINATIONS)[number];

const DEFAULT_KEY_SECRET = 'backup-encryption';
const keySecret = (parameters: string) =>
  `{{ ${parameters}.encryptionSecret | default: "${DEFAULT_KEY_SECRET}" }}`;
const KEY_SECRET = keySecret('Parameters');
const passphrase = (name: string, prefix = 'ENCRYPTION_') => ({
  prefix,
  secretRef: { name, optional: true },
});
/** A Backup that records no Secret gets its class's Secret, but was encrypted with the default one. */
const passphrases = (name: string) => [
  passphrase(name),
  passphrase(DEFAULT_KEY_SECRET, 'DEFAULT_ENCRYPTION_'),
];
const BACKUP_SECRET = { secretRef: { name: '{{ Release.Name }}-backup' } };
const RESTORE_SECRET = { secretRef: { name: '{{ Release.Name }}-restore', optional: true } };
/** A backup checks and records how it would be restored, without the password for that. */
const RESTORE_SETTINGS = {
  RESTORE_USER: { secretKeyRef: { ...RESTORE_SECRET.secretRef, key: 'PGUSER' } },
  RESTORE_MODE: { secretKeyRef: { ...RESTORE_SECRET.secretRef, key: 'RESTORE_MODE' } },
};

/** initdb needs a name for its user, and CloudNativePG's images have neither user 999 nor nss_wrapper. */
export const PASSWD = 'root:x:0:0::/root:/bin/false\npostgres:x:999:999::/tmp:/bin/false\n';
const PASSWD_MOUNT = { name: 'passwd', mountPath: '/etc/passwd', subPath: 'passwd', readOnly: true };
function withPasswd({ spec }: { spec: { volumes: object[] } }) {
  const key = 'minutehand.dev/passwd';
  const items = [{ path: 'passwd', fieldRef: { fieldPath: `metadata.annotations['${key}']` } }];
  const volumes = [...spec.volumes, { name: 'passwd', downwardAPI: { items } }];
  return { metadata: { annotations: { [key]: PASSWD } }, spec: { ...spec, volumes } };
}

/** Prints a Liquid value so that Kubernetes does not expand `$$` or `$(VAR)` in it. */
const literal = (value: string) => `{{ ${value} | replace: "$", "$$" }}`;
/** A parameter that one RestoreJob sets. It overrides the application's Secrets. */
const requested = (name: string) => literal(`RestoreJob.Parameters.${name} | default: ""`);
const read = (file: string) => readFileSync(join(SCRIPTS, file), 'utf8');

function inline(file: string): string {
  return read(file)
    .replace(/^(#!| *# shellcheck ).*\n/gm, '')
    .replace(/^ *\. "\$\{0%\/\*\}\/([\w-]+\.sh)"\n/gm, (_, name) => inline(name));
}

function commandOf(file: string) {
  const script = inline(file);
  const forbidden = /\{\{|\{%|\$\{0%/.exec(script);
  if (forbidden) throw new Error(`${file} contains ${forbidden[0]}, which does not work in a pod template`);
  return {
    command: [/^#!.*bash/.test(read(file)) ? 'bash' : 'sh', '-c'],
    args: [script.replace(/\$(?=[$(])/g, () => '$$')],
  };
}

interface Inputs {
  readonly envFrom?: readonly object[];
  readonly env?: object;
  readonly mounts?: readonly object[];
}

function container(
  name: string,
  image: string,
  file: string,
  { envFrom = [], env = {}, mounts = [] }: Inputs,
) {
  const variables = Object.entries(env).map(([key, value]) => ({
    name: key,
    ...(typeof value === 'string' ? { value } : { valueFrom: value }),
  }));
  return {
    name,
    image,
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ['ALL'] },
    },
    terminationMessagePolicy: 'FallbackToLogsOnError',
    workingDir: '/work',
    volumeMounts: [{ name: 'work', mountPath: '/work' }, { name: 'tmp', mountPath: '/tmp' }, ...mounts],
    ...(envFrom.length > 0 && { envFrom }),
    ...(variables.length > 0 && { env: variables }),
    ...commandOf(file),
  };
}

function specOf(database: Database, destination: Destination) {
  const onVolume = destination.name === 'volume';
  const isPostgres = database.name === 'postgres';
  const pod = (...steps: object[]) => ({
    spec: {
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: 999,
        fsGroup: 999,
        ...(onVolume && { fsGroupChangePolicy: 'OnRootMismatch' }),
        seccompProfile: { type: 'RuntimeDefault' },
      },
      volumes: [
        { name: 'work', emptyDir: {} },
        { name: 'tmp', emptyDir: {} },
        ...(onVolume
          ? [{ name: 'backups', persistentVolumeClaim: { claimName: '{{ Parameters.claim }}' } }]
          : []),
      ],
      ...(steps.length > 1 && { initContainers: steps.slice(0, -1) }),
      containers: steps.slice(-1),
    },
  });
  const client = (name: string, { envFrom = [], env, mounts = [] }: Inputs) =>
    container(name, `{{ Parameters.image | default: "${database.image}" }}`, `${database.name}-${name}.sh`, {
      envFrom,
      mounts,
      env: { DEFAULT_RESTORE_MODE: '{{ Parameters.restoreMode | default: "" }}', ...env },
    });
  const storage = (name: string, { envFrom = [], env }: Inputs) =>
    container(name, 'docker.io/rclone/rclone:1.73', `${name}.sh`, {
      envFrom: onVolume ? envFrom : [{ secretRef: { name: 'backup-s3' } }, ...envFrom],
      env: { ...env, ...(onVolume && { VOLUME: '/backups' }) },
      mounts: onVolume
        ? [{ name: 'backups', mountPath: '/backups', readOnly: ['download', 'check'].includes(name) }]
        : [],
    });

  const uri = `${destination.root}/{{ BackupJob.Namespace }}/{{ BackupJob.Name }}.{{ BackupJob.UID | slice: 0, 8 }}.${database.extension}`;
  const recorded = {
    URI: literal('Backup.Artifact.URI | default: ""'),
    CHECKSUM: literal('Backup.Artifact.Checksum | default: ""'),
    STEM: `${destination.root}/{{ Backup.Namespace }}/{{ Backup.Name }}`,
    EXTENSION: database.extension,
  };
  const upload = storage('upload', {
    envFrom: [passphrase(KEY_SECRET)],
    env: {
      URI: uri,
      BACKUP_JOB_UID: '{{ BackupJob.UID }}',
      RECORD: literal('BackupJob.Record'),
      PARAMETERS: literal('Parameters | json'),
      KEY_SECRET,
    },
  });
  const download = storage('download', {
    envFrom: passphrases(KEY_SECRET),
    env: { ...recorded, SIZE: '{{ Backup.Artifact.SizeBytes | default: "" }}', KEY_SECRET },
  });
  const check = storage('check', {
    envFrom: passphrases(KEY_SECRET),
    env: { ARTIFACTS: literal('Check.Artifacts') },
  });
  const replacementKey = keySecret('Replacement.Parameters');
  const remove = storage('delete', {
    // The Plan may have moved from the volume to S3.
    envFrom: [
      ...(onVolume ? [{ secretRef: { name: 'backup-s3', optional: true } }] : []),
      ...passphrases(replacementKey),
    ],
    env: {
      ...recorded,
      ARTIFACTS: literal('Replacement.Artifacts | default: ""'),
      KEY_SECRET: replacementKey,
      ...(onVolume && { CLAIM: '{{ Parameters.claim }}' }),
    },
  });
  return {
    activeDeadlineSeconds: 14400,
    overridableParameters: [
      'encryptionSecret',
      'restoreMode',
      ...(isPostgres ? ['capacity', 'preloadLibraries'] : []),
    ],
    artifact: { uri },
    template: pod(
      client('dump', { envFrom: [BACKUP_SECRET], env: isPostgres ? RESTORE_SETTINGS : {} }),
      upload,
    ),
    restoreTemplate: pod(
      download,
      client('restore', {
        envFrom: [BACKUP_SECRET, RESTORE_SECRET],
        env: {
          REQUESTED_RESTORE_MODE: requested('restoreMode'),
          ...(isPostgres && { REQUESTED_CAPACITY: requested('capacity') }),
        },
      }),
    ),
    verifyTemplate: (isPostgres ? withPasswd : (template: object) => template)(
      pod(
        download,
        client('verify', {
          env: {
            CHECK: literal('Verify.Check'),
            ...(isPostgres && { PRELOAD_LIBRARIES: literal('Parameters.preloadLibraries | default: ""') }),
          },
          mounts: isPostgres ? [PASSWD_MOUNT] : [],
        }),
      ),
    ),
    checkTemplate: pod(check),
    deleteTemplate: pod(remove),
  };
}

function manifest(database: Database, destination: Destination): string {
  const document = new Document(
    {
      apiVersion: 'jobdriver.backups.cozystack.io/v1alpha1',
      kind: 'JobBackupStrategy',
      metadata: { name: `${database.name}-${destination.name}` },
      spec: specOf(database, destination),
    },
    { aliasDuplicateObjects: false },
  );
  visit(document, (_, node) => {
    if (isCollection(node) && JSON.stringify(node).length < 90) node.flow = true;
  });
  return `# Generated from scripts/ by "npm run gen".
# Backs up ${database.subject} to ${destination.subject}. See docs/backups/backups.md for the Secrets.
# Set the BackupClass parameter "image" to the server's version.
${document.toString({ lineWidth: 0, blockQuote: 'literal' })}`;
}

export const STRATEGIES: readonly Generated[] = DATABASES.flatMap((database) =>
  DESTINATIONS.map((destination) => ({
    path: `examples/strategies/${database.name}-${destination.name}.yaml`,
    make: async () => manifest(database, destination),
  })),
);
