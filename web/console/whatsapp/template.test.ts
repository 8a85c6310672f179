import { expect, test } from 'vitest';
import { byLanguage, preview } from './template';

test('a preview has the entered values, and reads none of them as a placeholder', () => {
  expect(preview('{{header.1}}: {{1}}, {{2}}, {{1}}', { 'header.1': '{{1}} $&', 1: 'Mia', 2: '' })).toBe(
    '{{1}} $&: Mia, {{2}}, Mia',
  );
});

test('templates in the language of the customer come first', () => {
  const all = ['de', 'en_US', 'pt_BR', 'pt_PT'].map((language) => ({ name: 'a', language, category: '', text: '' }));
  expect(byLanguage(all, 'pt-BR').map((one) => one.language)).toEqual(['pt_BR', 'pt_PT', 'de', 'en_US']);
  expect(byLanguage(all)).toEqual(all);
});
