import type { Parameters } from '#backups/parameters.ts';
import type { Application, TypedReference } from '#backups/reference.ts';
import type { OrderFact, OrderPlan } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { SourceBackup } from './context.ts';
import type { Order } from './order.ts';
import type { RunningOrder } from './running.ts';
import type { JobBackupStrategySpec } from './strategy.ts';

/** The result of evaluating an order before any live reads. `rest` means that the plan is already final. */
export type OrderEvaluation =
  | { readonly at: 'rest'; readonly work: OrderPlan }
  /** Starting needs the application and the template engine. */
  | { readonly at: 'start'; readonly start: StartableOrder }
  /** The Job exists. Its pod's termination message may be needed. */
  | { readonly at: 'job'; readonly running: RunningOrder };

/** An order whose strategy is resolved. It can start once its application has been read. */
export interface StartableOrder extends ResolvedOrder {
  readonly strategy: JobBackupStrategySpec;
}

/** An order of this driver, with its references resolved. */
export interface ResolvedOrder {
  readonly order: Order;
  readonly strategyRef: TypedReference & { readonly apiGroup: string };
  readonly parameters: Parameters;
  /** For a restore: the Backup, and the parameters that the RestoreJob sets. */
  readonly restore?: { readonly backup: KubeObject; readonly overrides: Parameters };
  /** The backup source or restore target. */
  readonly application: Application;
  /** Undefined for a backup. */
  readonly backup: SourceBackup | undefined;
  readonly facts: readonly OrderFact[];
}
