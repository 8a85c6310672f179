import { expect, test } from 'vitest';
import { previewText } from './versions';

test.each([
  ['Hello {{customer.name|there}}!\n[de]\nHallo{{ customer.name }}!', 'fr', 'Hello there!'],
  ['Hello {{customer.name|there}}!\n[de]\nHallo{{ customer.name }}!', 'de', 'Hallo!'],
  ['[de]\nHallo', 'en', 'Hallo'],
  ['At {{ Inbox.Name|us }}', 'en', 'At {{inbox.name}}'],
  ['', 'en', ''],
])('the preview of %j in %s', (text, language, shown) => expect(previewText(text, language)).toBe(shown));
