// The folded groups of the settings.

/** Unfolds one group, as a person does. */
export const unfold = (page, title) =>
  page
    .locator('details.fold:not([open]) > summary', { has: page.getByRole('heading', { name: title, exact: true }) })
    .click();

/** Unfolds each group when it appears, on all pages of the context, for tests that are not about folding. */
export const keepUnfolded = (context) =>
  context.addInitScript(() => {
    if (window !== window.top) return; // in the sandbox of an e-mail, Chromium reports the observer as a blocked script
    new MutationObserver(() => {
      if (!location.pathname.includes('/settings')) return;
      for (const group of document.querySelectorAll('details.fold:not([open])')) group.open = true;
    }).observe(document, { childList: true, subtree: true });
  });
