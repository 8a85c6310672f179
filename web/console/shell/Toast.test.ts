// @vitest-environment happy-dom
import { act, createElement } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, expect, test, vi } from 'vitest';
import { Toast } from './Toast';

// The tests compile JSX for the widget, which uses Preact.
vi.mock('preact/jsx-dev-runtime', () => import('react/jsx-dev-runtime'));
vi.mock('../session/context', () => ({ useLive: () => live, useLiveState: () => live.store.state.toast }));
vi.mock('../keyboard/KeyListener', () => ({ useCommand: () => {}, CommandKeys: () => null }));
vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);

const toast = { id: 1, words: 'Undone', action: { name: 'Separate', run: () => {} } };
const live = { store: { state: { toast }, set: vi.fn() } };

afterEach(() => void vi.useRealTimers());

test('a toast stays while it has the focus, also after the pointer has left it', () => {
  vi.useFakeTimers();
  const root = createRoot(document.body.appendChild(document.createElement('div')));
  act(() => root.render(createElement(Toast)));
  const button = document.querySelector('button')!;
  act(() => button.focus());
  act(() => void button.dispatchEvent(new MouseEvent('mouseout', { bubbles: true, relatedTarget: document.body })));
  vi.advanceTimersByTime(30_000);
  expect(live.store.set).not.toHaveBeenCalled();
  act(() => button.blur());
  vi.advanceTimersByTime(10_000);
  expect(live.store.set).toHaveBeenCalledWith({ toast: null });
  act(() => root.unmount());
});
