import type { AnswerOf, BodyOf, Row } from '@parley/client';

/** One conversation in a list, as returned by the command `list`. */
export type ListRow = AnswerOf<'list'>['rows'][number];

export type ListQuery = Omit<BodyOf<'list'>, 'after' | 'limit'>;

/** A row of a list in its present state, which `view` has returned. */
export type Became = ListRow & Pick<Row, 'attributes' | 'participants' | 'deleted_at'>;
