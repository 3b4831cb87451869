import { resourceType } from '#core/object/resource.ts';

const GROUP = 'etcd-operator.cozystack.io';
const VERSION = 'v1alpha2';

export const POLICY = resourceType(GROUP, VERSION, 'EtcdDefragPolicy', 'etcddefragpolicies');

export const DEFRAG = resourceType(GROUP, VERSION, 'EtcdDefrag', 'etcddefrags');

export const POLICY_LABEL = `${GROUP}/defrag-policy`;
export const CLUSTER_LABEL = `${GROUP}/cluster`;
