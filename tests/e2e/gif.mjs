// The dialog that saves a moving picture.

import { readFile } from "node:fs/promises";
import { share } from "./lab.mjs";

/** Saves the open run as a GIF, and resolves with the file. Without `from` and `to`, it shows what the dialog offers. */
export async function saveGif(page, { theme, from, to } = {}) {
  await share(page, "save-gif");
  const dialog = page.locator("#moving-picture");
  await dialog.locator("#save-gif").waitFor();
  if (theme) await dialog.locator(`[value="${theme}"]`).check();
  if (from) {
    for (const choice of await dialog.locator('[value="stretch"]').all()) await choice.check();
    await dialog.locator('[name="from"]').fill(from);
    await dialog.locator('[name="to"]').fill(to);
  }
  const [download] = await Promise.all([page.waitForEvent("download"), dialog.locator("#save-gif").click()]);
  await page.keyboard.press("Escape");
  return readFile(await download.path());
}
