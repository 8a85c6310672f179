import { expect, test } from 'vitest';
import { filled } from '../canned/variables';
import { firstName, fullName, givenName } from './firstName';
import examples from './firstName.examples.json?raw';

test.each(Object.entries(JSON.parse(examples) as Record<string, string>))('%j is called %j', (name, want) => {
  expect(givenName(name)).toBe(want);
});

test('a colleague without a given name keeps the whole name', () => {
  expect(['Mr Tom Hill', 'Mr Hill'].map(firstName)).toEqual(['Tom', 'Mr Hill']);
});

test('an address in place of a name gives the fallback', () => {
  const greet = (name: string) => filled('Hello {{customer.name|there}}', { 'customer.name': fullName(name) });
  expect(['p.lund@web.example', 'Tom @ Acme'].map(greet)).toEqual(['Hello there', 'Hello Tom @ Acme']);
});
