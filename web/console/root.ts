/**
 * Path of the gateway on its host, with a slash at both ends: `/`, or `/support/` where a proxy serves it below a path.
 * The script derives it from its own address. Routes do not contain it; the router adds it.
 */
export const ROOT = /^(.*\/)console\/assets\//.exec(new URL(import.meta.url).pathname)?.[1] ?? '/';

/** The same as an address, without the slash at the end. */
export const address = (): string => location.origin + ROOT.slice(0, -1);
