import { useLayoutEffect, useRef } from 'preact/hooks';
import { type ArticleDocument, showDocument } from '../kit/document';
import { baseURL } from './host';

/** Shows the text of an article as the server has rendered it. */
export function DocumentView({ article }: { article: ArticleDocument }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => showDocument(box.current!, article, baseURL()), [article]);
  return <div ref={box} />;
}
