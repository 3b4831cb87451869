/** Renders the body of a sink from its template, and checks a user's template before an alert depends on it. */

import type { Ports } from '#app/session/ports.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { asObject } from '#core/object/value-at.ts';
import { instant } from '#core/time/instant.ts';
import type { AlertEvent } from '#health/notify/event.ts';
import type { Notification } from '#health/render/notify/notification.ts';
import { type BodyTemplate, templateVariables } from '#health/render/notify/templates.ts';
import { plainCause } from '#kubernetes/pods/cause.ts';
import type { Config, SinkSettings } from './config.ts';

type TemplatePorts = Pick<Ports, 'renderJson'>;

export function renderBody(
  ports: TemplatePorts,
  template: BodyTemplate,
  notification: Notification,
): ReturnType<Ports['renderJson']> {
  return ports.renderJson(template.body, ['body'], templateVariables(notification, template));
}

export function ownTemplate({ body }: SinkSettings): BodyTemplate | undefined {
  return body && { body: asObject(JSON.parse(JSON.stringify(body))) };
}

const NOW = instant(1_800_000_000);
const ALERT = {
  key: { group: 'batch', kind: 'CronJob', namespace: 'shop', name: 'report' },
  health: 'failing',
  reason: 'RunFailed',
  since: NOW,
  flapping: false,
  missed: false,
} as const;
/** It breaks JSON that a template builds without the filter `json`. */
const QUOTED = 'no file "C:\\data"';
const FIRING: AlertEvent = {
  ...ALERT,
  status: 'firing',
  message: QUOTED,
  cause: plainCause(QUOTED),
  logs: QUOTED,
};
const REMINDER: AlertEvent = { ...FIRING, status: 'reminder', logTail: { id: '', lines: [QUOTED] } };
const RECOVERED: AlertEvent = { ...ALERT, status: 'recovered', endedAt: NOW };

const EMPTY: Notification = { now: NOW, events: [], untracked: 0, wasTruncated: false };
const SAMPLES: readonly (readonly [string, Notification])[] = [
  ['an alert', { ...EMPTY, events: [FIRING] }],
  ['a recovery', { ...EMPTY, events: [RECOVERED] }],
  ['several alerts', { ...EMPTY, events: [FIRING, REMINDER, RECOVERED], untracked: 1 }],
  ['a message without events', { ...EMPTY, events: [FIRING], isBrief: true }],
  ['a test message', { ...EMPTY, isTest: true }],
];

/** Renders the sink's own template for each form of message, and returns the first error. */
export async function templateProblem(ports: TemplatePorts, sink: SinkSettings): Promise<string | undefined> {
  const template = ownTemplate(sink);
  if (template === undefined) return undefined;
  for (const [name, sample] of SAMPLES) {
    const rendered = await renderBody(ports, template, sample);
    if (!rendered.ok) return `its template fails for ${name}: ${rendered.problem}`;
  }
  return undefined;
}

export async function templateErrors(
  ports: TemplatePorts,
  { notifications }: Config,
): Promise<readonly Diagnostic[]> {
  const errors: Diagnostic[] = [];
  for (const sink of notifications?.sinks ?? []) {
    const problem = await templateProblem(ports, sink);
    if (problem === undefined) continue;
    const what = `the sink ${sink.name} cannot send notifications, because ${problem}`;
    const fix = 'correct its body; docs/guides/notifications.md lists the variables';
    errors.push({ code: 'InvalidConfig', severity: 'error', what, fix });
  }
  return errors;
}
