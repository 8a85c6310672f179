import { Refusal } from '@parley/client';
import { useRef, useState } from 'react';
import { Link } from 'react-router';
import { ChooseArticle } from '../articles/ChooseArticle';
import { blank } from '../../kit/blank';
import { useLive } from '../session/context';
import { refusal } from '../session/errorText';
import { useInboxName } from '../session/useInboxes';
import { rich } from '../ui/rich';
import { count, t } from './locales';
import type { Question } from './useQuestions';

/** The longest example question that the server takes. */
const MAX_LENGTH = 300;

interface ArticleName {
  article: string;
  title: string;
}

/** A question is open, dismissed, or added to an article. */
type Review = 'open' | 'dismissed' | ArticleName;

function failureText(error: unknown): string {
  const full = error instanceof Refusal && error.details?.field === 'questions';
  return full ? t('articleFullOfQuestions') : refusal(error).said;
}

const articleLink = ({ article, title }: ArticleName) => (
  <Link to={`/settings/articles/${article}`} dir="auto">
    {title}
  </Link>
);

/** A question with its actions. It stays in place after its review, so that no other one moves under the pointer. */
export function QuestionRow({ question: asked }: { question: Question }) {
  const { connection } = useLive();
  const { question, inbox } = asked;
  const inboxName = useInboxName(inbox);
  const [text, setText] = useState(asked.text);
  const [review, setReview] = useState<Review>('open');
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState('');
  const [choosing, setChoosing] = useState(false);
  const actions = useRef<HTMLDivElement>(null);
  const proposed = asked.article ? { article: asked.article, title: asked.title ?? '' } : undefined;

  const save = async (send: () => Promise<unknown>, next: Review) => {
    if (busy) return;
    setBusy(true);
    setFailure('');
    try {
      await send();
      // The pressed button disappears, and the keyboard continues from its place.
      if (actions.current?.contains(document.activeElement)) actions.current.focus();
      setReview(next);
    } catch (error) {
      setFailure(failureText(error));
    }
    setBusy(false);
  };
  const approve = (to: ArticleName) =>
    void save(() => connection.call('approve_question', { question, article: to.article, text }), to);
  const dismiss = (undo: boolean) =>
    void save(() => connection.call('dismiss_question', { question, undo }), undo ? 'open' : 'dismissed');

  return (
    <li>
      {proposed && <p>{rich(t('questionAnsweredWith'), { article: articleLink(proposed) })}</p>}
      <textarea
        className="in"
        dir="auto"
        aria-label={t('customerQuestion')}
        maxLength={MAX_LENGTH}
        readOnly={busy}
        disabled={review !== 'open'}
        value={text}
        onChange={(e) => setText(e.target.value)}
      />
      {asked.similar?.map((similar) => (
        <p key={similar} className="meta">
          {rich(t('similarQuestion'), { question: <bdi>{similar}</bdi> })}
        </p>
      ))}
      <p className="meta question-line">
        <b>{count('questionAsked', asked.count)}</b>
        {inboxName && <bdi>{inboxName}</bdi>}
        <Link to={`/c/${asked.number}`}>{t('questionSource', { number: String(asked.number) })}</Link>
      </p>
      <div className="question-line question-actions" ref={actions} tabIndex={-1}>
        {review === 'open' && (
          <>
            {proposed && (
              <button type="button" className="btn" disabled={blank(text)} onClick={() => approve(proposed)}>
                {t('approveQuestion')}
              </button>
            )}
            <button type="button" className="btn" disabled={blank(text)} onClick={() => setChoosing(true)}>
              {t(proposed ? 'addToOtherArticle' : 'addToArticle')}
            </button>
            {!proposed && <WriteArticle text={text} inbox={inbox} />}
            <button type="button" className="btn" onClick={() => dismiss(false)}>
              {t('dismissQuestion')}
            </button>
          </>
        )}
        <span role="status">
          {review === 'dismissed' && t('questionDismissed')}
          {typeof review === 'object' && rich(t('questionAdded'), { article: articleLink(review) })}
        </span>
        {review === 'dismissed' && (
          <button type="button" className="btn" onClick={() => dismiss(true)}>
            {t('undoDismissal')}
          </button>
        )}
      </div>
      {failure && (
        <p className="t-bad" role="alert">
          {failure}
        </p>
      )}
      {choosing && (
        <ChooseArticle title={t('addToArticle')} inbox={inbox} choose={approve} close={() => setChoosing(false)} />
      )}
    </li>
  );
}

/** Opens a new article for a question. The question leaves the list when that article is published. */
function WriteArticle({ text, inbox }: { text: string; inbox: string }) {
  const title = text.replace(/\s+/g, ' ').trim();
  return (
    <Link className="btn" to="/settings/articles/new" state={{ title, inbox, questions: title ? [title] : [] }}>
      {t('writeArticle')}
    </Link>
  );
}
