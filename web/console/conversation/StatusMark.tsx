import type { Row, Status } from '@parley/client';
import { type Key, t } from '../i18n';
import { Icon, type IconName } from '../ui/Icon';
import { rated } from './rows';

const LOOK: Record<Status, { icon: IconName; word: Key; tone: string }> = {
  bot: { icon: 'bot', word: 'statusBot', tone: 's-bot' },
  new: { icon: 'stNew', word: 'statusWaiting', tone: 's-new' },
  open: { icon: 'stOpen', word: 'statusOpen', tone: 's-open' },
  pending: { icon: 'stPending', word: 'statusPending', tone: 's-park' },
  on_hold: { icon: 'stHold', word: 'statusOnHold', tone: 's-park' },
  snoozed: { icon: 'stSnoozed', word: 'statusSnoozed', tone: 's-park' },
  resolved: { icon: 'stResolved', word: 'statusResolved', tone: 's-done' },
  closed: { icon: 'stClosed', word: 'statusClosed', tone: 's-park' },
};

const MERGED = { icon: 'merge', word: 'statusMerged', tone: 's-park' } as const;

type Standing = Pick<Row, 'status' | 'resolve_at' | 'deleted_at' | 'merged_into'> & Partial<Pick<Row, 'route'>>;

export function statusWord(row: Standing): string {
  if (row.deleted_at) return t('isDeleted');
  if (row.merged_into) return t(MERGED.word);
  if (row.resolve_at !== undefined) return t('statusResolved');
  if (row.status === 'new' && row.route === 'offered') return t('statusOffered');
  return t((LOOK[row.status] ?? LOOK.open).word);
}

/** The status of a conversation as an icon and a word, so that it does not depend on colour. */
export function StatusMark({ row, bare = false }: { row: Standing; bare?: boolean }) {
  const look = row.merged_into ? MERGED : (LOOK[row.resolve_at === undefined ? row.status : 'resolved'] ?? LOOK.open);
  if (bare)
    return (
      <>
        <Icon name={look.icon} className={look.tone} />
        <span className="vh">{statusWord(row)}</span>
      </>
    );
  return (
    <span className="row" style={{ gap: 4, color: row.status === 'open' ? 'var(--accent-ink)' : undefined }}>
      <Icon name={look.icon} className={look.tone} />
      {statusWord(row)}
    </span>
  );
}

/** The customer's rating as an icon. */
export function RatingMark({ score }: { score: NonNullable<Row['score']> }) {
  return (
    <>
      <Icon
        name={score === 'bad' ? 'sad' : score === 'fine' ? 'meh' : 'smile'}
        className={score === 'bad' ? 't-bad' : ''}
      />
      <span className="vh">{rated(score)}</span>
    </>
  );
}
