import { t } from '../i18n';
import { Empty } from '../ui/Placeholders';

/**
 * In place of the whole console after an error in one of its components. The router writes the error to the browser's
 * console.
 */
export function Crashed() {
  return (
    <main role="alert" style={{ display: 'grid', height: '100dvh' }}>
      <Empty icon="oct" title={t('crashed')}>
        {t('crashedMeans')}
        <br />
        <button type="button" className="btn pri accept" onClick={() => location.reload()}>
          {t('reloadPage')}
        </button>
      </Empty>
    </main>
  );
}
