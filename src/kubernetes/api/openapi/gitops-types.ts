/**
 * The schemas of Flux 2.9 and Argo CD 3.5, in the notation of `types.ts`. A field without a type is a string.
 * Sources: the CRDs of kustomize-controller, helm-controller, source-controller and Argo CD.
 */
const object = (spec: string): string => `apiVersion kind metadata:ObjectMeta spec:${spec}! status:any`;
const HELM_ACTION = 'disableHooks:boolean disableWait:boolean timeout:Duration';
const HELM_APPLY = `${HELM_ACTION} crds:Skip|Create|CreateReplace disableOpenAPIValidation:boolean
  disableSchemaValidation:boolean disableTakeOwnership:boolean disableWaitForJobs:boolean strategy:HelmStrategy`;
const REMEDIATION = 'ignoreTestFailures:boolean remediateLastFailure:boolean retries:int64';
const FLUX_APPLY = `commonMetadata:CommonMetadata dependsOn:[]Dependency healthCheckExprs:[]HealthExpression
  interval:Duration! kubeConfig:KubeConfig serviceAccountName suspend:boolean targetNamespace timeout:Duration`;
const FLUX_SOURCE = 'secretRef:NameReference suspend:boolean timeout:Duration url!';

const TABLE: Readonly<Record<string, string>> = {
  Kustomization: object('KustomizationSpec'),
  KustomizationSpec: `${FLUX_APPLY} buildMetadata:[]originAnnotations|transformerAnnotations components:[]string
    decryption:Decryption deletionPolicy:MirrorPrune|Delete|WaitForTermination|Orphan force:boolean
    healthChecks:[]HealthCheck ignore:[]IgnoreRule ignoreMissingComponents:boolean images:[]Image namePrefix
    nameSuffix patches:[]Patch path postBuild:PostBuild prune:boolean! retryInterval:Duration
    sourceRef:SourceReference! wait:boolean`,
  CommonMetadata: 'annotations:{}string labels:{}string',
  NameReference: 'name!',
  KeyReference: 'name! key',
  Dependency: 'name! namespace readyExpr',
  HealthExpression: 'apiVersion! current! failed inProgress kind',
  HealthCheck: 'apiVersion kind! name! namespace',
  KubeConfig: 'configMapRef:NameReference secretRef:KeyReference',
  Decryption: 'provider! secretRef:NameReference serviceAccountName',
  Selector: 'annotationSelector group kind labelSelector name namespace version',
  IgnoreRule: 'paths:[]string! target:Selector',
  Image: 'digest name! newName newTag',
  Patch: 'patch! target:Selector',
  PostBuild:
    'substitute:{}string substituteFrom:[]SubstituteReference substituteStrategy:WithVariables|Always',
  SubstituteReference: 'kind:Secret|ConfigMap! name! optional:boolean',
  SourceReference: 'apiVersion kind:OCIRepository|GitRepository|Bucket|ExternalArtifact! name! namespace',

  HelmRelease: object('HelmReleaseSpec'),
  HelmReleaseSpec: `${FLUX_APPLY} chart:ChartTemplate chartRef:ChartReference driftDetection:DriftDetection
    install:Install maxHistory:int64 persistentClient:boolean postRenderStrategy:nohooks|combined|separate
    postRenderers:[]PostRenderer releaseName rollback:Rollback storageNamespace test:HelmTest uninstall:Uninstall
    upgrade:Upgrade values:any valuesFrom:[]ValuesReference waitStrategy:NameReference`,
  ChartTemplate: 'metadata:CommonMetadata spec:ChartTemplateSpec!',
  ChartTemplateSpec: `chart! ignoreMissingValuesFiles:boolean interval:Duration reconcileStrategy:ChartVersion|Revision
    sourceRef:ChartSource! valuesFiles:[]string verify:any version`,
  ChartSource: 'apiVersion kind:HelmRepository|GitRepository|Bucket! name! namespace',
  ChartReference: 'apiVersion kind:OCIRepository|HelmChart|ExternalArtifact! name! namespace',
  DriftDetection: 'ignore:[]IgnoreRule mode:enabled|warn|disabled',
  HelmStrategy: 'name:RemediateOnFailure|RetryOnFailure! retryInterval:Duration',
  Install: `${HELM_APPLY} createNamespace:boolean remediation:InstallRemediation replace:boolean
    serverSideApply:boolean skipCRDs:boolean`,
  InstallRemediation: REMEDIATION,
  Upgrade: `${HELM_APPLY} chartNameChangeStrategy:InPlaceUpdate|Reinstall cleanupOnFail:boolean force:boolean
    preserveValues:boolean remediation:UpgradeRemediation serverSideApply:enabled|disabled|auto`,
  UpgradeRemediation: `${REMEDIATION} strategy:rollback|uninstall`,
  Rollback: `${HELM_ACTION} cleanupOnFail:boolean disableWaitForJobs:boolean force:boolean recreate:boolean
    serverSideApply:enabled|disabled|auto`,
  Uninstall: `${HELM_ACTION} deletionPropagation:background|foreground|orphan keepHistory:boolean`,
  HelmTest: 'enable:boolean filters:[]any ignoreFailures:boolean timeout:Duration',
  PostRenderer: 'kustomize:KustomizeRenderer',
  KustomizeRenderer: 'images:[]Image patches:[]Patch',
  ValuesReference: 'kind:Secret|ConfigMap! literal:boolean name! optional:boolean targetPath valuesKey',

  GitRepository: object('GitRepositorySpec'),
  GitRepositorySpec: `${FLUX_SOURCE} ignore include:[]GitInclude interval:Duration! provider:generic|aws|azure|github
    proxySecretRef:NameReference recurseSubmodules:boolean ref:GitReference serviceAccountName
    sparseCheckout:[]string verify:any`,
  GitInclude: 'fromPath repository:NameReference! toPath',
  GitReference: 'branch commit name semver tag',
  HelmRepository: object('HelmRepositorySpec'),
  HelmRepositorySpec: `${FLUX_SOURCE} accessFrom:any certSecretRef:NameReference insecure:boolean interval:Duration
    passCredentials:boolean provider:generic|aws|azure|gcp type:default|oci`,
  OCIRepository: object('OCIRepositorySpec'),
  OCIRepositorySpec: `${FLUX_SOURCE} certSecretRef:NameReference ignore insecure:boolean interval:Duration!
    layerSelector:LayerSelector provider:generic|aws|azure|gcp proxySecretRef:NameReference ref:OCIReference
    serviceAccountName verify:any`,
  LayerSelector: 'mediaType operation:extract|copy',
  OCIReference: 'digest semver semverFilter tag',

  Application: `${object('ApplicationSpec')} operation:any`,
  ApplicationSpec: `destination:Destination! ignoreDifferences:[]IgnoredDifference info:[]any project!
    revisionHistoryLimit:int64 source:ApplicationSource sourceHydrator:any sources:[]ApplicationSource
    syncPolicy:SyncPolicy`,
  Destination: 'name namespace server',
  IgnoredDifference: `group jqPathExpressions:[]string jsonPointers:[]string kind! managedFieldsManagers:[]string name
    namespace`,
  ApplicationSource: `chart directory:DirectoryOptions helm:HelmOptions kustomize:KustomizeOptions name path plugin:any
    ref repoURL! tagPrefix targetRevision`,
  DirectoryOptions: 'disableExtensionFilter:boolean exclude include jsonnet:any recurse:boolean',
  HelmOptions: `apiVersions:[]string fileParameters:[]any ignoreMissingValueFiles:boolean kubeVersion namespace
    parameters:[]HelmParameter passCredentials:boolean releaseName skipCrds:boolean skipSchemaValidation:boolean
    skipTests:boolean valueFiles:[]string values valuesObject:{}any version`,
  HelmParameter: 'forceString:boolean name value',
  KustomizeOptions: `apiVersions:[]string commonAnnotations:{}string commonAnnotationsEnvsubst:boolean
    commonLabels:{}string components:[]string forceCommonAnnotations:boolean forceCommonLabels:boolean
    ignoreMissingComponents:boolean images:[]string kubeVersion labelIncludeTemplates:boolean
    labelWithoutSelector:boolean namePrefix nameSuffix namespace patches:[]any replicas:[]any version`,
  SyncPolicy:
    'automated:AutomatedSync managedNamespaceMetadata:CommonMetadata retry:Retry syncOptions:[]string',
  AutomatedSync: 'allowEmpty:boolean enabled:boolean prune:boolean selfHeal:boolean',
  Retry: 'backoff:Backoff limit:int64 refresh:boolean',
  Backoff: 'duration factor:int64 maxDuration',

  ApplicationSet: object('ApplicationSetSpec'),
  ApplicationSetSpec: `applyNestedSelectors:boolean generators:[]Generator! goTemplate:boolean
    goTemplateOptions:[]string ignoreApplicationDifferences:[]any preservedFields:any strategy:any
    syncPolicy:ApplicationSetSyncPolicy template:ApplicationTemplate! templatePatch`,
  Generator: `clusterDecisionResource:any clusters:any git:any list:any matrix:any merge:any plugin:any
    pullRequest:any scmProvider:any selector:any`,
  ApplicationSetSyncPolicy: `applicationsSync:create-only|create-update|create-delete|sync
    preserveResourcesOnDeletion:boolean`,
  ApplicationTemplate: 'metadata:ObjectMeta! spec:ApplicationSpec!',
};

function fieldOf(word: string): readonly [string, string] {
  const [, name = '', type, required = ''] = /^(\w+)(?::([^!]+))?(!)?$/.exec(word) ?? [];
  return [name, `${type ?? 'string'}${required}`];
}

export const GITOPS_TYPES: Readonly<Record<string, Readonly<Record<string, string>>>> = Object.fromEntries(
  Object.entries(TABLE).map(([type, words]) => [type, Object.fromEntries(words.split(/\s+/).map(fieldOf))]),
);
