import { createElement, Fragment, type ReactNode } from 'react';

/** Returns a text with elements in place of its {placeholders}: `rich(t('isTyping'), { name: <bdi>Anna</bdi> })`. */
export function rich(text: string, values: Record<string, ReactNode>): ReactNode {
  return createElement(
    Fragment,
    null,
    ...text.split(/\{(\w+)\}/).map((piece, i) => (i % 2 === 0 ? piece : values[piece])),
  );
}
