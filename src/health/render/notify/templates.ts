/** The variables of a templated body, and the ready bodies. Each string in a body is a Liquid template. */

import type { JsonObject } from '#core/object/object.ts';
import { plainBody } from './chat.ts';
import { titleMark } from './marks.ts';
import { type Notification, notificationDocument } from './notification.ts';

export interface BodyTemplate {
  readonly body: JsonObject;
  /** The most characters that the service accepts for the summary and the lines together. */
  readonly maxLength?: number;
  /** Query parameters to add to the URL. */
  readonly query?: Readonly<Record<string, string>>;
}

/** Unlike a TextBlock, a TextRun has no Markdown. Lines need separate blocks, because clients differ on line breaks. */
const TEAMS_LINES = `[{% for line in lines %}
  {"type": "RichTextBlock", "spacing": "None", "inlines": [{"type": "TextRun", "text": {{ line | json }}}]}
  {% unless forloop.last %},{% endunless %}
{% endfor %}]`;

const TEAMS: BodyTemplate = {
  body: {
    type: 'message',
    attachments: [
      {
        contentType: 'application/vnd.microsoft.card.adaptive',
        contentUrl: null,
        content: {
          type: 'AdaptiveCard',
          version: '1.2',
          msteams: { width: 'Full' },
          body: [
            {
              type: 'RichTextBlock',
              inlines: [{ type: 'TextRun', weight: 'Bolder', text: '{{ mark }}{{ summary }}' }],
            },
            { $json: TEAMS_LINES },
          ],
        },
      },
    ],
  },
};

/** Telegram finds no links, mentions or commands inside `pre`. Its limit counts the text without the markup. */
const TELEGRAM: BodyTemplate = {
  maxLength: 4096,
  body: {
    parse_mode: 'HTML',
    text: `{{ mark }}<b>{{ summary }}</b>{% if text != "" %}
<pre>{{ text | replace: "&", "&amp;" | replace: "<", "&lt;" | replace: ">", "&gt;" }}</pre>{% endif %}`,
    link_preview_options: { is_disabled: true },
  },
};

const SUPPRESS_EMBEDS = 4;

const DISCORD: BodyTemplate = {
  maxLength: 2000,
  // Otherwise Discord reports success for a message that it did not save.
  query: { wait: 'true' },
  body: {
    content:
      '{{ mark }}**{{ summary }}**{% if text != "" %}\n```\n{{ text | replace: "`", "\'" }}\n```{% endif %}',
    allowed_mentions: { parse: [] },
    flags: SUPPRESS_EMBEDS,
  },
};

export const READY_TEMPLATES = { teams: TEAMS, telegram: TELEGRAM, discord: DISCORD } as const;

/** The fields of a webhook's document, and the message as plain text. */
export function templateVariables(notification: Notification, { maxLength }: BodyTemplate): JsonObject {
  const document = notificationDocument(notification);
  const lines = plainBody(notification, maxLength).flatMap((entry) => entry.split('\n'));
  const shard = document.shard && { ...document.shard };
  // A template fails on an undefined variable, so every event has every field.
  const events = document.events.map((event) => ({
    logTail: [],
    warnings: [],
    note: '',
    rerun: '',
    logsWarning: '',
    ...event,
  }));
  return { ...document, shard, events, mark: titleMark(notification), lines, text: lines.join('\n') };
}
