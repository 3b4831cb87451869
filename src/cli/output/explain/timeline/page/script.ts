// Runs in the browser: draws the slots and handles mouse and keyboard. Data enters the page only as text.
import type { PageData, ZoneData } from '#cli/output/explain/timeline/page-data.ts';

type Piece = readonly [
  at: number,
  look: number,
  text?: number,
  last?: number,
  slots?: number,
  jitter?: number,
];
type Mark = { readonly row: number; readonly piece: Piece; readonly index: number };

const byId = (id: string) => document.getElementById(id) as HTMLElement;
const targetOf = (event: Event) => event.target as HTMLElement;
const data: PageData = JSON.parse(byId('data').textContent);
const calendar = byId('calendar') as HTMLTableElement;
const heat = byId('heat') as HTMLTableElement;
const tip = byId('tip');
const status = byId('status');
const DAY = 86400;
const WEEK = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
const TIME = /^\w{3} \d{4}-\d\d-\d\d [^;]{5,60}$/;
const UTC: ZoneData = { name: 'UTC', offsets: [[-DAY, 0]] };
const [zone] = data.zones;

/* Times are seconds after the start of the window. */
const offsetAt = ({ offsets }: ZoneData, at: number) =>
  offsets.reduce((found, [from, offset]) => (at >= from ? offset : found), offsets[0][1]);
const secondOfDay = (at: number) => (((data.from + at + offsetAt(zone, at)) % DAY) + DAY) % DAY;
const two = (value: number) => String(value).padStart(2, '0');
const clock = (second: number) =>
  two(Math.floor(second / 3600)) +
  ':' +
  two(Math.floor(second / 60) % 60) +
  (second % 60 === 0 ? '' : ':' + two(second % 60));
const offsetText = (offset: number) =>
  (offset < 0 ? '-' : '+') +
  two(Math.floor(Math.abs(offset) / 3600)) +
  ':' +
  two(Math.floor(Math.abs(offset) / 60) % 60);
const stamp = (where: ZoneData, at: number) => {
  const offset = offsetAt(where, at);
  const local = new Date((data.from + at + offset) * 1000);
  const day = WEEK[local.getUTCDay()] + ' ' + local.toISOString().slice(0, 10);
  const time = clock(local.getUTCHours() * 3600 + local.getUTCMinutes() * 60 + local.getUTCSeconds());
  return day + ' ' + time + (where.name === 'UTC' ? '' : ' ' + offsetText(offset)) + ' ' + where.name;
};

/* Tooltip lines: object, outcome, local time, UTC time, details. */
const shown = new Map<HTMLElement, Mark>();
const markOf = (element: HTMLElement) => shown.get(element) as Mark;
const isMark = ([, , , last]: Piece) => last === undefined || last === null;
const UNITS: [number, string][] = [
  [3600, 'h'],
  [60, 'min'],
  [1, 's'],
];
const length = (seconds: number) => {
  let rest = seconds;
  const parts = UNITS.map(([size, unit]) => {
    const count = Math.floor(rest / size);
    rest -= count * size;
    return count === 0 ? '' : count + ' ' + unit;
  });
  return parts.filter((part) => part !== '').join(' ') || '0 s';
};
const linesOf = ({ row, piece }: Mark) => {
  const [at, look, text = -1, last = at, , jitter] = piece;
  const where = data.zones[data.rows[row].zone];
  const span = (place: ZoneData) =>
    isMark(piece) ? stamp(place, at) : stamp(place, at) + ' to ' + stamp(place, last);
  const lines = [data.looks[look][2], span(where)];
  if (where.name !== 'UTC') lines.push(span(UTC));
  if (jitter !== undefined)
    lines.push(
      'base ' +
        stamp(where, at - jitter)
          .slice(15)
          .split(' ')[0] +
        ' and ' +
        length(jitter) +
        ' of jitter',
    );
  if (text >= 0) lines.push(data.texts[text]);
  return [calendar.tBodies[0].rows[row].cells[0].querySelector('.name')?.textContent ?? '', ...lines];
};
const heatLines = (minute: number) => {
  const found = minutes.get(minute);
  const title = clock(minute * 60) + ' in ' + zone.name;
  if (found === undefined) return [title, 'nothing starts'];
  const [, most, at, total] = found;
  return [
    title,
    (most === 1 ? '1 start' : 'at most ' + most + ' starts at once') + ', on ' + stamp(zone, at).slice(0, 14),
    total + ' across all days',
  ];
};

