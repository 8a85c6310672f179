import { expect, test } from 'vitest';
import { withoutTitle } from './withoutTitle';

test('the preview shows the title once', () => {
  expect(withoutTitle('## **what’s** new\nText', "What's new?")).toBe('Text');
  for (const text of ['# Returns\n', '# Returns abroad\nText', 'Hello\n# Returns\nText']) {
    expect(withoutTitle(text, 'Returns')).toBe(text);
  }
});
