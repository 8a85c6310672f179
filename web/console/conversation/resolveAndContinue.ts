import type { Row } from '@parley/client';
import { convPath, filtered } from '../lists/buckets';
import type { Filter } from '../lists/FilterButton';
import { groups } from '../lists/groups';
import type { Live } from '../session/live';
import { resolveRow } from './actions';
import { typeAhead } from './composer/typeAhead';

/**
 * Resolves the open conversation, and then opens the first of those that need a reply.
 * A refusal is shown in the open conversation, so the page stays there until the server
 * has answered. What is typed meanwhile goes to the draft of the conversation that is open then.
 */
export async function resolveAndContinue(live: Live, row: Row, filter: Filter): Promise<void> {
  const { store } = live;
  const { rows, me } = store.state;
  const [replies] = filtered(groups(rows.values(), live.session.agent.id, me), 'reply', filter.queue);
  const next = replies?.rows.find(({ conv }) => conv !== row.conv);
  if (!next) return void (await resolveRow(live, row));

  const bucket = filter.bucket === 'reply' ? 'reply' : undefined;
  const open = ({ number, conv }: Row) => live.go(convPath(number, bucket, filter.queue, conv));
  const ahead = typeAhead(live, next.conv, row.conv);
  const resolved = await resolveRow(live, row, () => open(row));
  if (!resolved || store.state.current !== row.conv) return ahead?.fails();
  ahead?.opens();
  open(next);
}