/* The tooltip. */
let hiding: number | undefined;
const hide = () => {
  tip.hidden = true;
};
const hideSoon = () => {
  clearTimeout(hiding);
  hiding = setTimeout(hide, 200);
};
let anchor: HTMLElement;
const place = () => {
  const box = anchor.getBoundingClientRect();
  const { clientWidth: room, clientHeight: high } = document.documentElement;
  if (box.bottom < 0 || box.top > high) {
    hide();
    return;
  }
  const { offsetWidth: width, offsetHeight: height } = tip;
  const left = Math.min(Math.max(8, box.left + Math.min(box.width, room) / 2 - width / 2), room - width - 8);
  const above = box.top - height - 8;
  tip.style.left = Math.max(8, left) + 'px';
  tip.style.top = (above > 8 ? above : box.bottom + 8) + 'px';
};
const show = (element: HTMLElement, lines: string[]) => {
  clearTimeout(hiding);
  tip.replaceChildren(
    ...lines.map((line, index) => {
      const part = document.createElement(index === 0 ? 'b' : 'span');
      part.textContent = line;
      if (TIME.test(line)) part.className = 'date';
      return part;
    }),
  );
  tip.hidden = false;
  anchor = element;
  place();
};
const describe = (element: HTMLElement) => {
  const place = shown.get(element);
  if (place !== undefined) return linesOf(place);
  const cell = element.closest<HTMLTableCellElement>('#heat tbody td');
  return cell === null ? undefined : heatLines(minuteOf(cell));
};
const point = (event: Event) => {
  const element = targetOf(event).closest<HTMLElement>('.mark, #heat tbody td');
  const lines = element === null ? undefined : describe(element);
  if (element === null || lines === undefined) hideSoon();
  else show(element, lines);
};
for (const table of [calendar, heat]) {
  table.addEventListener('mouseover', point);
  table.addEventListener('mouseleave', hideSoon);
  table.addEventListener('focusin', (event) => {
    const lines = describe(targetOf(event));
    if (lines === undefined) return;
    rove(table, targetOf(event));
    show(targetOf(event), lines);
    status.textContent = lines.join('. ');
  });
  table.addEventListener('focusout', hide);
}
tip.addEventListener('mouseenter', () => clearTimeout(hiding));
tip.addEventListener('mouseleave', hideSoon);
document.addEventListener('keydown', (event) => {
  if (event.key === 'Escape') hide();
});
document.addEventListener(
  'scroll',
  () => {
    if (!tip.hidden) place();
  },
  true,
);

/* Roving tabindex: one element per table is in the tab order. */
const current = new Map<HTMLElement, HTMLElement | undefined>();
const rove = (table: HTMLElement, element?: HTMLElement) => {
  const before = current.get(table);
  if (before !== undefined) before.tabIndex = -1;
  current.set(table, element);
  if (element !== undefined) element.tabIndex = 0;
};

/* The calendar. */
const rows = data.rows.map((): HTMLElement[] => []);
const width = (day: number, from: number, to: number) =>
  (to >= data.days[day][1] ? DAY : secondOfDay(to)) - from;
const drawPiece = (row: number, day: number, piece: Piece) => {
  const [at, look, , last = at, slots] = piece;
  const count = slots ?? undefined;
  const [id, symbol, label, tone] = data.looks[look];
  const isRest = count === 0;
  const element = document.createElement(isRest ? 'span' : 'button');
  const from = secondOfDay(at);
  element.className = 'mark look-' + id + ' tone-' + tone;
  element.style.left = (100 * from) / DAY + '%';
  if (!isMark(piece)) {
    element.classList.add('wide');
    element.style.width = 'max(1.1rem, ' + (100 * Math.max(0, width(day, from, last))) / DAY + '%)';
    if (count === undefined || isRest) element.classList.add('range');
  }
  if (isRest) {
    element.classList.add('rest');
    element.setAttribute('aria-hidden', 'true');
    return element;
  }

  element.textContent = count === undefined ? symbol : symbol + ' ' + count;
  element.setAttribute('type', 'button');
  element.tabIndex = -1;
  const time = count === undefined ? clock(from) : clock(from) + ' to ' + clock(secondOfDay(last));
  element.setAttribute('aria-label', time + ', ' + (count === undefined ? '' : count + ' slots, ') + label);
  shown.set(element, { row, piece, index: rows[row].length });
  rows[row].push(element);
  return element;
};
const nowDay = data.days.findIndex(([from, end]) => data.now >= from && data.now < end);
data.rows.forEach(({ days }, row) => {
  const line = calendar.tBodies[0].rows[row];
  if (line.cells.length !== days.length + 1) return;
  days.forEach((pieces, day) => {
    const lane = document.createElement('div');
    lane.className = 'lane';
    if (day === nowDay) {
      const mark = document.createElement('i');
      mark.style.left = (100 * secondOfDay(data.now)) / DAY + '%';
      lane.append(mark);
    }
    lane.append(...pieces.map((piece) => drawPiece(row, day, piece as Piece)));
    line.cells[day + 1].replaceChildren(lane);
  });
});
const isVisible = (row: number) => !calendar.tBodies[0].rows[row].hidden;
const timeOf = (element: HTMLElement) => markOf(element).piece[0];
const firstMark = () => {
  const marks = rows.filter((_, row) => isVisible(row)).flat();
  return marks.find((element) => timeOf(element) >= data.now) || marks[0];
};
rove(calendar, firstMark());
const otherRow = (element: HTMLElement, step: number) => {
  const { row } = markOf(element);
  let next = row + step;
  while (rows[next] !== undefined && (rows[next].length === 0 || !isVisible(next))) next += step;
  if (rows[next] === undefined) return undefined;
  const at = timeOf(element);
  return rows[next].reduce((best, one) =>
    Math.abs(timeOf(one) - at) < Math.abs(timeOf(best) - at) ? one : best,
  );
};
const dayOf = (element: HTMLElement) =>
  Math.floor((data.from + timeOf(element) + offsetAt(zone, timeOf(element))) / DAY);
