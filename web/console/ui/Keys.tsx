/** Keyboard keys. spoken makes them available to screen readers; it is not set beside a button that has a name. */
export function Keys({ keys, spoken = false }: { keys: string[]; spoken?: boolean }) {
  if (keys.length === 0) return null;
  return (
    <span className="keys" aria-hidden={!spoken}>
      {keys.map((k, i) => (
        <kbd key={i}>{k}</kbd>
      ))}
    </span>
  );
}

export const MAC = typeof navigator !== 'undefined' && /Mac|iPhone|iPad/.test(navigator.userAgent);
