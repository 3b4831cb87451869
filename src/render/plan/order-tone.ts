import type { OrderState } from '#core/kind/driver.ts';
import type { ColorRole } from '#render/text/palette.ts';

export function colorOfOrderState(state: OrderState): ColorRole {
  switch (state) {
    case 'started':
    case 'succeeded':
      return 'good';
    case 'failed':
    case 'invalid':
    case 'unreadable':
      return 'bad';
    case 'pending':
    case 'waiting':
    case 'suspended':
    case 'releasing':
      return 'warning';
    case 'running':
    case 'foreign':
    case 'finished':
    case 'deleting':
    case 'observed':
      return 'faint';
  }
}
