// The console uses the terms that people know from other help desks. Code and protocol have names of their own.
import { expect, test } from 'vitest';
import { SETTINGS } from './settings/gen/settings';
import type { Setting } from './settings/model/setting';

/** Terms that no English text may contain, with the term to write instead. */
const REPLACED: [RegExp, string][] = [
  [/\bwall(board)?s?\b/i, 'live dashboard'],
  [/\bfigures?\b/i, 'metric'],
  [/\bshow by\b/i, 'group by'],
  [/service level polic|^service levels$/i, 'SLA policy'],
  [/target (is |was )?missed|missed targets?/i, 'breached'],
  [/^accepting$|not accepting|accepting agents/i, 'online, away'],
  [/\bwith room\b/i, 'has capacity'],
  [/\bstyles?\b(?! sheets)/i, 'conversation type'],
  [/\bwith return\b/i, 'reopen window'],
  [/set.aside/i, 'suspended'],
  [/\berasures\b/i, 'deletion log'],
  [/\bpanels?\b/i, 'sidebar app'],
  [/replies of programs/i, 'API replies'],
  [/second factor/i, 'two-factor authentication'],
  [/sign-in name/i, 'username'],
  [/\blost agents?\b/i, 'disconnected agent'],
  [/picking by hand/i, 'manual assignment'],
  [/no two \w+ have the same/i, 'must be unique'],
];

const strings = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(strings);

const catalogues = import.meta.glob<Record<string, unknown>>('./**/locales/en.ts', { eager: true, import: 'words' });

/** The search also finds pages by terms that no page shows. */
const shown = Object.values(catalogues).flatMap((words) =>
  Object.entries(words).flatMap(([key, text]) => (/synonyms/i.test(key) ? [] : strings(text))),
);

const described = Object.values<readonly Setting[]>(SETTINGS)
  .flat()
  .flatMap((s) => strings([s.label, s.hint, s.doc, s.takesEffect, s.words?.map((w) => [w.label, w.doc])]));

test.each(REPLACED)('no text has %s in place of “%s”', (term) => {
  expect([...shown, ...described].filter((text) => term.test(text.replace(/\{\w+\}/g, '')))).toEqual([]);
});
