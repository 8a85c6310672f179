import type { Row } from '@parley/client';
import { useState } from 'react';
import { type CardOK, useCard } from '../contacts/useCard';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { allows } from '../session/role';
import { useSubscription } from '../session/useSubscription';
import { Icon } from '../ui/Icon';
import { merge, type MergedRecords, mergeRecords } from './actions';
import { unmergeableText } from './Candidates';
import { Consequences } from './Consequences';
import { defaultDirection, type Direction, mayEnd, mergeable } from './direction';
import { t } from './locales';
import { Summary } from './Summary';

interface Props {
  row: Row;
  /** The customer of row; null if the agent cannot read the card. */
  card: CardOK | null;
  chosen: Row;
  back: () => void;
  close: () => void;
}

/** Shows both conversations and what a merge does to them, and merges them. */
export function MergeForm({ row, card, chosen, back, close }: Props) {
  const live = useLive();
  const { agent } = live.session;
  const other = useSubscription('view', { conv: chosen.conv }).value?.row ?? chosen;
  const { card: otherCard, problem: noOtherCard } = useCard(chosen.contact);
  // The direction is chosen once, so that it does not change while the agent reads.
  const [keepsOwn, setKeepsOwn] = useState(() => defaultDirection(row, other, agent, live.now()).target === row);
  const [samePerson, setSamePerson] = useState(false);
  const [records, setRecords] = useState<MergedRecords>();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const [source, target] = keepsOwn ? [other, row] : [row, other];
  const [sourceCard, targetCard] = keepsOwn ? [otherCard, card] : [card, otherCard];
  const twoRecords = !records && sourceCard && targetCard && sourceCard.contact.id !== targetCard.contact.id;
  const obstacle = busy ? '' : obstacleText({ source, target }, mayEnd(source, agent));
  const ready = !busy && !obstacle && (otherCard || noOtherCard) && (samePerson || !twoRecords);

  const submit = async () => {
    setBusy(true);
    setProblem('');
    let merged = records;
    try {
      if (twoRecords) merged = await mergeRecords(live, sourceCard, targetCard);
      await merge(live, { source, target }, merged);
      close();
    } catch (error) {
      setProblem(t(merged ? 'mergeOnlyRecords' : 'mergeFailed', { why: errorText(error) }));
      setRecords(merged);
      setBusy(false);
    }
  };
  return (
    <>
      <Side label={t('mergeSource')} row={source} />
      <button type="button" className="btn sm merge-swap" disabled={busy} onClick={() => setKeepsOwn(!keepsOwn)}>
        <Icon name="swap" className="sm" />
        {t('mergeSwap')}
      </button>
      <Side label={t('mergeTarget')} row={target} kept />
      <Consequences source={source} target={target} severalRecords={Boolean(twoRecords || card?.merged)} />
      {twoRecords &&
        (allows('contact.edit') ? (
          <label className="row">
            <input type="checkbox" required checked={samePerson} onChange={(e) => setSamePerson(e.target.checked)} />
            <span>
              {t('mergeSamePerson')} <span className="meta">{t('mergeRequired')}</span>
            </span>
          </label>
        ) : (
          <p className="t-bad">{t('mergeRecordsForbidden')}</p>
        ))}
      {(problem || obstacle) && (
        <p role="alert" className="t-bad">
          {problem || obstacle}
        </p>
      )}
      <div className="row merge-buttons">
        <button type="button" className="btn pri" disabled={!ready} onClick={() => void submit()}>
          {t('mergeSubmit', { number: source.number, into: target.number })}
        </button>
        <button type="button" className="btn" disabled={busy} onClick={back}>
          {t('mergeChooseOther')}
        </button>
        <button type="button" className="btn" onClick={close}>
          {t('mergeCancel')}
        </button>
      </div>
    </>
  );
}

/** Says why the server would refuse the merge, so that no records are merged in vain. */
function obstacleText({ source, target }: Direction, mayEndSource: boolean): string {
  const closed = [source, target].find((row) => !mergeable(row));
  if (closed) return unmergeableText(closed);
  const muted = [source, target].find((row) => row.muted);
  if (muted) return t('mergeMuted', { number: muted.number });
  return mayEndSource ? '' : t('mergeNotYours', { number: source.number });
}

function Side({ label, row, kept = false }: { label: string; row: Row; kept?: boolean }) {
  return (
    <fieldset className={kept ? 'merge-side kept' : 'merge-side'}>
      <legend>{label}</legend>
      <Summary row={row} />
    </fieldset>
  );
}
