import { useRef } from 'react';
import { useSearchParams } from 'react-router';
import { number } from '../i18n';
import { useInboxes } from '../session/useInboxes';
import { t as s } from '../settings/locales';
import { Page } from '../settings/Page';
import { Empty, Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { count, t } from './locales';
import { QuestionRow } from './QuestionRow';
import { type QuestionFilter, useQuestions } from './useQuestions';
import './questions.css';

const KINDS = ['proposed', 'unanswered'] as const;

const TEXTS = {
  proposed: { name: 'proposedQuestions', means: 'proposedQuestionsMean' },
  unanswered: { name: 'unansweredQuestions', means: 'unansweredQuestionsMean' },
} as const;

/** The periods to choose from, in days. */
const PERIODS = [7, 30, 90, 365];
const DEFAULT_PERIOD = 30;

function filterOf(search: URLSearchParams): QuestionFilter {
  const kind = KINDS.find((k) => k === search.get('kind')) ?? 'proposed';
  return {
    kind,
    days: PERIODS.find((days) => String(days) === search.get('days')) ?? DEFAULT_PERIOD,
    inbox: search.get('inbox') ?? '',
    article: kind === 'proposed' ? (search.get('article') ?? '') : '',
  };
}

/** Questions from conversations, which an editor turns into example questions or new articles. */
export function QuestionsPage() {
  const [search] = useSearchParams();
  const filter = filterOf(search);
  return (
    <Page
      crumbs={[
        [s('settings'), '/settings'],
        [s('articles'), '/settings/articles'],
      ]}
      title={s('customerQuestions')}
    >
      <Filters filter={filter} />
      <p className="hint">{t(TEXTS[filter.kind].means)}</p>
      <p className="hint">{t('questionsArePersonal')}</p>
      <QuestionList key={JSON.stringify(filter)} filter={filter} />
    </Page>
  );
}

function Filters({ filter }: { filter: QuestionFilter }) {
  const change = useChange();
  const inboxes = useInboxes();
  return (
    <div className="question-tools">
      <div className="seg" role="group" aria-label={s('customerQuestions')}>
        {KINDS.map((kind) => (
          <button key={kind} type="button" aria-pressed={filter.kind === kind} onClick={() => change({ kind })}>
            {t(TEXTS[kind].name)}
          </button>
        ))}
      </div>
      <select
        className="in"
        aria-label={t('questionsPeriod')}
        value={filter.days}
        onChange={(e) => change({ days: e.target.value })}
      >
        {PERIODS.map((days) => (
          <option key={days} value={days}>
            {count('questionsDays', days)}
          </option>
        ))}
      </select>
      {inboxes.length > 0 && (
        <select
          className="in"
          aria-label={t('questionsInbox')}
          value={filter.inbox}
          onChange={(e) => change({ inbox: e.target.value })}
        >
          <option value="">{t('questionsAllInboxes')}</option>
          {inboxes.map((inbox) => (
            <option key={inbox.id} value={inbox.id} dir="auto">
              {inbox.name}
            </option>
          ))}
        </select>
      )}
      {filter.article && (
        <button type="button" className="btn" onClick={() => change({ article: '' })}>
          {t('questionsAllArticles')}
        </button>
      )}
    </div>
  );
}

function QuestionList({ filter }: { filter: QuestionFilter }) {
  const { found, failure, reload } = useQuestions(filter);
  const list = useRef<HTMLDivElement>(null);
  const refresh = () => {
    list.current?.focus();
    reload();
  };
  return (
    <div className="questions" ref={list} tabIndex={-1}>
      {failure && (
        <p className="t-bad" role="alert">
          {failure}
        </p>
      )}
      {!found && !failure && <Skeleton rows={4} height={96} />}
      {found?.partial && <p className="t-warn">{t('questionsPartial')}</p>}
      {found && found.read < found.total && (
        <p className="meta">{t('questionsSample', { read: number(found.read), total: number(found.total) })}</p>
      )}
      {found?.questions.length === 0 && <Empty icon="note" title={t('noQuestionsToReview')} />}
      <ul>
        {found?.questions.map((question) => (
          <QuestionRow key={question.question} question={question} />
        ))}
      </ul>
      {found?.more && <p className="meta">{t('moreQuestionsFollow')}</p>}
      {(found || failure) && (
        <button type="button" className="btn" onClick={refresh}>
          {t('refreshQuestions')}
        </button>
      )}
    </div>
  );
}
