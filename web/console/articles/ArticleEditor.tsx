import { useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import { blank } from '../../kit/blank';
import { replaceText } from '../conversation/composer/replaceText';
import { moment } from '../format/clock';
import { useCommand } from '../keyboard/KeyListener';
import { useLive } from '../session/context';
import { Unsaved } from '../settings/ConfirmLeave';
import { useEditorState } from '../settings/editorContext';
import { activeInboxes } from '../settings/model/config';
import { FormBar } from '../settings/FormBar';
import { t as s } from '../settings/locales';
import { Page } from '../settings/Page';
import { useHold } from '../shell/Upgrade';
import { codePoints, type Form, managesInbox, MAX_TEXT, MAX_TITLE, questionsFit, type State } from './article';
import { ArticleHistory } from './ArticleHistory';
import { ArticleSettings } from './ArticleSettings';
import { crumbs } from './crumbs';
import { LengthHint } from './LengthHint';
import { articleAddress } from './links';
import { t } from './locales';
import { Preview, scrollAlong } from './Preview';
import { TextEditor } from './TextEditor';
import { useArticleForm } from './useArticleForm';
import { useRendering } from './useRendering';

interface Props {
  opened: Form;
  prefilled?: Partial<Form>;
  /** The article is gone, but this tab has unsaved changes of it. */
  deleted?: boolean;
  /** The address of the list, to which the editor returns. */
  list: string;
}

/** Returns the label of the button that saves, which says what changes for the readers. */
function saveLabel(from: State, to: State) {
  if (to === 'draft') return from === 'draft' ? 'saveAsDraft' : 'unpublishArticle';
  if (to === from) return 'saveArticle';
  return to === 'internal' ? 'saveForAgents' : 'publishArticle';
}

const fits = (text: string, limit: number) => !blank(text) && codePoints(text) <= limit;

/** The form of one article, with its preview. */
export function ArticleEditor({ opened, prefilled = {}, deleted = false, list }: Props) {
  const { session } = useLive();
  const { config } = useEditorState();
  const navigate = useNavigate();
  const editor = useArticleForm(opened, prefilled, deleted);
  const { saved, form, changes, busy, change } = editor;
  const box = useRef<HTMLTextAreaElement>(null);
  const preview = useRef<HTMLDivElement>(null);
  const rendering = useRendering(form);
  const finished = useRef(false);
  const [notice, setNotice] = useState(editor.recovered ? t('articleRecovered') : '');
  const [converting, setConverting] = useState(false);
  const [deleting, setDeleting] = useState(false);

  const manages = (inbox: string) => !config || managesInbox(config, session.agent.id, inbox);
  const own = saved.article !== undefined && manages(saved.inbox);
  const foreign = !manages(form.inbox) || (saved.article !== undefined && !own);
  const valid = fits(form.title, MAX_TITLE) && fits(form.text, MAX_TEXT) && questionsFit(form);
  const ready = valid && !busy && !converting && !foreign;
  const shownIn = saved.inbox || activeInboxes(config)[0]?.id;

  async function finish(action: () => Promise<boolean>) {
    finished.current = await action();
    // The text field is gone if the page was left while the answer was on its way.
    if (finished.current && box.current) await navigate(list);
  }

  /** Readers and example questions stay as they are, so that a restore publishes nothing. */
  function restore({ title, text, language, category }: Form, at: number) {
    replaceText(box.current!, { from: 0, to: form.text.length, text, select: [0, 0] });
    change({ title, language, category });
    setNotice(s('versionRestored', { time: moment(at) }));
  }

  useHold(changes > 0 ? s('whenSavedOrDiscarded') : '');
  useCommand('save', () => void (ready && finish(editor.save)), true);
  return (
    <Page
      full
      crumbs={crumbs(list)}
      title={t(saved.article ? 'editArticle' : 'newArticle')}
      actions={own && <ArticleHistory article={saved.article!} restore={restore} />}
    >
      <div className="article-editor">
        <p className="article-notice" role="status">
          {notice}
        </p>
        <div className="article-panes">
          <div onScrollCapture={(e) => e.target === box.current && scrollAlong(box.current, preview.current!)}>
            <label>
              <span className="lbl">{t('articleTitle')}</span>
              <input
                className="in"
                autoFocus={!form.title}
                dir="auto"
                readOnly={busy}
                value={form.title}
                placeholder={t('articleTitleLike')}
                onChange={(e) => change({ title: e.target.value })}
              />
            </label>
            <LengthHint text={form.title} limit={MAX_TITLE} />
            <TextEditor
              box={box}
              text={form.text}
              inbox={form.inbox}
              language={form.language}
              direction={rendering.rendered?.direction}
              readOnly={busy}
              onChange={(text) => change({ text })}
              onConverting={setConverting}
            />
          </div>
          <Preview ref={preview} form={form} {...rendering} />
        </div>
        <ArticleSettings form={form} disabled={busy} change={change} />
      </div>
      <FormBar>
        {saved.state === 'published' && shownIn && (
          <a className="btn" href={articleAddress(shownIn, saved.article!)} target="_blank" rel="noopener">
            {t('publicPage')}
          </a>
        )}
        {own && (
          <button
            type="button"
            className="btn bad"
            disabled={busy}
            onClick={(e) => void (deleting ? e.detail < 2 && finish(editor.remove) : setDeleting(true))}
          >
            {t(deleting ? 'deleteArticleAsk' : 'deleteArticle')}
          </button>
        )}
        {foreign && <p className="hint">{t('articleOfOtherQueues')}</p>}
        <p className="grow article-long t-bad" role="alert">
          {editor.error}
        </p>
        <button type="button" className="btn ghost" onClick={() => void navigate(list)}>
          {t('cancelArticle')}
        </button>
        <button type="button" className="btn pri" disabled={!ready} onClick={() => void finish(editor.save)}>
          {t(saveLabel(saved.state, form.state))}
        </button>
      </FormBar>
      <Unsaved
        changes={changes}
        save={async () => ready && editor.save()}
        discard={editor.discard}
        stops={() => !finished.current}
      />
    </Page>
  );
}
