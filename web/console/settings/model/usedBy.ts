import type { AnswerOf } from '@parley/client';
import { t } from '../locales';
import { pathOf, RULE_PAGES } from '../paths';
import { type Config, keyOf } from './config';
import { field } from './fields';

/** An object that names a queue. */
export interface Use {
  name: string;
  icon: 'inbox' | 'stNew' | 'split' | 'clock';
  /** The settings in which it names the queue. */
  how: string;
  path: string;
}

type Rules = Pick<AnswerOf<'rules'>, 'rules'> & Pick<AnswerOf<'policies'>, 'policies'>;

/** Returns the inboxes, the other queues, the rules and the policies that name a queue. */
export function usesOf(id: string, { inboxes, queues }: Pick<Config, 'inboxes' | 'queues'>, automation?: Rules): Use[] {
  const uses: Use[] = [];
  const add = (name: string, icon: Use['icon'], path: string, how: (string | false | undefined)[]) =>
    how.some(Boolean) && uses.push({ name, icon, path, how: how.filter(Boolean).join(', ') });
  for (const { id: inbox, name, queue, topics = [] } of inboxes.filter((i) => !i.archived)) {
    const setting = queue === id ? 'queue' : 'topics';
    add(name, 'inbox', `${pathOf(keyOf('inbox', inbox), setting)}#${setting}`, [
      queue === id && t('inbox'),
      ...topics.map((topic) => topic.queue === id && t('usedByTopic', { name: topic.name })),
    ]);
  }
  for (const queue of queues.filter((q) => !q.archived)) {
    const overflows = queue.overflow?.some((step) => step.queue === id);
    add(queue.name, 'stNew', `${pathOf(keyOf('queue', queue.id))}#${overflows ? 'overflow' : 'fallback'}`, [
      overflows && field('queue', 'overflow').label,
      queue.fallback === id && t('usedByFallback'),
    ]);
  }
  const names = (...parts: (readonly { value?: string }[] | undefined)[]) => parts.flat().some((p) => p?.value === id);
  for (const r of automation?.rules ?? [])
    add(r.name, 'split', `${RULE_PAGES.rule}/${r.id}`, [names(r.all, r.any, r.actions) && t('usedByRule')]);
  for (const p of automation?.policies ?? [])
    add(p.name, 'clock', `${RULE_PAGES.policy}/${p.id}`, [names(p.all, p.any) && t('usedByPolicy')]);
  return uses;
}
