import type { Finding } from '#core/kind/kind.ts';
import { invalidField } from '#kubernetes/api/issue.ts';
import { dnsSubdomainProblem } from '#kubernetes/api/metadata.ts';
import { exceedsQuantity, parseQuantity } from '#kubernetes/api/quantity.ts';
import type { DefragRule } from './schema.ts';

/** Fix suggestions shared by `validate` and the CRD's validation rules. */
export const ADVICE = {
  cluster: 'use the name of an EtcdCluster',
  exclusive: 'set either rule.all or the thresholds',
  quantity: 'use a quantity such as 200Mi',
  positive: 'use a quantity above 0',
  percent: 'use a whole percentage from 1% to 99%',
  quotaNeeded: 'set quotaUsageAbove or remove minReclaim',
  floor: 'lower minReclaim or raise freeSpaceAbove',
} as const;

const PERCENT = /^[1-9][0-9]?%$/;

function invalid(field: string, what: string, fix: string): Finding {
  return invalidField(['spec', 'rule', field], `spec.rule.${field} ${what}`, fix);
}

function quantityFinding(field: string, value: string | number | undefined): Finding[] {
  if (value === undefined) return [];
  const quantity = parseQuantity(value);
  if (quantity === undefined)
    return [invalid(field, `is ${JSON.stringify(value)}, which is not a quantity`, ADVICE.quantity)];
  return quantity.sign <= 0 ? [invalid(field, `is ${value}`, ADVICE.positive)] : [];
}

export function ruleFindings({
  all,
  freeSpaceAbove,
  quotaUsageAbove,
  minReclaim,
}: DefragRule = {}): Finding[] {
  const findings = [
    ...quantityFinding('freeSpaceAbove', freeSpaceAbove),
    ...quantityFinding('minReclaim', minReclaim),
  ];
  const report = (field: string, what: string, fix: string) => findings.push(invalid(field, what, fix));
  if (all === true && (freeSpaceAbove ?? quotaUsageAbove ?? minReclaim) !== undefined)
    report('all', 'excludes freeSpaceAbove, quotaUsageAbove and minReclaim', ADVICE.exclusive);
  if (quotaUsageAbove !== undefined && !PERCENT.test(quotaUsageAbove))
    report('quotaUsageAbove', `is ${JSON.stringify(quotaUsageAbove)}`, ADVICE.percent);
  if (minReclaim !== undefined && quotaUsageAbove === undefined)
    report('minReclaim', 'needs quotaUsageAbove', ADVICE.quotaNeeded);
  if (exceedsQuantity(minReclaim, freeSpaceAbove))
    report('minReclaim', `(${minReclaim}) exceeds freeSpaceAbove (${freeSpaceAbove})`, ADVICE.floor);
  return findings;
}

/** The cluster name must be a valid object name and label value. */
export function clusterFindings(name: string): Finding[] {
  const problem = dnsSubdomainProblem(name);
  if (problem === undefined) return [];
  const what = `spec.clusterRef.name is ${JSON.stringify(name.slice(0, 60))}: ${problem}`;
  return [invalidField(['spec', 'clusterRef', 'name'], what, ADVICE.cluster)];
}
