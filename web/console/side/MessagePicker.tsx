import { size } from '../format/clock';
import { FileName } from '../ui/FileName';
import { Icon } from '../ui/Icon';
import { Excerpt } from './Excerpt';
import { Problem } from './Field';
import { filesOf, NOTHING, type Selection, wholeMessage, withMessages } from './forwardForm';
import { t } from './locales';
import type { Message, useMessages } from './useMessages';

interface Choice {
  selection: Selection;
  change: (part: Partial<Selection>) => void;
}

/** Lets the agent choose messages and their files. The newest come first. */
export function MessagePicker({ history, selection, change }: Choice & { history: ReturnType<typeof useMessages> }) {
  const any = selection.messages.length + selection.files.length > 0;
  const toggleAll = () => change(any ? NOTHING : withMessages(selection, history.list));
  return (
    <>
      <button type="button" className="more" onClick={toggleAll}>
        {t(any ? 'sideSelectNone' : 'sideSelectAll')}
      </button>
      <ul className="side-picker">
        {history.list.toReversed().map((message) => (
          <Entry key={message.seq} message={message} all={history.list} selection={selection} change={change} />
        ))}
      </ul>
      {history.loadEarlier && (
        <button type="button" className="more" onClick={history.loadEarlier}>
          {t('sideEarlier')}
        </button>
      )}
      <Problem text={history.problem} />
    </>
  );
}

interface EntryProps extends Choice {
  message: Message;
  all: readonly Message[];
}

function Entry({ message, all, selection: { messages, files }, change }: EntryProps) {
  const { seq, body } = message;
  const select = (on: boolean) => {
    const whole = wholeMessage(all, seq);
    const otherFiles = files.filter((file) => !whole.some((part) => part.seq === file.seq));
    change({
      messages: on ? [...messages, seq] : messages.filter((one) => one !== seq),
      files: on ? [...otherFiles, ...whole.flatMap(filesOf)] : otherFiles,
    });
  };
  return (
    <li>
      {body.text === '' ? (
        <Excerpt message={message} />
      ) : (
        <label>
          <input type="checkbox" checked={messages.includes(seq)} onChange={(e) => select(e.target.checked)} />
          <Excerpt message={message} />
        </label>
      )}
      {body.files?.map(({ hash, name, size: bytes }, i) => {
        const others = files.filter((file) => file.seq !== seq || file.hash !== hash);
        return (
          <label key={i} className="side-file">
            <input
              type="checkbox"
              checked={others.length < files.length}
              onChange={(e) => change({ files: e.target.checked ? [...others, { seq, hash }] : others })}
            />
            <Icon name="clip" className="sm" />
            <FileName name={name} />
            <span className="meta">{size(bytes)}</span>
          </label>
        );
      })}
    </li>
  );
}
