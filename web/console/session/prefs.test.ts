import { expect, test } from 'vitest';
import { memory } from '../../client/env';
import { DEFAULTS, PrefStore } from './prefs';

test('what was chosen is kept, and told', () => {
  const kept = memory();
  const prefs = new PrefStore(kept, 'agt_1');
  let told = 0;
  prefs.subscribe(() => told++);
  prefs.set({ density: 'compact', sound: { ...DEFAULTS.sound, message: false } });
  expect(told).toBe(1);
  const again = new PrefStore(kept, 'agt_1').value;
  expect([again.density, again.sound]).toEqual(['compact', { offer: true, message: false, queue: false }]);
  expect(new PrefStore(kept, 'agt_2').value).toEqual(DEFAULTS);
});

test.each([
  ['not JSON', '{'],
  ['null', 'null'],
  ['of other kinds', '{"density":7,"volume":900,"keys":{"a":1},"sound":{"offer":"x"},"letters":0}'],
])('%s falls back to the defaults', (_, text) => {
  const kept = memory();
  kept.set('parley.prefs.agt_1', text);
  expect(new PrefStore(kept, 'agt_1').value).toEqual(DEFAULTS);
});

test('another tab', () => {
  const kept = memory();
  const [one, two] = [new PrefStore(kept, 'a'), new PrefStore(kept, 'a')];
  one.set({ volume: 10 });
  two.changed('something else');
  expect(two.value.volume).toBe(DEFAULTS.volume);
  two.changed('parley.prefs.a');
  expect(two.value.volume).toBe(10);
});
