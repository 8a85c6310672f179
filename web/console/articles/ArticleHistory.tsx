import { withAuditTexts } from '../history/auditTexts';
import { SheetButton } from '../history/HistoryButton';
import { t as s } from '../settings/locales';
import { lazyComponent } from '../ui/lazyComponent';
import type { VersionsProps } from './HistoryLists';
import { t } from './locales';

const code = () => withAuditTexts(import('./HistoryLists'));
const Versions = lazyComponent('supervise', code, (m) => m.Versions);
const Deletions = lazyComponent('supervise', code, (m) => m.Deletions);

/** Opens the earlier versions of an article. */
export function ArticleHistory({ article, restore }: VersionsProps) {
  return (
    <SheetButton icon="hist" name={s('historyTitle')} hint={t('articleRestoreMeans')}>
      {(close) => (
        <Versions
          article={article}
          restore={(version, at) => {
            close();
            // The text field can get the focus once the sheet is gone.
            setTimeout(() => restore(version, at));
          }}
        />
      )}
    </SheetButton>
  );
}

/** Opens the list of deleted articles. */
export function DeletedArticles() {
  return (
    <SheetButton icon="trash" name={s('deletedTitle')} hint={t('deletedArticlesMean')}>
      {() => <Deletions />}
    </SheetButton>
  );
}