const otherDay = (element: HTMLElement, step: number) => {
  const marks = rows[markOf(element).row];
  const beyond = marks.filter((one) => Math.sign(dayOf(one) - dayOf(element)) === step);
  const day = beyond.length === 0 ? undefined : dayOf(beyond[step > 0 ? 0 : beyond.length - 1]);
  return beyond.find((one) => dayOf(one) === day);
};
const MOVES: Record<string, (element: HTMLElement) => HTMLElement | undefined> = {
  ArrowRight: (element) => rows[markOf(element).row][markOf(element).index + 1],
  ArrowLeft: (element) => rows[markOf(element).row][markOf(element).index - 1],
  ArrowDown: (element) => otherRow(element, 1),
  ArrowUp: (element) => otherRow(element, -1),
  PageDown: (element) => otherDay(element, 1),
  PageUp: (element) => otherDay(element, -1),
  Home: (element) => rows[markOf(element).row][0],
  End: (element) => rows[markOf(element).row].at(-1),
};
const go = (event: Event, element?: HTMLElement) => {
  event.preventDefault();
  if (element === undefined) return;
  element.focus();
  element.scrollIntoView({ block: 'nearest', inline: 'nearest' });
};
calendar.addEventListener('keydown', (event) => {
  const move = MOVES[event.key];
  if (move !== undefined && shown.has(targetOf(event)) && !event.ctrlKey && !event.metaKey && !event.altKey)
    go(event, move(targetOf(event)));
});

/* Starts per minute of the day. */
const minutes = new Map(data.minutes.map((found) => [found[0], found]));
const minuteOf = (cell: HTMLTableCellElement) =>
  (cell.parentElement as HTMLTableRowElement).sectionRowIndex * 60 + cell.cellIndex - 1;
const cellAt = (minute: number) => heat.tBodies[0].rows[Math.floor(minute / 60)].cells[(minute % 60) + 1];
heat.setAttribute('role', 'grid');
for (const line of heat.tBodies[0].rows) {
  for (const cell of line.cells) {
    if (cell.cellIndex === 0) continue;
    cell.tabIndex = -1;
    cell.setAttribute('aria-label', heatLines(minuteOf(cell)).join(', '));
  }
}
const busiest = data.minutes.reduce((best, one) => (one[1] > best[1] ? one : best), data.minutes[0]);
rove(heat, cellAt(busiest === undefined ? 0 : busiest[0]));
const STEPS: Record<string, number> = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: 60, ArrowUp: -60 };
heat.addEventListener('keydown', (event) => {
  const cell = targetOf(event).closest<HTMLTableCellElement>('tbody td');
  if (cell === null || event.ctrlKey || event.metaKey || event.altKey) return;
  const minute = minuteOf(cell);
  const hour = minute - (minute % 60);
  const next = { Home: hour, End: hour + 59 }[event.key] ?? minute + (STEPS[event.key] ?? Number.NaN);
  if (!Number.isNaN(next)) go(event, next >= 0 && next < 1440 ? cellAt(next) : undefined);
});

/* The filter and the theme. */
const filter = byId('filter') as HTMLInputElement;
filter.addEventListener('input', () => {
  const words = filter.value
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  const lines = [...calendar.tBodies[0].rows];
  for (const line of lines) {
    const text = line.cells[0].textContent.toLowerCase();
    line.hidden = !words.every((word) => text.includes(word));
  }
  const left = lines.filter((line) => !line.hidden).length;
  byId('found').textContent = words.length === 0 ? '' : left + ' of ' + lines.length + ' schedules';
  const focused = current.get(calendar);
  if (focused === undefined || !isVisible(markOf(focused).row)) rove(calendar, firstMark());
});
const theme = byId('theme');
const prefersDark = matchMedia('(prefers-color-scheme: dark)');
const isDark = () =>
  (document.documentElement.dataset.theme ?? (prefersDark.matches ? 'dark' : 'light')) === 'dark';
const nameTheme = () => {
  theme.textContent = isDark() ? 'Light theme' : 'Dark theme';
};
theme.addEventListener('click', () => {
  document.documentElement.dataset.theme = isDark() ? 'light' : 'dark';
  nameTheme();
});
prefersDark.addEventListener('change', nameTheme);
nameTheme();
for (const element of document.querySelectorAll<HTMLElement>('[data-scripted]')) element.hidden = false;
