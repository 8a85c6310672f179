import { expect, test } from 'vitest';
import { row } from '../../client/fake';
import { agentsFor, atWord, firstNameMentions, toldOf, unknownMentions, withIds, withNames } from './mentions';

const agents = [
  { id: 'agt_1', name: 'Jonas' },
  { id: 'agt_2', name: 'Jonas Berger' },
  { id: 'agt_3', name: 'Élodie Desrosiers' },
];

test('a name can follow an @ at the beginning of a word', () => {
  expect(['@', 'Hi @jo', '(@Jonas Be', 'a@b', '@jo\n', 'Hi'].map((text) => atWord(text, text.length))).toEqual([
    '',
    'jo',
    'Jonas Be',
    null,
    null,
    null,
  ]);
  expect(agentsFor(agents, 'elo').map((a) => a.id)).toEqual(['agt_3']);
  expect(agentsFor(agents, 'ber').map((a) => a.id)).toEqual(['agt_2']);
  expect(agentsFor(agents, '')).toHaveLength(3);
});

test('notes are sent with ids and shown with names', () => {
  const text = '@Jonas Berger, @Jonas: ask @Élodie Desrosiers, not @Jonasson';
  const sent = withIds(text, agents);
  expect(sent).toBe('@agt_2, @agt_1: ask @agt_3, not @Jonasson');
  expect(withNames(sent, agents)).toBe(text);
  expect(withNames(sent, [{ id: 'agt_2', name: 'Jonas Weber' }])).toContain('@Jonas Weber');
});

test.each([
  ['@Jonas can you check this', '@agt_1 can you check this', []],
  ['Ask (@elodie), or @jonas berger.', 'Ask (@agt_2), or @agt_1.', []],
  ['@Anna, @Anna Weber and @Anna-Lena', '@Anna, @agt_4 and @agt_5', ['@Anna']],
  ['@Berger, @Jon, @Support and @Support DE', '@Berger, @Jon, @Support and @tem_1', ['@Berger', '@Jon', '@Support']],
  ['info@jonas.example and info@jonas @ 5, @10 or @agt_1', 'info@jonas.example and info@jonas @ 5, @10 or @agt_1', []],
  ['请@Jonas Berger', '请@agt_1', []],
])('a first name mentions only somebody who shares it with nobody: %s', (text, sent, unknown) => {
  const names = ['Jonas Berger', 'Élodie Desrosiers', 'Anna Nowak', 'Anna Weber', 'Anna-Lena Roth'];
  const all = [...names.map((name, i) => ({ id: `agt_${i + 1}`, name })), { id: 'tem_1', name: 'Support DE' }];
  expect([withIds(text, all), unknownMentions(text, all)]).toEqual([sent, unknown]);
});

test('the writer is told whom a first name mentions, because she may mean somebody else', () => {
  const active = agents.slice(1);
  expect(firstNameMentions('@Jonas Weber promised a refund. Ask @Jonas or @elodie', active)).toEqual([
    ['@Jonas', 'Jonas Berger'],
    ['@elodie', 'Élodie Desrosiers'],
  ]);
  expect(firstNameMentions('@Jonas Berger, @elodie desrosiers and @Anna', active)).toEqual([]);
});

test('a ticket that a colleague has created for the agent is not a mention; a later note in it is', () => {
  const ticket = row({ kind: 'ticket', owner: agents[0], started_at: 1_000 });
  expect([
    toldOf({ at: 1_200 }, ticket, 'agt_1'),
    toldOf({ at: 90_000 }, ticket, 'agt_1'),
    toldOf({ at: 1_200 }, ticket, 'agt_2'),
    toldOf({ at: 1_200 }, row({ started_at: 1_000, owner: agents[0] }), 'agt_1'),
  ]).toEqual(['ticketForYou', 'mentionedYou', 'mentionedYou', 'mentionedYou']);
});
