import { describe, expect, test } from 'vitest';
import { DEFAULTS, type Prefs } from '../session/prefs';
import { command, COMMANDS } from './commands';
import { caps, Keymap, type Press, single, stroke } from './keymap';

const none = { ctrlKey: false, metaKey: false, shiftKey: false, altKey: false };
const graph = (name: string) => name === 'AltGraph';
const map = (change: Partial<Prefs> = {}) => new Keymap(() => ({ ...DEFAULTS, ...change }));
const id = (e: Press, keys = map(), before = '') => {
  const s = keys.stroke(e, false);
  return s === null ? undefined : keys.find(s, before).command?.id;
};

test.each([
  ['a lone letter', { ...none, key: 'e' }, 'resolve'],
  ['an Arabic layout', { ...none, key: 'ث', code: 'KeyE' }, 'resolve'],
  ['a Russian layout', { ...none, key: 'л', code: 'KeyK', ctrlKey: true }, 'palette'],
  ['a Hindi vowel sign', { ...none, key: 'ा', code: 'KeyE' }, 'resolve'],
  ['the Arabic question mark', { ...none, key: '؟', code: 'Slash', shiftKey: true }, '?'],
  ['Dvorak', { ...none, key: 'e', code: 'KeyD' }, 'resolve'],
  ['a Latin letter with an accent', { ...none, key: 'ü', code: 'BracketRight' }, undefined],
  ['with the caps lock on', { ...none, key: 'E' }, 'resolve'],
  ['with Shift it is another key', { ...none, key: 'E', shiftKey: true }, undefined],
  ['Shift and X', { ...none, key: 'X', shiftKey: true }, 'markTo'],
  ['AltGr is no modifier of ours', { ...none, key: 'y', ctrlKey: true, altKey: true, shiftKey: true }, undefined],
  ['a bracket that needs AltGr', { ...none, key: ']', ctrlKey: true, altKey: true, getModifierState: graph }, 'card'],
  [
    'a letter that AltGr makes is text',
    { ...none, key: 'e', ctrlKey: true, altKey: true, getModifierState: graph },
    undefined,
  ],
  ['accept anywhere', { ...none, key: 'Y', ctrlKey: true, shiftKey: true }, 'accept'],
  ['the other modifier', { ...none, key: 'k', metaKey: true }, undefined],
  ['what the browser keeps', { ...none, key: 'n', ctrlKey: true }, undefined],
  ['the sheet, with Shift or without', { ...none, key: '?', shiftKey: true }, '?'],
  ['a slash that needs Shift', { ...none, key: '/', shiftKey: true }, 'find'],
  ['back', { ...none, key: 'Escape' }, 'back'],
  ['a modifier alone', { ...none, key: 'Shift', shiftKey: true }, undefined],
])('%s', (_, e, want) => expect(id(e)).toBe(want));

test('on a Mac the modifier is Command', () => {
  expect(stroke({ ...none, key: 'k', metaKey: true }, true)).toBe('Mod+K');
  expect(stroke({ ...none, key: 'k', ctrlKey: true }, true)).toBeNull();
});

test('one key after the other', () => {
  const g = map().find('G');
  expect([g.command, g.more]).toEqual([undefined, true]);
  expect(map().find('W', 'G').command?.id).toBe('goWork');
  expect(map().find('W').command).toBeUndefined();
});

test('single keys can be switched off; those with a modifier stay', () => {
  const off = map({ letters: false });
  expect(id({ ...none, key: 'e' }, off)).toBeUndefined();
  expect(off.find('G').more).toBe(false);
  expect(id({ ...none, key: 'Y', ctrlKey: true, shiftKey: true }, off)).toBe('accept');
  expect(id({ ...none, key: 'Escape' }, off)).toBe('back');
});

describe('own keys', () => {
  test('replace the built-in one', () => {
    const own = map({ keys: { resolve: 'Q', note: '' } });
    expect(own.find('Q').command?.id).toBe('resolve');
    expect(own.find('E').command).toBeUndefined();
    expect(own.find('N').command).toBeUndefined();
  });

  test.each([
    ['free', 'resolve', 'Q', ''],
    ['its own', 'resolve', 'E', ''],
    ['of another', 'resolve', 'R', 'Used for “Reply”'],
    ['the start of a sequence', 'resolve', 'G', 'Used for “My work”'],
    ['of the browser', 'resolve', 'Mod+W', 'Ctrl W is used by the browser or to move around'],
  ])('%s', (_, who, key, want) => expect(map().refusal(who, key)).toBe(want));
});

describe('the registry', () => {
  test('each command has an id and a key of its own', () => {
    const keys = COMMANDS.map((c) => c.key).filter((k) => k !== '');
    expect(new Set(keys).size).toBe(keys.length);
    expect(new Set(COMMANDS.map((c) => c.id)).size).toBe(COMMANDS.length);
    expect(() => command('nothing')).toThrow();
  });

  test('what acts inside of a text field is never a single key', () => {
    expect(COMMANDS.filter((c) => c.always && single(c.key))).toEqual([]);
  });
});

test.each([
  ['Mod+Shift+Y', ['Ctrl', '⇧', 'Y']],
  ['G W', ['G', 'W']],
  ['Mod+Enter', ['Ctrl', '↵']],
  ['', []],
])('caps of %s', (key, want) => expect(caps(key, false)).toEqual(want));

test('a key of another script that an agent has assigned stays assigned', () => {
  expect(id({ ...none, key: 'у', code: 'KeyE' }, map({ keys: { resolve: 'У' } }))).toBe('resolve');
});
