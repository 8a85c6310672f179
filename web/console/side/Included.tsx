import type { Row } from '@parley/client';
import { useSource } from '../merging/useSource';
import { Icon } from '../ui/Icon';
import { Problem } from './Field';
import { type ForwardForm, isInternal, NOTHING, type Selection, selected, seqsOf } from './forwardForm';
import { t } from './locales';
import { MessagePicker } from './MessagePicker';
import { useMessages } from './useMessages';

interface Props {
  title: string;
  history: ReturnType<typeof useMessages>;
  selection: Selection;
  change: (part: Partial<Selection>) => void;
  open?: boolean;
}

/** The choice of messages and files of a conversation. Its numbers and its warning stay in sight while it is folded. */
export function Included({ title, history, selection, change, open }: Props) {
  const { messages, files } = selected(selection, history.list);
  const counts = { messages: messages.length, files: files.length };
  const seqs = seqsOf(selection);
  // The files of a sent e-mail are no secret of the team. They are chosen when it is sent again.
  const hasNote = history.list.some((message) => {
    const { side } = message.body;
    const chosen = side && !side.incoming ? selection.messages : seqs;
    return isInternal(message) && chosen.includes(message.seq);
  });
  return (
    <>
      <details open={open}>
        <summary>
          {title} {counts.messages + counts.files > 0 && <span className="meta">{t('sideSelected', counts)}</span>}
        </summary>
        <MessagePicker history={history} selection={selection} change={change} />
      </details>
      {hasNote && (
        <p className="bar warn" role="status">
          <Icon name="warn" className="sm" />
          {t('sideNoteChosen')}
        </p>
      )}
    </>
  );
}

interface SourceProps {
  selections: ForwardForm['sources'];
  change: (selections: ForwardForm['sources']) => void;
}

/** The choice in each merged conversation that the agent may read. */
export function IncludedSources({ row, ...props }: SourceProps & { row: Row }) {
  return row.merged?.map(({ conv }) => <Source key={conv} conv={conv} {...props} />);
}

function Source({ conv, ...props }: SourceProps & { conv: string }) {
  const { row, unavailable, problem } = useSource(conv);
  if (unavailable) return null;
  return (
    <>
      {row && <ReadableSource row={row} {...props} />}
      <Problem text={problem} />
    </>
  );
}

function ReadableSource({ row, selections, change }: SourceProps & { row: Row }) {
  const selection = selections[row.conv] ?? NOTHING;
  const history = useMessages(row.conv, seqsOf(selection), row);
  return (
    <>
      <Included
        title={t('sideIncludeMerged', { number: row.number })}
        history={history}
        selection={selection}
        change={(part) => change({ ...selections, [row.conv]: { ...selection, ...part } })}
      />
      <IncludedSources row={row} selections={selections} change={change} />
    </>
  );
}
