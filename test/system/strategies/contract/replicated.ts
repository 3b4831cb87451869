import { expect, test } from 'vitest';
import { inTurn, type Route, seeded, startBalancer } from './balancer.ts';
import { type Subject, succeeds } from './contract.ts';
import { ChartSite } from './site.ts';

/** A primary with two replicas. If the engine allows it, the login can write to the replicas. */
export interface Replicated {
  readonly subject: Subject;
  readonly primary: string;
  readonly replicas: readonly string[];
  /** Puts the port into the subject's Secret. */
  pointAt(port: string): unknown;
  /** Returns the replicas' states once they have replayed everything. Fails if one has stopped replicating. */
  replicaStates(): Promise<unknown[]>;
  /** The primary's state without the draft of a journal, which a restore that has lost the server cannot drop. */
  stateWithoutDraft?(): Promise<unknown>;
  /** Makes the replicas' data differ from the primary's until the test ends. */
  diverge(): Promise<unknown>;
}

export interface ReplicatedEngine {
  prepare(): Promise<Replicated>;
  /** Whether a restore finds the primary among the replicas. Otherwise it refuses. */
  readonly findsPrimary: boolean;
}

/** Defines the tests of the contract for a Service that selects a primary and its replicas. */
export function describeReplicated(engine: ReplicatedEngine, directory: () => Promise<string>): void {
  async function given() {
    const servers = await engine.prepare();
    const { subject, primary } = servers;
    await servers.replicaStates();
    const site = await ChartSite.open(subject.setup, await directory());
    async function route(to: Route) {
      const balancer = await startBalancer(to);
      servers.pointAt(balancer.port);
      await site.use(subject.setup);
      return balancer;
    }
    async function allHave(state: unknown, message: string) {
      expect([await subject.state(), ...(await servers.replicaStates())], message).toEqual([
        state,
        state,
        state,
      ]);
    }
    /** Backs up through the route, and then changes the data. */
    async function backUp(to: Route = () => primary) {
      await route(to);
      succeeds(await site.take());
      const original = await subject.state();
      await subject.change();
      await servers.replicaStates();
      return { original, changed: await subject.state() };
    }
    return { ...servers, site, route, allHave, backUp, ports: [...servers.replicas, primary] };
  }
  const REFUSAL = { ok: false, message: expect.stringMatching(/--parameter service.*was not changed/) };

  const outcome = engine.findsPrimary ? 'is exact' : 'changes nothing';
  test(`1, 3, 4: through a balancing Service, a backup succeeds, a restore ${outcome}, and replication goes on`, async () => {
    const { site, ports, route, backUp, allHave } = await given();
    const { original, changed } = await backUp(seeded(ports, 1));
    // A replica answers first, and then the primary twice, which would pass a check on a single connection.
    await route(seeded(ports, 12));
    const result = await site.restoreNewest();
    await allHave(result.ok ? original : changed, result.message);
    expect(result).toMatchObject(engine.findsPrimary ? { ok: true } : REFUSAL);
  });

  test('1: a restore onto a replica changes nothing, and names the fix', async () => {
    const { site, replicas, route, backUp, allHave } = await given();
    const { changed } = await backUp();
    await route(() => replicas[0]);
    const result = await site.restoreNewest();
    await allHave(changed, result.message);
    expect(result).toMatchObject(REFUSAL);
  });

  test.each([0.75, 0.25, 0.5, 0.9])(
    '1: if the Service moves to a replica after %d of a restore, only the primary is written, and the message is true',
    async (share) => {
      const { site, subject, primary, replicas, route, backUp, allHave, stateWithoutDraft } = await given();
      const { original } = await backUp();
      const direct = await route(() => primary);
      succeeds(await site.restoreNewest());
      await subject.change();
      const changed = await subject.state();
      await route((connection) => (connection < direct.connections() * share ? primary : replicas[0]));
      const { ok, message, outcome } = await site.restoreNewest();
      // MariaDB may be unable to dump a database whose tables are set aside.
      const now = await subject
        .state()
        .catch((error) => void expect(outcome, error.stderr).toBe('partly-changed'));
      if (now !== undefined) await allHave(now, message);
      if (ok) expect(now).toEqual(original);
      if (message.includes('was not changed'))
        expect((await stateWithoutDraft?.()) ?? now, message).toEqual(changed);
      await route(() => primary);
      succeeds(await site.restoreNewest());
      await allHave(original, message);
    },
  );

  test.each([1, 0])(
    '3: a Backup through a Service whose pod %d answers first records the server that its data is from',
    async (first) => {
      const { site, subject, primary, replicas, route, diverge } = await given();
      await diverge();
      const onPrimary = await subject.state();
      const order = [primary, ...replicas, primary].slice(first, first + 3);
      await route(inTurn(order));
      succeeds(await site.take());
      const { stale, lagSeconds, uncertain } = site.newest().contents;
      expect(uncertain).toBeUndefined();
      await route(() => primary);
      succeeds(await site.restoreNewest());
      const restored = expect(await subject.state());
      (stale === undefined && lagSeconds === undefined ? restored : restored.not).toEqual(onPrimary);
    },
  );
}
