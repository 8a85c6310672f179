import type { Row } from '@parley/client';
import { t } from '../words/lists';
import { muteRow } from './acts';
import { Confirm } from './confirm';
import { useLive } from './context';

export function MuteSheet({ row, close }: { row: Row; close: () => void }) {
  const live = useLive();
  return (
    <Confirm title={t('muteAsk')} action={t('muteResolve')} run={() => void muteRow(live, row)} close={close}>
      <p className="meta" style={{ marginTop: 6 }}>
        {t('muteMeans')}
      </p>
    </Confirm>
  );
}
