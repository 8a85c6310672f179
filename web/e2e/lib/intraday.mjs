/**
 * Opens the past day with the lowest service level on the intraday page.
 * @param {import('playwright-core').Page} page
 */
export async function chooseWorstDay(page) {
  const days = page.locator('.intraday-days button').filter({ hasText: '%', hasNotText: 'Today' });
  await days.first().waitFor();
  const levels = (await days.locator('b').allTextContents()).map((text) => parseInt(text));
  const worst = days.nth(levels.indexOf(Math.min(...levels)));
  await worst.click();
  await worst.and(page.locator('[aria-pressed="true"]')).waitFor();
  await page.getByRole('heading', { name: /^Worst half hour/ }).waitFor();
}
