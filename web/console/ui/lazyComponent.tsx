import { type ComponentType, lazy, Suspense, useEffectEvent, useLayoutEffect, useState } from 'react';
import { loadNamespace, type Namespace, t } from '../i18n';
import { holdKeys, releaseKeys } from './earlyKeys';
import { loadWithRetry } from './loadWithRetry';
import { Empty } from './Placeholders';

const loaded = new Map<unknown, unknown>();

/** Loads a part of the console before it is needed, so that it opens immediately and receives the keys typed next. */
export const preload = <M,>(name: Namespace, code: () => Promise<M>): Promise<M> =>
  loadWithRetry(() => loadNamespace(name, code())).then((module) => (loaded.set(code, module), module));

/** Returns a component whose code is loaded when it is first shown. */
export function lazyComponent<M, P extends object>(
  name: Namespace,
  code: () => Promise<M>,
  of: (module: M) => ComponentType<P>,
): ComponentType<P> {
  const Late = lazy(() => preload(name, code).then((module) => ({ default: of(module) }))) as ComponentType<P>;
  return (props) => {
    const [Part] = useState(() => (loaded.has(code) ? of(loaded.get(code) as M) : Late));
    return <Part {...props} />;
  };
}

/** Returns a sheet whose code is loaded when it is first opened. What is typed meanwhile goes into its first field. */
export function lazySheet<M, P extends { close: () => void }>(...of: Parameters<typeof lazyComponent<M, P>>) {
  const Part = lazyComponent(...of) as ComponentType<P>;
  return function LazySheet(props: P) {
    const cancel = useEffectEvent(() => props.close());
    useLayoutEffect(() => {
      if (loaded.has(of[1])) return undefined;
      holdKeys(() => cancel());
      return () => void releaseKeys();
    }, []);
    return (
      <Suspense>
        <Part {...props} />
      </Suspense>
    );
  };
}

/**
 * Returns a page whose code is loaded when it is first shown. A message appears if that takes long;
 * conversation/conversation.css delays it.
 */
export function lazyPage<M, P extends object>(...of: Parameters<typeof lazyComponent<M, P>>) {
  const Page = lazyComponent(...of) as ComponentType<P>;
  return (props: P) => (
    <Suspense
      fallback={
        <div className="page-late" role="status">
          <Empty icon="warn" title={t('notLoadedYet')} />
        </div>
      }
    >
      <Page {...props} />
    </Suspense>
  );
}
