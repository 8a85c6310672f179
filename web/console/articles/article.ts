import type { components } from '../../client/gen/api';
import type { Config } from '../settings/model/config';
import { managed } from '../settings/model/members';
import { activeInboxes } from '../settings/model/config';

export type ArticleRow = components['schemas']['ArticleRow'];

export const ARTICLES_PATH = '/settings/articles';

/** The limits of the server, in code points. */
export const MAX_TITLE = 200;
export const MAX_TEXT = 20_000;
export const MAX_QUESTION = 300;

export const MAX_QUESTIONS = 50;

/** The states of an article, from the fewest readers to the most. */
export const STATES = ['draft', 'internal', 'published'] as const;

export type State = (typeof STATES)[number];

export const STATE_TEXTS = {
  draft: { name: 'articleDraft', means: 'articleDraftMeans', chip: 'chip' },
  internal: { name: 'articleInternal', means: 'articleInternalMeans', chip: 'chip note' },
  published: { name: 'articlePublished', means: 'articlePublishedMeans', chip: 'chip ok' },
} as const;

/** An article as its form holds it. A new one has neither id nor version. */
export interface Form {
  article?: string | undefined;
  version?: string | undefined;
  title: string;
  text: string;
  language: string;
  inbox: string;
  category: string;
  /** One example question in each line. */
  questions: string;
  state: State;
}

const FIELDS = ['title', 'text', 'language', 'inbox', 'category', 'questions', 'state'] as const;

type Field = (typeof FIELDS)[number];

export function formOf(row: Partial<ArticleRow>): Form {
  return {
    article: row.article,
    version: row.version,
    title: row.title ?? '',
    text: row.text ?? '',
    language: row.language ?? '',
    inbox: row.inbox ?? '',
    category: row.category ?? '',
    questions: (row.questions ?? []).join('\n'),
    state: row.state ?? (row.article ? 'published' : 'draft'),
  };
}

export function changedFields(a: Form, b: Form): Field[] {
  return FIELDS.filter((field) => a[field] !== b[field]);
}

export function questionsOf(form: Form): string[] {
  const lines = form.questions.split('\n').map((line) => line.trim());
  return [...new Set(lines.filter(Boolean))];
}

export const codePoints = (text: string): number => Array.from(text).length;

export function questionsFit(form: Form): boolean {
  const all = questionsOf(form);
  return all.length <= MAX_QUESTIONS && all.every((one) => codePoints(one) <= MAX_QUESTION);
}

/**
 * Applies the changes from `base` to `mine` to what somebody else has saved meanwhile. It is a
 * conflict if both have changed a field. So is another state, so that changes to a draft do not
 * become public by surprise. Questions are merged one by one, because other pages add them too.
 */
export function merge(base: Form, mine: Form, theirs: Form): { merged: Form; conflict: boolean } {
  const changed = changedFields(base, mine).filter((field) => field !== 'questions');
  const merged: Form = { ...theirs, ...Object.fromEntries(changed.map((f) => [f, mine[f]])) };
  merged.questions = mergeLists(questionsOf(base), questionsOf(mine), questionsOf(theirs)).join('\n');
  const conflict = [...changed, 'state' as const].some(
    (field) => theirs[field] !== base[field] && theirs[field] !== mine[field],
  );
  return { merged, conflict };
}

function mergeLists(base: string[], mine: string[], theirs: string[]): string[] {
  const removed = base.filter((one) => !mine.includes(one) || !theirs.includes(one));
  return [...new Set([...mine, ...theirs])].filter((one) => !removed.includes(one));
}

/** Reports whether a person may change the articles of an inbox, or with '' those of all inboxes. */
export function managesInbox(config: Config, person: string, inbox: string): boolean {
  const queues = new Set(managed(config, person).map((queue) => queue.id));
  return activeInboxes(config, inbox).every((one) => (inbox && one.id !== inbox) || queues.has(one.queue));
}
