import type { Row } from '@parley/client';
import { Suspense, useEffect } from 'react';
import { useCommand } from '../keyboard/KeyListener';
import { useLive, useLiveState } from '../session/context';
import { ForwardSheet, SideNews } from './lazySide';
import { latestThread, threadWithNews } from './threads';
import { useCanForward } from './useCanForward';

/** The bar above the composer and the form. The form is not in the timeline, whose rows come and go with scrolling. */
export function SideConversations({ row }: { row: Row }) {
  const { store } = useLive();
  const { conv } = row;
  const request = useLiveState((s) => s.forwarding);
  const canForward = useCanForward(conv);
  const news = threadWithNews(row);
  const side = (news ?? latestThread(row.sides))?.id;
  const reply = canForward && side ? () => store.set({ forwarding: { conv, side } }) : null;
  useCommand('sideReply', reply);
  useEffect(() => () => store.set({ forwarding: null }), [store]);
  return (
    <>
      {news?.state === 'answered' && (
        <Suspense>
          <SideNews reply={reply} />
        </Suspense>
      )}
      {request?.conv === conv && (
        <ForwardSheet
          row={row}
          request={request}
          close={() => store.state.forwarding === request && store.set({ forwarding: null })}
        />
      )}
    </>
  );
}
