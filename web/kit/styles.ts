const AGAIN_MS = 3_000;

/**
 * Requests each style sheet that fails again after a pause. The bundler requests those of a part only once, also when
 * the part is tried again. Only the event shows a failure: Chromium gives the link an empty sheet.
 */
export function retryStyles(): void {
  addEventListener(
    'error',
    ({ target }) => {
      if (target instanceof HTMLLinkElement && target.rel === 'stylesheet')
        setTimeout(() => target.replaceWith(target.cloneNode()), AGAIN_MS);
    },
    true,
  );
}
