/** Plays one random history of four schedules, and collects the breaches of the invariants. */

import type { KubeObject } from '#core/object/object.ts';
import type { Choices } from './choices.ts';
import { type Kill, slotCluster } from './cluster.ts';
import {
  type Actor,
  breachesOfHistory,
  breachesOfStart,
  confirmSlots,
  type Ledger,
  slotsWithoutRun,
  type TrueRun,
} from './invariants.ts';
import {
  isExcluded,
  isSecondPass,
  isSlot,
  localTime,
  manifestOf,
  matchesLocalTime,
  referenceOf,
  type Sketch,
  secondsAt,
  utcText,
} from './sketch.ts';

/** Disturbances happen only in the first part. In the rest, ticks catch up and record. */
const BUSY_STEPS = 80;
const LAST_STEP = 115;
/** The second within a step's first minute at which each thing happens. */
const SECOND = { slot: 0, tick: 5, user: 30, end: 50 };
const TICK = ['reconcile', '--health', '--lease', 'minutehand/minutehand'];
const SHARDS = [
  ['--shard', '0/2'],
  ['--shard', '1/2'],
];

interface ActiveRun {
  readonly object: KubeObject;
  readonly run: TrueRun;
  readonly lastStep: number;
}

export class History {
  readonly breaches: string[] = [];
  readonly log: string[] = [];
  /** How often each kind of event has happened, which shows that the invariants were exercised. */
  readonly events: string[] = [];
  private readonly choose: Choices;
  private readonly ledger: Ledger;
  private readonly cluster: ReturnType<typeof slotCluster>;
  private readonly shards: readonly string[][];
  private active: ActiveRun[] = [];
  private finished: ActiveRun[] = [];
  private step = 0;
  private second = 0;
  private actor: Actor = 'tick';
  private outageEnd = 0;
  private firstTick = 0;
  private previousTick = 0;
  private hasNews = true;
  /** The schedules that were edited since the last complete tick. */
  private readonly edited = new Set<string>();

  constructor(choices: Choices) {
    this.choose = choices;
    const { clock, sketches, percent } = this.choose;
    const managed = sketches.filter(({ type }) => type !== 'native');
    this.ledger = {
      clock,
      sketches: new Map(sketches.map((one) => [one.name, one])),
      runs: [],
      moves: [],
      passed: new Map(managed.map(({ name }) => [name, []])),
      confirmed: new Map(managed.map(({ name }) => [name, []])),
    };
    const isLarge = percent(30);
    this.shards = percent(15) ? SHARDS : [[]];
    this.cluster = slotCluster({
      manifests: sketches.map((one) => manifestOf(clock, one)),
      now: () => this.now,
      isLarge,
      onRun: (run) => this.checkStart(run),
    });
    this.log.push(
      ...[clock, { isLarge, shards: this.shards.length }, ...sketches].map((one) => JSON.stringify(one)),
    );
  }

  async play(): Promise<void> {
    for (; this.step <= LAST_STEP; this.step += 1) {
      this.second = SECOND.slot;
      if (this.step > 0) this.passSlots();
      this.second = SECOND.tick;
      if (this.step >= this.outageEnd) await this.tickIfNeeded();
      this.second = SECOND.user;
      if (this.step < BUSY_STEPS && this.choose.percent(14)) await this.disturb();
      if (this.step >= BUSY_STEPS) this.resume();
      this.second = SECOND.end;
      this.finishRuns();
      this.deleteExpiredRuns();
    }
    this.step = LAST_STEP;
    await this.checkHistory();
  }

  private get now(): number {
    return secondsAt(this.ledger.clock, this.step) + this.second;
  }

  private get managed(): Sketch[] {
    return [...this.ledger.sketches.values()].filter(({ type }) => type !== 'native');
  }

  /** Whether a recent slot has no run, so that it may still expire or get its record. */
  private get hasWaitingSlot(): boolean {
    const since = secondsAt(this.ledger.clock, this.step - 20);
    return this.managed.some(({ name }) => slotsWithoutRun(this.ledger, name, this.now).at(-1) > since);
  }

  private note(event: string, detail = ''): void {
    this.events.push(event);
    this.log.push(`${utcText(this.now)} ${event} ${detail}`);
    this.hasNews = true;
  }

