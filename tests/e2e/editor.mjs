// The page's editors. Each is a text area at first, and CodeMirror once its bundle has come.

const SOURCE = "#script-editor";
export const GALLERY_FILE = "#gallery-file";
export const BUILDER_FILE = "#builder-file";

/** Where keys go. It waits for CodeMirror. */
export const editor = (page, field = SOURCE) => page.locator(`${field} .cm-content`);

/** The whole text. CodeMirror has only the lines near the window in its elements. */
export const codeOf = (page, field = SOURCE) => page.locator(field).evaluate((field) => field.value);

/** Puts a text in the place of the whole, as if it were typed, and leaves the caret at its end. */
export async function setCode(page, text, field = SOURCE) {
  await editor(page, field).waitFor();
  await editor(page, field).focus();
  await page.locator(field).evaluate((field, text) => (field.value = text), text);
}

/** Waits until the failing run of a check is shrunk, and opens the shorter run if there is one. */
export async function showShorter(page) {
  await page.locator(".failure-story").waitFor();
  await page.locator('[data-shorter="shrinking"]').waitFor({ state: "detached" });
  const show = page.locator('[data-action="show-shorter"]');
  if ((await show.count()) === 0) return;
  await show.click();
  await show.waitFor({ state: "detached" });
  await page.locator('.lab:not([data-program="waiting"]) .story-steps').waitFor();
}
