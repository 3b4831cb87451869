/** Plays a history of fixtures/file-histories, and returns the files of each Backup. It knows no rule. */
import { readFileSync } from 'node:fs';

const DAY = 86_400;
const START = Date.parse('2026-03-01T03:00:00Z') / 1000;

const read = (name: string) =>
  JSON.parse(readFileSync(new URL(`../../fixtures/file-histories/${name}.json`, import.meta.url), 'utf8'));
const APPLICATIONS = read('apps');
export const HISTORIES = read('histories');

function hash(text: string): number {
  let h = 2166136261;
  for (let i = 0; i < text.length; i++) h = Math.imul(h ^ text.charCodeAt(i), 16777619);
  h = Math.imul(h ^ (h >>> 16), 0x85ebca6b);
  h = Math.imul(h ^ (h >>> 13), 0xc2b2ae35);
  return (h ^ (h >>> 16)) >>> 0;
}

const namesOf = ({ at, n }) => (n === undefined ? [at] : Array.from({ length: n }, (_, i) => `${at}/${i}`));

/** A file has a `name`, a `size`, the times `written` and `changed`, and, if it is a database, `rows`. */
class World {
  files = new Map();
  backups = [];
  now = START - DAY + 3600;
  built = START - 60 * DAY;
  day = 0;
  serial = 0;
  volume = 1;
  bundle = 1;
  isUsed = false;

  constructor(history, seed) {
    Object.assign(this, { history, seed });
    this.groups = structuredClone([...APPLICATIONS[history.app], ...(history.with ?? [])]);
    const age = history.new ? 0 : 200 * DAY;
    this.now -= age;
    this.built -= age;
    this.start();
    this.now += age;
    if (!history.new) this.use(age);
  }

  random() {
    return hash(`${this.seed} ${this.history.name} ${this.serial++}`) / 2 ** 32;
  }

  put(name, size, more = {}) {
    this.files.set(name, { name, size: Math.round(size), written: this.now, changed: this.now, ...more });
  }

  under(at) {
    return [...this.files.values()].filter(({ name }) => name === at || name.startsWith(`${at}/`));
  }

  add(group, more = {}) {
    this.put(`${group.at}/new-${this.serial++}`, group.size * (0.5 + this.random()), more);
  }

  putRows(group, rows) {
    this.put(group.at, group.size + group.rowSize * rows.reduce((a, b) => a + b, 0), { rows });
  }

  change(files, fields = {}) {
    for (const file of files) this.files.set(file.name, { ...file, changed: this.now, ...fields });
  }

  /** An image copies its program files with the time of its build. */
  unpack(group) {
    for (const { name } of this.under(group.at)) this.files.delete(name);
    for (const name of namesOf({ ...group, n: Math.round(group.n * this.bundle) }))
      this.put(name, group.size, { written: this.built });
  }

  start() {
    this.files.clear();
    for (const group of this.groups) {
      if (group.kind === 'image') this.unpack(group);
      if (['default', 'secret', 'state'].includes(group.kind))
        for (const name of namesOf(group)) this.put(name, group.size);
      if (group.kind === 'db' && !group.upload) this.putRows(group, group.fresh);
    }
    this.isUsed = false;
  }

  use(age) {
    const past = () => {
      const time = this.now - Math.floor(this.random() * age);
      return { written: time, changed: time };
    };
    for (const group of this.groups) {
      const count = ['own', 'cache'].includes(group.kind) ? (group.n ?? 0) : 0;
      for (let i = 0; i < count; i++) this.add(group, past());
      if (group.kind === 'db') this.putRows(group, group.used);
      if (group.upload) this.change(this.under(group.at), past());
    }
    this.isUsed = true;
  }

