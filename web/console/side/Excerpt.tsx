import { unmarked } from '../../kit/markup';
import { withNames } from '../conversation/mentions';
import { authorName } from '../format/author';
import { When } from '../ui/When';
import { t } from './locales';
import type { Message } from './useMessages';

/** The author, kind and text of a message outside the timeline. */
export function Excerpt({ message: { at, body } }: { message: Message }) {
  const { from, people, side, note } = body;
  const outsider = side?.incoming || people?.in_copy ? people?.from_name || people?.from : undefined;
  const byCustomer = from.kind === 'customer' && !outsider;
  return (
    <span className="side-excerpt">
      <span className="meta">
        <b>
          <bdi>{byCustomer ? t('customer') : (outsider ?? authorName(from))}</bdi>
        </b>
        <When at={at} />
        {side && <span className="chip info">{t('sideConversation')}</span>}
        {note && !side && !byCustomer && <span className="chip note">{t('noteForTeam')}</span>}
      </span>
      <span dir="auto">{unmarked(withNames(body.text, body.mentions))}</span>
    </span>
  );
}
