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

test.each([undefined, 's'.repeat(43)])('a logout removes the entries of the frame without its help (%s)', (visitor) => {
  localStorage.clear();
  const site = siteStorage('inb_1');
  site.write({ known: true, visitor });
  localStorage.setItem('parley_inb_1:anna who', '{"name":"Anna"}');
  localStorage.setItem('parley_inb_1:anna drafts', 'My address is');
  sessionStorage.setItem('parley_inb_1:anna files:cnv_1', '[]');
  localStorage.setItem('parley_inb_12:anna who', 'of another inbox');
  localStorage.setItem('basket', 'of the shop');
  site.logout();
  const left = [...Object.keys(localStorage), ...Object.keys(sessionStorage)].filter((key) => key !== 'parley_inb_1');
  expect(left).toEqual(['parley_inb_12:anna who', 'basket']);
  expect(site.read()).toEqual(visitor ? { known: false, visitor: signedOutMark(visitor) } : {});
});
