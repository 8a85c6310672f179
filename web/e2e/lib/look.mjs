import { accessible, narrow } from './axe.mjs';
import { settled } from './settled.mjs';

/** Checks the accessibility of a page and its width on a phone. With SHOTS, it saves pictures in light, dark and phone width. */
export async function look(one, name) {
  const { page } = one;
  const shot = (as) =>
    process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}-${as}.png`, animations: 'disabled' });
  const scheme = async (colorScheme) => {
    await page.emulateMedia({ colorScheme });
    await page.locator('html[data-theme=dark]').waitFor({ state: colorScheme === 'dark' ? 'attached' : 'detached' });
  };
  const size = page.viewportSize();
  await accessible(one, name);
  await shot('light');
  await scheme('dark');
  await shot('dark');
  await scheme('light');
  await page.setViewportSize({ width: 360, height: 860 });
  await settled(page);
  await narrow(one, name);
  await shot('phone');
  await page.setViewportSize(size);
}
