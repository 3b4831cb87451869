import { expect, test } from 'vitest';
import { acknowledgementText, trailersFor } from '#review/diff/guards/acknowledgement.ts';
import { readTrailers } from '#review/diff/guards/trailers.ts';

const read = (line: string) =>
  readTrailers([{ commit: 'abc1234', message: `Subject\n\n${line}\n\nMore text\n` }]);

test.each([
  ['Minutehand-Acknowledge: stops=finance/dump', ['stops=finance/dump']],
  ['minutehand-acknowledge:peak, invalid=global\r', ['peak', 'invalid=global']],
  ['    Minutehand-Acknowledge: stops', ['stops']],
  ['* Minutehand-Acknowledge: stops', ['stops']],
  ['Explain Minutehand-Acknowledge: stops', []],
  ['Minutehand acknowledges the change', []],
  ['minutehand-action: update to the next release', []],
])('the line %j acknowledges %j without a warning', (line, expected) => {
  const { acknowledgements, problems } = read(line);
  expect([acknowledgements.map(acknowledgementText), problems]).toEqual([expected, []]);
});

test.each([
  ['Minutehand-Acknowledge: stop=finance/dump', 'is not a known guard'],
  ['Minutehand-Acknowledge: recommended', 'is not a known guard'],
  ['Minutehand-Acknowledge: stops=', 'does not name a schedule'],
  ['Minutehand-Acknowledge: stops=finance/dump because it moved', 'does not name a schedule'],
  ['Minutehand-Acknowledge:', 'names no guard'],
  ['Minutehand-Acknowledge stops', 'has no colon'],
  ['Minutehand-Acknowledged: stops', 'is not the name of the trailer'],
])('the line %j acknowledges nothing, and warns that it %s', (line, reason) => {
  expect(read(line)).toMatchObject({
    acknowledgements: [],
    problems: [{ code: 'InvalidTrailer', what: expect.stringMatching(`^commit abc1234 .*${reason}`) }],
  });
});

const keyOf = (name: string, namespace = 'shop') => ({ group: 'batch', kind: 'CronJob', namespace, name });

test.each([
  ['one object in two clusters', [keyOf('a'), keyOf('a')], 'stops=shop/a'],
  ['a cluster-scoped object', [keyOf('a', '')], 'stops=a'],
  ['a finding without an object', [keyOf('a'), undefined], 'stops'],
  ['a name with a comma', [keyOf('a,b')], 'stops'],
  ['eleven objects', [...'abcdefghijk'].map((name) => keyOf(name)), 'stops'],
])('the findings of %s give one trailer that covers them all', (_name, keys, value) => {
  expect(trailersFor('stops', keys)).toEqual([`Minutehand-Acknowledge: ${value}`]);
});
