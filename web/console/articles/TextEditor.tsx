import { type DragEvent, type RefObject, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { replaceText } from '../conversation/composer/replaceText';
import { useEditorState } from '../settings/editorContext';
import { activeInboxes } from '../settings/model/config';
import { type ArticleRow, MAX_TEXT } from './article';
import { ChooseArticle } from './ChooseArticle';
import { LengthHint } from './LengthHint';
import { articleAddress, linkEdit } from './links';
import { t } from './locales';
import { block, hasRemotePicture } from './markdown';
import { PasteLosses } from './PasteLosses';
import { PICTURE_TYPES, PictureSheet } from './PictureSheet';
import { Toolbar } from './Toolbar';
import { usePaste } from './usePaste';

interface Props {
  box: RefObject<HTMLTextAreaElement | null>;
  text: string;
  /** The inbox of the article, or '' for all. */
  inbox: string;
  language: string;
  direction: string | undefined;
  readOnly: boolean;
  onChange: (text: string) => void;
  /** Is called when pasted text is sent to the server, and when it has come back. */
  onConverting: (converting: boolean) => void;
}

const hasFiles = (event: DragEvent) => event.dataTransfer.types.includes('Files');

/** The Markdown of an article, with its toolbar. It takes pasted text and pictures. */
export function TextEditor({ box, text, inbox, language, direction, readOnly, onChange, onConverting }: Props) {
  const id = useId();
  const chooser = useRef<HTMLInputElement>(null);
  const [pictures, setPictures] = useState<File[]>([]);
  const { onPaste, status, losses, dismissLosses } = usePaste(setPictures, onConverting);
  const [linking, setLinking] = useState(false);
  const firstInbox = activeInboxes(useEditorState().config)[0]?.id;

  function insertLink(target: ArticleRow) {
    flushSync(() => setLinking(false));
    const url = articleAddress(target.inbox || inbox || firstInbox!, target.article);
    replaceText(box.current!, linkEdit(box.current!, { title: target.title, url }));
  }

  function endCheck() {
    dismissLosses();
    box.current!.focus();
  }

  function onDrop(event: DragEvent) {
    if (!hasFiles(event)) return;
    event.preventDefault();
    if (!readOnly) setPictures([...event.dataTransfer.files]);
  }

  /** Ends the sheet of the first picture, and opens that of the next one. */
  function nextPicture(markdown?: string) {
    // The text field cannot be edited while a sheet is open.
    flushSync(() => setPictures([]));
    const field = box.current!;
    const at = field.selectionEnd;
    if (markdown) replaceText(field, block(field.value, at, at, markdown));
    setPictures(pictures.slice(1));
  }

  return (
    <div className="article-text">
      <label className="lbl" htmlFor={id}>
        {t('articleText')}
      </label>
      <Toolbar
        box={box}
        choosePicture={() => chooser.current!.click()}
        chooseArticle={firstInbox ? () => setLinking(true) : undefined}
      />
      <textarea
        id={id}
        ref={box}
        className="in"
        dir={direction ?? 'auto'}
        lang={language || undefined}
        aria-describedby={`${id}-hint`}
        readOnly={readOnly}
        value={text}
        onChange={(e) => onChange(e.target.value)}
        onPaste={onPaste}
        onDragEnter={(e) => hasFiles(e) && e.preventDefault()}
        onDragOver={(e) => hasFiles(e) && e.preventDefault()}
        onDrop={onDrop}
      />
      <p className="hint" id={`${id}-hint`}>
        {t('articleTextMeans')}
      </p>
      <LengthHint text={text} limit={MAX_TEXT} />
      <div role="status">
        <PasteLosses losses={losses} dismiss={endCheck} />
        {status && <p className="article-notice">{status}</p>}
        {hasRemotePicture(text) && <p className="article-notice">{t('remotePicture')}</p>}
      </div>
      <input
        ref={chooser}
        type="file"
        hidden
        multiple
        accept={PICTURE_TYPES.join()}
        onChange={({ target }) => {
          setPictures([...(target.files ?? [])]);
          target.value = '';
        }}
      />
      {linking && (
        <ChooseArticle
          title={t('toolArticleLink')}
          inbox={inbox || undefined}
          choose={insertLink}
          close={() => setLinking(false)}
        />
      )}
      {pictures[0] && <PictureSheet file={pictures[0]} insert={nextPicture} close={() => nextPicture()} />}
    </div>
  );
}
