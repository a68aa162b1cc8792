// The script of a page that stands in for the manual while that is built (tools/xtask/site/placeholders.mjs).

/** @type {typeof import("../background.js")} */
const { built, pause } = await import(new URL("background.js", import.meta.url).href);

/** @param {"building" | "failed"} state */
function show(state) {
  for (const text of document.querySelectorAll("[data-state]")) text.toggleAttribute("hidden", text.getAttribute("data-state") !== state);
}

// After a failure, an edit starts another build.
while (!(await built("manual", () => show("building")))) {
  show("failed");
  await pause();
}
// A reload would stay at the top, and not go to the section that the address names. So this comes from another address.
const address = location.href;
await fetch(address, { cache: "reload" }).catch(() => {}); // The browser may have cached this page.
history.replaceState(null, "", "?ready");
location.replace(address);
