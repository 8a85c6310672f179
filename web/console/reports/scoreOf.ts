import type { Row } from '@parley/client';
import type { Counted } from './report';

const SCORES = [undefined, 'bad', 'fine', 'good'] as const;

/** The rating of a conversation behind a figure, as lists name it. */
export const scoreOf = ({ score = 0 }: Counted): Row['score'] => SCORES[score];
