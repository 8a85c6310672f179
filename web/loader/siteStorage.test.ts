// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { SIGNED_OUT, signedOutMark } from './messages';
import { siteStorage } from './siteStorage';

test.each(['s', '-'])('a tab that has missed a logout cannot store the secret again (%s)', (first) => {
  const [old, next] = [first.padEnd(43, 'o'), 'n'.repeat(43)];
  const site = siteStorage(`inb_${first}`);
  site.write({ known: true, visitor: old });
  site.write({ known: false, visitor: SIGNED_OUT });
  site.write({ known: false, visitor: SIGNED_OUT });
  site.write({ known: true, visitor: old });
  expect(site.read()).toEqual({ known: false, visitor: signedOutMark(old) });
  site.write({ known: true, visitor: next });
  expect(site.read().visitor).toBe(next);
});