  private async command(actor: Actor, argv: readonly string[], kill?: Kill) {
    this.actor = actor;
    const result = await this.cluster.command(argv, kill);
    if (result.code === 64 || /internal error|SelfCheck/i.test(result.stderr))
      this.breaches.push(`${argv.join(' ')} crashed: ${result.stderr}`);
    return result;
  }

  private checkStart(object: KubeObject): void {
    const name = object.metadata.name[0];
    const text = object.metadata.annotations['minutehand.dev/slot'];
    const start = { name, actor: this.actor, slot: text && Date.parse(text) / 1000, at: this.now };
    this.breaches.push(...breachesOfStart(this.ledger, start));
    if (this.ledger.sketches.get(name).after && text) this.events.push('follower starts');
    if (this.actor === 'tick' && this.now - start.slot > 90) this.events.push('late start');
    const { clock, sketches } = this.ledger;
    if (text && !matchesLocalTime(sketches.get(name), localTime(clock, start.slot)))
      this.events.push('skipped time starts');
    if (text && isSecondPass(clock, start.slot)) this.events.push('second pass starts');
    this.track(object, { ...start, exists: () => this.cluster.exists(object) });
  }

  private track(object: KubeObject, run: TrueRun): void {
    this.ledger.runs.push(run);
    this.active.push({ object, run, lastStep: this.step + this.choose.pick(0, 0, 0, 1, 3, 8, 25) });
    this.note(`${run.actor} starts`, `${run.name} ${run.slot && utcText(run.slot)}`);
  }

  private passSlots(): void {
    const { clock, sketches, passed } = this.ledger;
    for (const sketch of sketches.values()) {
      const wasExcluded = isExcluded(clock, sketch, this.now - clock.stepSeconds);
      if (wasExcluded && !isExcluded(clock, sketch, this.now)) this.hasNews = true;
      if (!isSlot(clock, sketch, this.now)) {
        // A tick must get the chance to start it by mistake.
        if (isSlot(clock, { ...sketch, isClean: true }, this.now))
          this.note('second pass is no slot', sketch.name);
        continue;
      }
      this.hasNews = true;
      passed.get(sketch.name)?.push(this.now);
      if (sketch.type !== 'native') continue;
      const job = this.cluster.startNativeJob(manifestOf(clock, sketch));
      const start = { name: sketch.name, actor: 'kubernetes', slot: this.now, at: this.now } as const;
      this.track(job, { ...start, exists: () => this.cluster.exists(job) });
    }
  }

  /** Most ticks could change nothing, and would only cost time. */
  private async tickIfNeeded(): Promise<void> {
    const isComplete =
      this.hasNews || (this.step % 5 === 0 && this.hasWaitingSlot) ? await this.tick() : true;
    if (isComplete) this.cluster.skipTicksUpTo(this.now + this.ledger.clock.stepSeconds - 60);
  }

  /** Returns whether the tick was complete. */
  private async tick(): Promise<boolean> {
    const { percent, below } = this.choose;
    // Only the Lease knows of an outage. A tick that updates it and then dies loses that, as the manual says.
    const isBeforeRelease = this.previousTick < secondsAt(this.ledger.clock, this.outageEnd);
    const kill =
      this.step < BUSY_STEPS && percent(15) ? { afterWrites: below(8), isBeforeRelease } : undefined;
    const existing = this.ledger.runs.filter((run) => run.exists());
    let wasKilled = false;
    for (const shard of this.shards) {
      const result = await this.command('tick', [...TICK, ...shard], kill);
      wasKilled ||= result.wasKilled;
    }
    this.hasNews = false;
    if (wasKilled) {
      this.note('killed tick', `after ${kill.afterWrites} writes`);
      return false;
    }
    for (const run of existing) run.seenAt = this.now;
    confirmSlots(this.ledger, this.previousTick);
    this.firstTick ||= this.now;
    this.previousTick = this.now;
    this.edited.clear();
    return true;
  }

  /**
   * An object shows only its last edit. After two edits between two ticks, nothing could tell whether the first came
   * before a slot or after it, so a schedule gets one.
   */
  private edit(event: string, sketch: Sketch, change: Partial<Sketch>): void {
    if (this.edited.has(sketch.name)) return;
    const changed = { ...sketch, ...change };
    this.edited.add(sketch.name);
    // A holiday changes which day is the month's nth business day.
    const shiftsDays = sketch.times.form === 'businessDay' && changed.holiday !== sketch.holiday;
    if (event === 'move' || event === 'rule' || shiftsDays)
      this.ledger.moves.push({ at: this.now, before: sketch });
    this.ledger.sketches.set(sketch.name, changed);
    this.cluster.apply(manifestOf(this.ledger.clock, changed));
    this.note(event, `${sketch.name} ${JSON.stringify(change)}`);
  }

