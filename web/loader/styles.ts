/**
 * Styles a shadow root. A constructed sheet passes any Content-Security-Policy of the page; Safari before 16.4 has
 * none, and gets a style element, which a policy for styles must allow there.
 */
export function applyStyles(root: ShadowRoot, css: string): void {
  try {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
    root.adoptedStyleSheets = [sheet];
  } catch {
    root.appendChild(document.createElement('style')).textContent = css;
  }
}
