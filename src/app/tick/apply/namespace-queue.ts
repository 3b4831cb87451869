/** Shares a limited number of concurrent writers among namespaces, so that a slow namespace delays only itself. */

export interface NamespaceQueue {
  /**
   * Queues one round of work. A namespace begins it after its own earlier rounds have ended. Resolves when only slow
   * namespaces have work left.
   */
  readonly run: <Item>(
    items: readonly Item[],
    namespaceOf: (item: Item) => string,
    work: (item: Item) => Promise<void>,
  ) => Promise<void>;
  /** Resolves when no namespace has work left. */
  readonly drain: () => Promise<void>;
  /** From now on, `run` does not wait for this namespace, and other namespaces go first. */
  readonly markSlow: (namespace: string) => void;
  readonly isSlow: (namespace: string) => boolean;
  readonly isIdle: (namespace: string) => boolean;
  /** The number of namespaces that have work left. */
  readonly countBusy: () => number;
}

type Task = () => Promise<void>;

interface Backlog {
  /** The unstarted tasks of the current round, last first. */
  tasks: Task[];
  readonly laterRounds: Task[][];
  running: number;
  pool: Pool;
}

/** The prompt namespaces, or the slow ones. */
interface Pool {
  /** The backlogs with a task that may start, in the order of their turns. */
  readonly ready: Set<Backlog>;
  running: number;
}

/** Hanging requests occupy the API server too, so all tasks together are limited to this multiple of `atOnce`. */
const OVERCOMMIT = 5;

/** After a task throws, no other starts. `run` and `drain` wait for the running ones and rethrow. */
export function createNamespaceQueue(atOnce: number): NamespaceQueue {
  const prompt: Pool = { ready: new Set(), running: 0 };
  const slow: Pool = { ready: new Set(), running: 0 };
  const backlogs = new Map<string, Backlog>();
  const errors: unknown[] = [];
  let change = Promise.withResolvers<void>();

  function backlogOf(namespace: string): Backlog {
    const backlog = backlogs.get(namespace) ?? { tasks: [], laterRounds: [], running: 0, pool: prompt };
    backlogs.set(namespace, backlog);
    return backlog;
  }

  function requestTurn(backlog: Backlog): void {
    if (hasEnded(backlog)) backlog.tasks = backlog.laterRounds.shift() ?? [];
    if (backlog.tasks.length > 0) backlog.pool.ready.add(backlog);
  }

  function nextTurn(): Backlog | undefined {
    const running = prompt.running + slow.running;
    if (errors.length > 0 || prompt.running >= atOnce || running >= OVERCOMMIT * atOnce) return undefined;
    const pool = prompt.ready.size === 0 && running < atOnce ? slow : prompt;
    const [first] = pool.ready;
    return first;
  }

  async function takeTurn(backlog: Backlog): Promise<void> {
    const task = backlog.tasks.pop();
    backlog.running += 1;
    backlog.pool.running += 1;
    backlog.pool.ready.delete(backlog);
    requestTurn(backlog);
    await task?.().catch((error: unknown) => errors.push(error));
    backlog.running -= 1;
    backlog.pool.running -= 1;
    requestTurn(backlog);
    advance();
  }

  function advance(): void {
    for (let next = nextTurn(); next !== undefined; next = nextTurn()) void takeTurn(next);
    change.resolve();
    change = Promise.withResolvers();
  }

  function isBusy(pools: readonly Pool[]): boolean {
    if (errors.length > 0) return prompt.running + slow.running > 0;
    return pools.some(({ ready, running }) => ready.size + running > 0);
  }

  async function waitFor(pools: readonly Pool[]): Promise<void> {
    while (isBusy(pools)) await change.promise;
    if (errors.length > 0) throw errors[0];
  }

  return {
    run(items, namespaceOf, work) {
      // A single writer has nothing to share, and keeps the order of the items.
      const groups = Map.groupBy(items, atOnce === 1 ? () => '' : namespaceOf);
      for (const [namespace, own] of groups) {
        const backlog = backlogOf(namespace);
        backlog.laterRounds.push(own.reverse().map((item) => async () => work(item)));
        requestTurn(backlog);
      }
      advance();
      return waitFor([prompt]);
    },
    drain: () => waitFor([prompt, slow]),
    markSlow(namespace) {
      const backlog = backlogOf(namespace);
      if (backlog.pool === slow) return;
      prompt.ready.delete(backlog);
      prompt.running -= backlog.running;
      slow.running += backlog.running;
      backlog.pool = slow;
      requestTurn(backlog);
      advance();
    },
    isSlow: (namespace) => backlogOf(namespace).pool === slow,
    isIdle: (namespace) => hasEnded(backlogOf(namespace)),
    countBusy: () => [...backlogs.values()].filter((backlog) => !hasEnded(backlog)).length,
  };
}

function hasEnded({ tasks, running }: Backlog): boolean {
  return tasks.length === 0 && running === 0;
}
