// The editor itself: how it loads, and what it adds to a text area. script.spec.mjs has its everyday keys.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { LIBRARY } from "../../www/editor/library.js";
import { violations } from "./axe.mjs";
import { codeOf, editor, setCode } from "./editor.mjs";
import { ROOT, becomes, lab, settled } from "./lab.mjs";

const { open } = lab();
const holds = (page, text) => becomes(() => codeOf(page), text);

test("completions know all that the library exports, with its parameters", () => {
  const source = readFileSync(join(ROOT, "examples/programs/javascript/maelstrom.mjs"), "utf8");
  const exported = [...source.matchAll(/^export (?:async )?\w+ (\w+(?:\(.*\))?)/gm)].map(([, signature]) => signature);
  assert.deepEqual(LIBRARY.filter(([name]) => !name.includes(".")).map(([name, parameters]) => name + parameters), exported);
});

test("a text area serves until the editor has come, which takes over its text, caret and focus after a composed word", async () => {
  const asked = [];
  const { page, context, errors } = await open("#raft/calm", { reducedMotion: "reduce", route: ["**/editor.js", (request) => asked.push(request)] });
  await settled(page);
  assert.equal(asked.length, 0);
  await page.keyboard.press("7");
  await page.locator("textarea#script-editor").fill("wrong // .");
  await page.locator(".editor-mistakes").waitFor();
  await page.keyboard.press("ArrowLeft");
  const devtools = await context.newCDPSession(page);
  await devtools.send("Input.imeSetComposition", { text: "piao", selectionStart: 4, selectionEnd: 4 });
  await becomes(() => asked.length, 1);
  await asked[0].continue();
  await page.evaluate((address) => import(address).then(() => {}), asked[0].request().url());
  await settled(page);
  await devtools.send("Input.insertText", { text: "票" });
  await page.keyboard.type("going");
  await page.locator(".cm-lint-marker-error").waitFor();
  await page.keyboard.type(" g5?");
  await holds(page, "wrong // 票going g5?.");
  assert.deepEqual(errors, []);
});

test("JavaScript is completed, folded, replaced and dropped, in Chinese", async () => {
  const { page, errors } = await open("#lab/echo", { reducedMotion: "reduce", locale: "zh-CN" });
  await page.locator('[data-action="to-code"]').click();
  await setCode(page, 'import { on } from "./maelstrom.mjs";\n');
  await page.keyboard.type("function f() {\nrp");
  await page.getByRole("option", { name: /rpc.*dest, body/ }).waitFor();
  await page.keyboard.press("ArrowDown");
  await becomes(() => page.locator(".cm-completionInfo").innerText(), /发送请求/);
  await page.keyboard.type("\n(node.pe");
  await page.getByRole("option", { name: "peers" }).waitFor();
  await page.keyboard.press("Tab");
  const typed = 'import { on, rpc } from "./maelstrom.mjs";\nfunction f() {\n    rpc(node.peers)\n}';
  await holds(page, typed);

  await page.keyboard.press("ControlOrMeta+f");
  await page.keyboard.type("rpc");
  await page.getByRole("textbox", { name: "替换为" }).fill("send");
  await page.getByRole("button", { name: "全部替换" }).click();
  const replaced = await holds(page, typed.replaceAll("rpc", "send"));
  await page.locator("#script-editor").getByTitle("折叠").click();
  await becomes(() => editor(page).innerText(), /f\(\) \{…\}/);
  assert.deepEqual(await violations(page), []);

  const dataTransfer = await page.evaluateHandle(() => new DataTransfer());
  await dataTransfer.evaluate((data) => data.items.add(new File(["// dropped"], "node.mjs")));
  await editor(page).dispatchEvent("drop", { dataTransfer });
  await holds(page, "// dropped");
  await page.locator(".editor-tools").getByRole("button", { name: "撤销" }).click();
  await holds(page, replaced);
  assert.match(await page.evaluate(() => JSON.stringify(localStorage)), /\/\/ dropped/);
  assert.deepEqual(errors, []);
});
