import type { Row } from '@parley/client';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { Confirm } from '../ui/Confirm';
import { muteRow } from './actions';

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
