import { useLayoutEffect, useRef } from 'react';
import { type ArticleDocument, showDocument } from '../../kit/document';
import { address } from '../root';

/** Shows the text of an article as the server has rendered it. */
export function DocumentView({ article }: { article: ArticleDocument }) {
  const box = useRef<HTMLDivElement>(null);
  const { text, html, language, direction } = article;
  useLayoutEffect(
    () => showDocument(box.current!, { text, html, language, direction }, address()),
    [text, html, language, direction],
  );
  return <div ref={box} />;
}
