import { openState } from '#app/health/notify/state.ts';
import { keyOf } from '#core/object/key.ts';
import { toHealthObservations } from '#health/notify/observation.ts';
import { planOutbox } from '#health/notify/outbox.ts';
import { slackRequest } from '#health/render/notify/chat.ts';
import { assessSchedule } from '#health/status/assess.ts';
import { read } from '#test/system/properties/support/tick.ts';
import { BackupCluster, nameOf, statusField } from './site.ts';

const CHAT = { repeats: false, remindSeconds: Infinity, isChat: true };

/** A cluster whose ticks keep a run history and write to a chat. By default, the chat gets no reminders. */
export class WatchedCluster extends BackupCluster {
  /** What the next Backup holds. */
  data = { size: 8e6, databases: ['main'] };
  messages = [];
  policy = CHAT;
  #history;

  constructor(annotations) {
    const ownAnnotations = { 'successful-history-limit': '1', ...annotations };
    super(ownAnnotations, { planParameters: ['excludeDatabases'] });
    this.#renameStrategy();
  }

  /** The databases of a strategy that is named after Redis are not compared. */
  #renameStrategy() {
    const name = nameOf(this.first('JobBackupStrategy'));
    for (const object of [this.first('JobBackupStrategy'), this.first('BackupClass')]) {
      this.store.remove(keyOf(object));
      this.put(JSON.parse(JSON.stringify(object).replaceAll(name, 'postgres')));
    }
  }

  async tick() {
    const before = this.writes;
    const tick = await super.tick();
    this.#recordData();
    if (this.writes > before) await this.notify();
    return tick;
  }

  #recordData() {
    const { size, databases } = this.data;
    const backup = this.all('Backup').at(-1);
    if (backup === undefined || statusField(backup, 'artifact', 'sizeBytes')) return;
    this.annotate(backup, { contents: JSON.stringify({ databases }) });
    const status = { phase: 'Ready', artifact: { uri: nameOf(backup), sizeBytes: Math.round(size) } };
    this.store.edit(keyOf(backup), (old) => ({ ...old, status }));
  }

  async notify() {
    const { now, store } = this;
    const { reconciliation, observed } = await read(store, now, this.settings, 'health');
    const input = { ...reconciliation, observed, startsHistory: true, storedHistory: () => this.#history };
    const row = assessSchedule(reconciliation.changeSet.schedules[0], input);
    this.#history = row.history;
    const observations = toHealthObservations(
      [{ ...row, metadata: this.first('Plan').metadata }],
      new Map(),
      now,
    );
    const view = {
      now,
      observations,
      isRouted: () => true,
      covers: () => true,
      alertAfter: 35 * 60,
      bytes: 9999,
    };
    const file = await openState(store, { namespace: 'minutehand', name: 'notifications' });
    const { message, sent } = planOutbox(
      file.state.sinks.get('chat') ?? { alerts: [] },
      view,
      this.policy,
      true,
    );
    await file.save({ sinks: new Map([['chat', sent]]) });
    if (message)
      this.messages.push(JSON.parse(slackRequest({ ...message, now }, 'https://chat.example').body).text);
  }

  /** Runs a backup at midnight, and on Sundays the ticks of 05:00. Returns the messages of that night. */
  async night({ size = 8e6, databases = ['main'] } = {}, failing = undefined) {
    const known = this.messages.length;
    this.data = { size, databases };
    await this.days(1, failing);
    if (new Date(this.now * 1000).getUTCDay() === 0) {
      this.now += 5 * 3600;
      await this.settle(failing);
    }
    return this.messages.slice(known);
  }
}
