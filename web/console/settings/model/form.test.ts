import { expect, test } from 'vitest';
import { askedForTicket } from './form';

test('the form of a ticket always has the e-mail address and, as the last field, the text', () => {
  expect(askedForTicket({}).keys).toEqual(['email', 'subject', 'text']);
  expect(askedForTicket({ ticket_form: ['text', 'name'], ticket_required: ['name'] })).toEqual({
    keys: ['name', 'email', 'text'],
    required: ['name', 'email', 'text'],
  });
});
