import type { KeyboardEvent } from 'react';

/** Returns a key handler that submits a sheet. A sheet inside the page's form cannot have its own. */
export function onEnter(submit: () => unknown): (event: KeyboardEvent) => void {
  return (event) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    submit();
  };
}
