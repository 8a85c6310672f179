/**
 * Opens the worst half hour of last week on the intraday page.
 * @param {import('playwright-core').Page} page
 */
export async function chooseWorstDay(page) {
  const week = page.getByRole('group', { name: 'Service level last week' });
  const worst = week.getByRole('button', { name: /^Worst half hour/ });
  const [time] = (await worst.textContent()).match(/\d\d:\d\d/);
  await worst.click();
  await week.locator('[aria-pressed="true"]').waitFor();
  await page.getByRole('heading', { name: `Worst half hour: ${time}` }).waitFor();
}
