import type { Row } from '@parley/client';
import { useState } from 'react';
import { type CardOK, useCard } from '../contacts/useCard';
import { Skeleton } from '../ui/Placeholders';
import { Sheet } from '../ui/Sheet';
import { Candidates } from './Candidates';
import { candidatesOf } from './direction';
import { t } from './locales';
import { MergeForm } from './MergeForm';
import './merging.css';

interface Props {
  row: Row;
  close: () => void;
}

/** The dialog that merges a conversation with another one of its customer. */
export function MergeSheet({ row, close }: Props) {
  // Merging the records changes the contact of the row, which must not start the dialog again.
  const [contact] = useState(row.contact);
  const { card, problem } = useCard(contact);
  return (
    <Sheet label={t('mergeTitle')} close={close} className="merge-sheet">
      <h2>{t('mergeTitle')}</h2>
      {card || problem ? <Steps row={row} card={card} close={close} /> : <Skeleton rows={2} height={72} />}
    </Sheet>
  );
}

function Steps({ row, card, close }: Props & { card: CardOK | null }) {
  const candidates = candidatesOf(row, card);
  const [chosen, choose] = useState(candidates.length === 1 ? candidates[0] : undefined);
  if (!chosen) return <Candidates row={row} candidates={candidates} choose={choose} />;
  return <MergeForm row={row} card={card} chosen={chosen} back={() => choose(undefined)} close={close} />;
}
