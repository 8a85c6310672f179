import type { ComponentType } from 'react';
import { unmarked } from '../../kit/markup';
import { type Addition, type MessagePart, partsOf } from './additions';
import { type Key, t } from './locales';
import './additions.css';

const LABELS: Partial<Record<Addition['kind'], Key>> = {
  quotation: 'addedQuotation',
  forward: 'addedForward',
  product: 'addedProduct',
  advertisement: 'addedAdvertisement',
  location: 'addedLocation',
  contact: 'addedContact',
  order: 'addedOrder',
  reaction: 'addedReaction',
  edit: 'addedEdit',
};

/** Draws formatted text. */
type Formatter = ComponentType<{ text: string }>;

/** A message with what its channel has added, such as a quotation, apart from the customer's words. */
export function MessageParts({ text, additions, Text }: { text: string; additions: Addition[]; Text: Formatter }) {
  const parts = partsOf(text, additions);
  return (
    <div className="message-parts">
      {parts.map((part, i) => (
        <div key={i} className={part.kind && `added added-${part.kind}`}>
          {part.kind === 'form' && parts[i - 1]?.kind !== 'form' && <div className="added-label">{t('addedForm')}</div>}
          <Part part={part} Text={Text} />
        </div>
      ))}
    </div>
  );
}

function Part({ part: { kind, text, name, excerpt }, Text }: { part: MessagePart; Text: Formatter }) {
  const label = kind === 'quotation' && excerpt ? 'addedReplyTo' : kind && LABELS[kind];
  return (
    <>
      {label && <div className="added-label">{t(label)}</div>}
      {text !== '' && (
        <div dir="auto">
          {name && <bdi className="added-name">{name}: </bdi>}
          <Text text={kind === 'system' ? text.replace(/^\[(.*)\]$/s, '$1') : text} />
        </div>
      )}
      {excerpt && (
        <q className="added-excerpt" dir="auto">
          {unmarked(excerpt)}
        </q>
      )}
    </>
  );
}
