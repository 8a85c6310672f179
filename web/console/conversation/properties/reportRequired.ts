import type { Refusal, Row } from '@parley/client';
import { t } from '../../lists/locales';
import type { Live } from '../../session/live';
import { conversationLabel } from '../rows';

/** Reports which attributes are required to resolve a conversation, with a button that opens them. */
export function reportRequired(live: Live, row: Row, { details }: Refusal): void {
  const { conv, number } = row;
  const keys = details.attributes as string[];
  const names = keys
    .map((key) => `\u2068${live.store.state.properties?.attributes.find((a) => a.key === key)?.name ?? key}\u2069`)
    .join(', ');
  const fill = () => {
    const { card } = live.prefs.value;
    live.prefs.set({ card: { ...card, folded: card.folded.filter((part) => part !== 'properties') } });
    live.go(`/c/${number}?id=${conv}&card=1`, { attribute: keys[0] });
  };
  const action = { name: t('fillIn'), run: fill };
  const said = t('lacks', { names });
  const cause = ({ rows }: typeof live.store.state) =>
    keys.some((key) => rows.get(conv)?.attributes?.[key] === undefined);
  if (live.store.state.current === conv)
    live.store.set({ refused: { conv, words: said, again: action.run, way: action.name, cause } });
  else live.toast(`${conversationLabel(row)}: ${said}`, { bad: true, action, cause });
}
