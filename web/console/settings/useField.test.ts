import { expect, test } from 'vitest';
import { type Bound, withParts } from './useField';

test('a control that edits two settings shows the error and the change of either', () => {
  const role = { id: 'role', fault: '', changed: false } as Bound;
  const custom = { id: 'custom', fault: '“Trainee” is archived.', changed: true } as Bound;
  expect(withParts(role, custom)).toEqual({
    ...custom,
    id: 'role',
    aria: { id: 'role', 'aria-invalid': true, 'aria-describedby': 'role-fault' },
  });
});
