import { orderPhase } from '#backups/api/order-phase.ts';
import { NO_DATABASE, readyReasonOf, SUPERSEDED } from '#backups/api/ready-reasons.ts';
import { DRIVER_ID } from '#backups/driver/resources.ts';
import type { DriverInput, OrderFact, OrderPlan } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { phaseText } from '#core/kind/run-fields.ts';
import { statusWriter } from '#core/kind/writer.ts';
import { textMember } from '#core/object/value-at.ts';
import { longNameFindings, metadataFindings } from '#kubernetes/api/metadata-findings.ts';
import type { Order, OrderKindInfo } from './order.ts';
import { orderPlan } from './order-plan.ts';
import { finishedOrderFacts } from './past-facts.ts';

/** Handles orders that are finished or have an unknown phase. Neither is modified. */
export function planFinished(order: Order, input: DriverInput): OrderPlan | undefined {
  const { object, kindInfo, status } = order;
  const phase = orderPhase(object);
  switch (phase) {
    case 'succeeded':
    case 'failed': {
      const ready = readyReasonOf(object);
      if (ready === SUPERSEDED || ready === NO_DATABASE)
        return orderPlan(order, 'finished', { reason: ready, detail: textMember(status, 'message') });
      const reason = phase === 'failed' ? kindInfo.failed : kindInfo.completed;
      const work = orderPlan(order, 'finished', {
        outcome: phase,
        reason,
        detail: textMember(status, 'message'),
      });
      // Computed lazily: finished orders accumulate, and ticks do not need their details.
      return {
        ...work,
        get facts() {
          return finishedOrderFacts(order, input);
        },
      };
    }
    case 'unknown': {
      const what = `${kindInfo.type.kind} ${order.name} has the unknown phase ${JSON.stringify(phaseText(object))}`;
      const why = 'Minutehand does not modify objects with an unknown phase';
      return orderPlan(order, 'invalid', {
        detail: what,
        findings: [{ code: 'UnknownPhase', severity: 'error', path: ['status', 'phase'], what, why }],
      });
    }
    case 'new':
    case 'pending':
    case 'running':
      return undefined;
  }
}

export function planInvalid(order: Order, findings: readonly Finding[]): OrderPlan {
  return orderPlan(order, 'invalid', { reason: findings[0]?.code, detail: findings[0]?.what, findings });
}

/** The Job's name derives from the order's name and must be a valid label value. */
export function nameFindings(name: string, { maxName, jobSuffix }: OrderKindInfo): readonly Finding[] {
  const why = `the Job name adds the suffix ${jobSuffix} and must not exceed 63 characters`;
  return longNameFindings(name, maxName, why);
}

/** Returns a result if the order belongs to this driver but must not be executed. */
export function planBlocked(
  order: Order,
  { settings }: DriverInput,
  facts: readonly OrderFact[],
): OrderPlan | undefined {
  const refused = [
    ...nameFindings(order.name, order.kindInfo),
    ...metadataFindings(order.object.metadata, order.kindInfo.type),
  ];
  if (refused.length > 0) return planInvalid(order, refused);
  const writer = statusWriter(order.object, {
    fields: order.kindInfo.statusFields,
    mode: settings.writers[DRIVER_ID] ?? 'manage',
    otherWriter: 'another driver',
  });
  if (writer.state === 'ours') return undefined;
  const detail =
    writer.since === 'configuration'
      ? 'Minutehand does not run it, because jobDriver is not set to manage'
      : `${writer.actor} writes its status`;
  return orderPlan(order, 'observed', { detail, facts });
}