  private resume(): void {
    for (const one of this.managed) if (one.paused) this.edit('resume', one, { paused: false });
  }

  private async backfill(sketch: Sketch): Promise<void> {
    const first = this.step - this.choose.below(50);
    const [from, to] = [first, first + 20].map((step) => utcText(secondsAt(this.ledger.clock, step)));
    const actor = this.choose.percent(25) ? 'repeat' : 'backfill';
    this.note(actor, `${sketch.name} ${from} ${to}`);
    const argv = ['backfill', referenceOf(sketch), '-n', 'shop', '--from', from, '--to', to];
    const { stdout } = await this.command(actor, actor === 'repeat' ? [...argv, '--repeat'] : argv);
    if (stdout.includes('add --repeat')) this.events.push('success is left out');
  }

  private async disturb(): Promise<unknown> {
    const { pick, below, times, exclusions } = this.choose;
    const sketch = pick(...this.managed);
    switch (pick('move', 'rule', 'exclude', 'pause', 'resume', 'outage', 'backfill', 'backfill', 'run')) {
      case 'move':
        return this.edit('move', sketch, { times: times(sketch.type) });
      case 'rule':
        return this.edit('rule', sketch, { isClean: !sketch.isClean });
      case 'exclude':
        return this.edit('exclude', sketch, exclusions(this.step - 10));
      case 'pause':
        return this.edit('pause', sketch, { paused: true });
      case 'resume':
        return this.resume();
      case 'outage':
        this.outageEnd = Math.min(BUSY_STEPS + 10, this.step + 3 + below(35));
        return this.note('outage', `until ${utcText(secondsAt(this.ledger.clock, this.outageEnd))}`);
      case 'backfill':
        return this.backfill(sketch);
      case 'run':
        return this.command('run', ['run', referenceOf(sketch), '-n', 'shop']);
    }
  }

  private finishRuns(): void {
    const ending = this.active.filter(({ lastStep }) => lastStep <= this.step);
    this.active = this.active.filter((one) => !ending.includes(one));
    this.finished.push(...ending);
    for (const { object, run } of ending) {
      const hasSucceeded = this.choose.percent(80);
      run.ended = { at: this.now, hasSucceeded };
      this.cluster.finish(object, hasSucceeded);
      this.note(hasSucceeded ? 'success' : 'failure', `${run.name} ${run.slot && utcText(run.slot)}`);
      const sketch = this.ledger.sketches.get(run.name);
      if (sketch.type === 'plan' || !this.cluster.isControlled(object)) continue;
      // The CronJob controller does this for a suspended CronJob too.
      const cronJob = manifestOf(this.ledger.clock, sketch);
      if (hasSucceeded) this.cluster.patchStatus(cronJob, { lastSuccessfulTime: utcText(this.now) });
      if (sketch.type === 'native' && sketch.historyLimit === 0) this.cluster.remove(object);
    }
  }

  private deleteExpiredRuns(): void {
    this.finished = this.finished.filter(({ run }) => run.exists());
    for (const { object, run } of this.finished) {
      if (run.ended.at + (this.cluster.ttlOf(object) ?? Infinity) > this.now) continue;
      this.cluster.remove(object);
      this.note('expiry', `${run.name} ${run.slot && utcText(run.slot)}`);
    }
  }

  private async checkHistory(): Promise<void> {
    const { stdout } = await this.command('run', ['status', '-A', '--history', '-o', 'json']);
    const { schedules } = JSON.parse(stdout);
    for (const { name } of this.managed) {
      const items = schedules.find((one) => one.name === name).history?.slots ?? [];
      const slots = slotsWithoutRun(this.ledger, name, secondsAt(this.ledger.clock, BUSY_STEPS + 10));
      this.events.push(...slots.map(() => 'slot without a run'));
      this.breaches.push(...breachesOfHistory(name, slots, items, this.firstTick));
      for (const { slot, lastSlot = '', outcome, cause = '', manual } of items)
        this.log.push(
          `history of ${name}: ${slot} ${lastSlot} ${manual ? 'manual ' : ''}${outcome} ${cause}`,
        );
    }
  }
}
