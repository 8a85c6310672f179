const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/**
 * Returns a value with the patch of a `result` push applied: a JSON Merge Patch in which an element `[start, count]` of
 * an array stands for that run of the old array. Unchanged parts keep their identity.
 */
export function applyPatch(old: unknown, patch: unknown): unknown {
  if (Array.isArray(old) && Array.isArray(patch))
    return patch.flatMap((item) => (Array.isArray(item) ? old.slice(item[0], item[0] + item[1]) : [item]));
  if (!isObject(old) || !isObject(patch)) return patch;
  const fields = new Map(Object.entries(old));
  for (const [name, change] of Object.entries(patch)) {
    if (change === null) fields.delete(name);
    else fields.set(name, applyPatch(fields.get(name), change));
  }
  return Object.fromEntries(fields);
}
