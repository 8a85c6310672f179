import type { ArticleCard } from '@parley/client';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { type ArticleDocument, showDocument } from '../kit/document';
import { baseURL } from './host';

/** The end of the address of an article. One that names a heading opens the public page. */
const ARTICLE_URL = /\/articles\/(inb_\w+)\/(art_\w+)(-[^/?#]*)?(\?[^#]*)?$/;

interface Props {
  article: ArticleDocument;
  inbox: string | undefined;
  /** Opens another article of the inbox, to which this one links. */
  read: (linked: ArticleCard) => void;
}

/** Shows the text of an article as the server has rendered it. */
export function DocumentView({ article, inbox, read }: Props) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => showDocument(box.current!, article, baseURL()), [article]);
  function followLink(event: MouseEvent): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the visitor wants a tab
    const link = (event.target as Element).closest('a');
    const match = link && ARTICLE_URL.exec(link.href);
    if (!match || match[1] !== inbox) return;
    event.preventDefault();
    read({ article: match[2]!, title: link.text, url: link.href });
  }
  return <div ref={box} onClick={followLink} />;
}
