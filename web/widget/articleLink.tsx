import '../kit/articleCard.css';
import type { ArticleCard } from '@parley/client';
import { file } from '../kit/icons';
import { t } from './i18n';
import { Icon } from './icon';
import type { Session } from './session';

/** The card of an article in a message. It opens the article in the chat. */
export function ArticleLink({ session, card }: { session: Session; card: ArticleCard }) {
  function open(event: MouseEvent): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the visitor wants a tab
    event.preventDefault();
    session.showHelp({ card });
  }
  return (
    <a class="article-card" href={card.url} target="_blank" rel="noopener noreferrer" onClick={open}>
      <Icon of={file} />
      <span>
        <bdi>{card.title}</bdi>
        <span class="meta">{t('readArticle')}</span>
      </span>
    </a>
  );
}
