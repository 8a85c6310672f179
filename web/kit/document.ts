import './document.css';
import { type Create, markup } from './markup';

/** The content of an article, as the server sends it. */
export interface ArticleDocument {
  /** The Markdown, which is shown like a message if an older node sends no HTML. */
  text: string;
  /** Only HTML that the server has rendered may be passed: it is not sanitised here. */
  html?: string;
  language?: string;
  direction?: string;
}

/** Returns the attributes of an element that shows the title or the text of an article. */
export function languageAttributes({ language, direction }: Partial<ArticleDocument>): {
  lang: string | undefined;
  dir: 'ltr' | 'rtl' | 'auto';
} {
  const known = direction === 'ltr' || direction === 'rtl';
  return { lang: language || undefined, dir: known ? direction : 'auto' };
}

/**
 * Replaces the content of an element by an article. base is the URL of the server from which the
 * page came, without a trailing slash. The page's security policy allows pictures only from there.
 */
export function showDocument(element: HTMLElement, article: ArticleDocument, base: string): void {
  const root = document.createElement('div');
  const { lang, dir } = languageAttributes(article);
  root.className = article.html ? 'document' : 'document unrendered';
  root.dir = dir;
  if (lang) root.lang = lang;
  if (article.html) root.append(parse(article.html, base));
  else root.append(...markup(article.text, createElement));
  root.addEventListener('click', (event) => followAnchor(root, event));
  element.replaceChildren(root);
}

/** Parses HTML in a template, where no picture is loaded before its address is complete. */
function parse(html: string, base: string): DocumentFragment {
  const template = document.createElement('template');
  template.innerHTML = html;
  const { content } = template;
  for (const picture of content.querySelectorAll('img')) {
    const path = picture.getAttribute('src') ?? '';
    if (!/^(\w+:|\/\/)/.test(path)) picture.src = `${base}/${path.replace(/^\//, '')}`;
  }
  for (const link of content.querySelectorAll<HTMLAnchorElement>('a:not([href^="#"])')) {
    link.target = '_blank';
    link.relList.add('noopener', 'noreferrer');
  }
  // The id of a heading could also be one of the page, or of another article on it.
  for (const target of content.querySelectorAll<HTMLElement>('[id]')) {
    target.dataset.anchor = target.id;
    target.removeAttribute('id');
  }
  return content;
}

/** Follows a link to a heading without changing the address or the history of the page. */
function followAnchor(root: HTMLElement, event: MouseEvent): void {
  const link = (event.target as Element).closest('a[href^="#"]');
  if (!link) return;
  event.preventDefault();
  const name = link.getAttribute('href')!.slice(1);
  for (const target of root.querySelectorAll<HTMLElement>('[data-anchor]')) {
    const anchor = target.dataset.anchor!;
    if (name !== anchor && name !== encodeURI(anchor)) continue;
    target.tabIndex = -1;
    target.focus({ preventScroll: true });
    scrollToTop(target);
    return;
  }
}

/** Unlike scrollIntoView, this does not scroll the site around the widget. */
function scrollToTop(target: HTMLElement): void {
  for (let box = target.parentElement; box; box = box.parentElement) {
    const scrolls = /auto|scroll/.test(getComputedStyle(box).overflowY);
    if (!scrolls || box.scrollHeight <= box.clientHeight) continue;
    box.scrollTop += target.getBoundingClientRect().top - box.getBoundingClientRect().top;
    return;
  }
}

const createElement: Create<HTMLElement> = (tag, attributes, ...children) => {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (value !== undefined) element.setAttribute(name, String(value));
  }
  element.append(...children);
  return element;
};
