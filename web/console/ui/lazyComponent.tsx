import { type ComponentType, lazy, Suspense, useState } from 'react';
import { loadNamespace, type Namespace, t } from '../i18n';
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
