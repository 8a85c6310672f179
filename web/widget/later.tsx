import type { ComponentChildren, ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';

/** How long to wait before trying again to load a part. */
const AGAIN_MS = 3_000;

/**
 * Returns a component whose code is loaded when it is first shown, so that the chat opens sooner. `before` is shown
 * until then; `early` loads the code ahead of that.
 */
export function later<P extends object>(load: () => Promise<ComponentType<P>>) {
  let Part: ComponentType<P> | undefined;
  let loading: Promise<void> | undefined;
  const get = (): Promise<void> =>
    load().then(
      (part) => void (Part = part),
      () => new Promise<void>((again) => setTimeout(again, AGAIN_MS)).then(get),
    );
  const early = () => (loading ??= get());
  const Late = ({ before, ...props }: P & { before?: ComponentChildren }) => {
    const [Shown, show] = useState(() => Part);
    useEffect(() => {
      if (!Shown) void early().then(() => show(() => Part));
    }, [Shown]);
    return Shown ? <Shown {...(props as unknown as P)} /> : <>{before}</>;
  };
  return Object.assign(Late, { early });
}