  writeLog({ at, every, keep, perDay }) {
    if (this.day % every === 0) {
      for (let i = keep; i > 0; i--) {
        const file = this.files.get(i > 1 ? `${at}.${i - 1}` : at);
        if (file) this.change([{ ...file, name: `${at}.${i}` }]);
      }
      this.files.delete(at);
    }
    this.put(at, (this.files.get(at)?.size ?? 0) + perDay * (0.5 + this.random()));
  }

  clearCache({ at, every, keepDays }) {
    for (const { name, written } of this.under(at))
      if (this.day % every === 0 || this.now - written >= keepDays * DAY - 3600) this.files.delete(name);
  }

  /** Nobody works in an application that has lost its data, but its logs, caches and states go on. */
  work(group) {
    const { kind, at, edit, perDay = 0 } = group;
    for (const file of edit ? this.under(at) : []) if (this.random() < edit) this.put(file.name, file.size);
    if (kind === 'cache') this.clearCache(group);
    const grows = kind === 'cache' || (kind === 'own' && this.isUsed);
    for (let i = grows ? Math.floor(perDay + this.random()) : 0; i > 0; i--) this.add(group);
    if (kind === 'log') this.writeLog(group);
    if (kind === 'db' && !group.upload) this.addRows(group);
  }

  addRows(group) {
    const { rows } = this.files.get(group.at) ?? {};
    if (rows) this.putRows(group, rows.with(-1, rows.at(-1) + (this.isUsed ? group.perDay : 0)));
  }

  pass(works, backsUp) {
    const { history, backups } = this;
    const night = START + this.day++ * DAY;
    this.now = night - DAY / 2;
    if (works && history.new && !this.isUsed && this.volume === 1 && backups.length === 1) this.use(0);
    for (const group of works ? this.groups : []) this.work(group);
    if (backsUp) {
      backups.push({
        at: night,
        volume: this.volume,
        files: [...this.files.values()],
        restored: this.restored,
      });
      this.restored = undefined;
    }
    this.now = night + 3600;
  }
}

const STEPS = {
  nights(world, count) {
    for (let i = 0; i < count; i++) world.pass(true, true);
  },
  days(world, count) {
    for (let i = 0; i < count; i++) world.pass(true, false);
  },
  idle: (world) => world.pass(false, true),
  good: (world) => Object.assign(world, { good: world.backups.length - 1 }),
  mark: (world) => Object.assign(world, { mark: world.backups.length }),
  delete(world, at, share) {
    for (const { name } of world.under(at)) if (world.random() < share) world.files.delete(name);
  },
  upgrade(world, share) {
    Object.assign(world, { bundle: Number(share), built: world.now - 5 * DAY });
    for (const group of world.groups) if (group.kind === 'image') world.unpack(group);
  },
  rename(world, from, to) {
    for (const file of world.under(from)) {
      world.files.delete(file.name);
      world.files.set(file.name.replace(from, to), { ...file, name: file.name.replace(from, to) });
    }
    for (const group of world.groups) if (group.at === from) group.at = to;
  },
  move(world, tool) {
    world.volume++;
    world.change([...world.files.values()], tool === 'cp' ? { written: world.now } : {});
  },
  chown: (world) => world.change([...world.files.values()]),
  'new-volume'(world) {
    world.volume++;
    world.start();
  },
  restore(world) {
    world.files.clear();
    world.change(world.backups[world.good].files);
    Object.assign(world, { isUsed: true, restored: world.good });
  },
  empty(world, at) {
    const group = world.groups.find((one) => one.at === at);
    world.putRows(group, group.fresh);
    world.isUsed = false;
  },
  damage: (world, at) => world.put(at, world.files.get(at).size, { isDamaged: true }),
};

/** `mark` is the index of the Backup after the history's event. A Backup's `restored` is the index of an earlier one. */
export function play(history, seed: number) {
  const world = new World(history, seed);
  for (const [name, ...words] of history.steps.map((step) => step.split(' '))) STEPS[name](world, ...words);
  return { backups: world.backups, mark: world.mark };
}
