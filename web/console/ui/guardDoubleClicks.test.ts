// @vitest-environment happy-dom
import { expect, onTestFinished, test } from 'vitest';
import { guardDoubleClicks } from './guardDoubleClicks';

test('a double click does not press the button that replaces the first one', () => {
  onTestFinished(guardDoubleClicks());
  const pressed: string[] = [];
  const [pick, resolve] = ['Pick', 'Resolve'].map((name) => {
    const button = document.body.appendChild(Object.assign(document.createElement('button'), { className: 'btn' }));
    button.addEventListener('click', () => pressed.push(name));
    return (detail: number) => button.dispatchEvent(new MouseEvent('click', { bubbles: true, detail }));
  });
  pick!(1);
  resolve!(2);
  expect(pressed).toEqual(['Pick']);
  resolve!(0); // a key
  resolve!(1);
  resolve!(2);
  expect(pressed).toEqual(['Pick', 'Resolve', 'Resolve', 'Resolve']);
});
