import type { Locator } from '@playwright/test';

/** Chooses an option of a select by its label or position, and returns its label. */
export async function chooseOption(select: Locator, option: string | number): Promise<string> {
  await select.click();
  const list = select.page().getByRole('listbox');
  const chosen =
    typeof option === 'number'
      ? list.getByRole('option').nth(option)
      : list.getByRole('option', { name: option, exact: true });
  const label = await chosen.innerText();
  await chosen.click();
  return label;
}
