import type { ListRow } from './listTypes';
import type { Key } from './locales';

/** The channels with their names. */
export const CHANNELS: Record<NonNullable<ListRow['channel']>, Key> = {
  web: 'channelWeb',
  email: 'email',
  whatsapp: 'channelWhatsApp',
  api: 'channelApi',
};
