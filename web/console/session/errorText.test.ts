import { Refusal } from '@parley/client';
import { afterEach, expect, test } from 'vitest';
import { assignRefusal } from '../conversation/assignRefusal';
import { loadLocale } from '../i18n';
import { errorText, refusal } from './errorText';

const refused = (code: string, message = 'Is not connected right now.') => new Refusal({ code, message });

afterEach(() => loadLocale('en'));

test('a refusal about an agent has a subject', () => {
  const said = (code: string, agent: string) => assignRefusal(refused(code), agent, 'Sales');
  expect([
    said('offline', 'Jonas'),
    said('full', 'Jonas'),
    said('full', ''),
    said('on_call', ''),
    said('not_member', 'Jonas'),
    said('other', 'Jonas'),
  ]).toEqual([
    'Jonas is not connected',
    'Jonas has no free slot',
    'You have no free slot',
    'You are on a call',
    'Jonas is not in Sales',
    'Is not connected right now.',
  ]);
});

test('a translated refusal names the skill that it is about', async () => {
  await loadLocale('de');
  const error = new Refusal({ code: 'unknown_skill', message: '', details: { skill: 'Zelte' } });
  expect(errorText(error)).toBe('Kein Agent hat die Fähigkeit „Zelte“. Geben Sie sie zuerst einem Agenten');
});

test('the client’s own codes are not the server’s', () => {
  expect([
    errorText(refused('no_connection', 'No connection')),
    errorText(refused('offline')),
    errorText(new Error('x')),
  ]).toEqual(['No connection. Try again', 'Is not connected right now.', 'This did not work. Try again']);
});

test('beside a button for another try nothing speaks of it; where none can help there is no button', () => {
  const of = (code: string, message?: string) => Object.values(refusal(refused(code, message)));
  expect([
    of('no_answer'),
    of('busy', 'A lot is going on right now. Trying again.'),
    of('internal', 'Nothing was changed.'),
    of('not_owner', 'Take it over first.'),
  ]).toEqual([
    ['No answer from the server', true],
    ['A lot is going on right now.', true],
    ['Nothing was changed.', true],
    ['Take it over first.', false],
  ]);
});

test('in another language the server’s English is shown only for a code without a translation', async () => {
  await loadLocale('pl');
  const busy = refused('busy', 'A lot is going on right now. Trying again.');
  expect([
    errorText(busy),
    refusal(busy).said,
    errorText(refused('of_tomorrow')),
    assignRefusal(refused('full'), '', 'Sales'),
  ]).toEqual([
    'Serwer jest teraz bardzo obciążony. Spróbuj ponownie',
    'Serwer jest teraz bardzo obciążony',
    'Is not connected right now.',
    'Nie masz wolnych miejsc',
  ]);
});
