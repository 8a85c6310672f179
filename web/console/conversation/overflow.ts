import type { components } from '../../client/gen/api';

const TEXTS = { full: 'overflowedFull', closed: 'overflowedClosed', unstaffed: 'overflowedUnstaffed' } as const;

/** Returns the sentence about a move by an overflow. Its places are {from} and {queue}. */
export const overflowText = ({ when }: Pick<components['schemas']['Overflow'], 'when'>) =>
  when ? TEXTS[when] : 'overflowedLate';
