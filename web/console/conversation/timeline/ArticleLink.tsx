import '../../../kit/articleCard.css';
import type { ArticleCard } from '@parley/client';
import { t } from '../../i18n';
import { Icon } from '../../ui/Icon';

/** The card of an article in a message. It opens the public page. */
export function ArticleLink({ card }: { card: ArticleCard }) {
  return (
    <a className="article-card" href={card.url} target="_blank" rel="noopener noreferrer">
      <Icon name="file" />
      <span>
        <bdi>{card.title}</bdi>
        <span className="meta">{t('readArticle')}</span>
      </span>
    </a>
  );
}
