import { expect, test } from 'vitest';
import { parseSlackUrl } from '#app/install/slack-url.ts';

const URL = 'https://hooks.example/services/SECRET';

test.each([URL, `${URL}\n`, `  ${URL}\r\n`])('%j gives the URL without white space', (text) => {
  expect(parseSlackUrl(text)).toBe(URL);
});

test.each([
  ['', 'is not a URL such as https://host/path'],
  ['hooks.example/SECRET', 'is not a URL such as https://host/path'],
  [`${URL}\n${URL}`, 'must be one URL'],
  ['ftp://hooks.example/SECRET', 'must be an http or https URL'],
  [`${URL}#channel`, 'must not contain a fragment (#)'],
  [`${URL}#`, 'must start with https:// or http://, and contain no #'],
  ['HTTPS://hooks.example/SECRET', 'must start with https:// or http://, and contain no #'],
  ['https:hooks.example/SECRET', 'must start with https:// or http://, and contain no #'],
])('%j is rejected without being repeated, because it %s', (text, problem) => {
  const error = expect.objectContaining({
    code: 'InvalidOptions',
    message: `the value of --slack ${problem}`,
  });
  expect(() => parseSlackUrl(text)).toThrow(error);
});
