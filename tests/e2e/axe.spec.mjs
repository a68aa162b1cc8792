// Accessibility scans of the page in all its main states, in both sizes.

import assert from "node:assert/strict";
import { test } from "node:test";
import { violations } from "./axe.mjs";
import { copyLink, lab, play, sample, stop } from "./lab.mjs";

const { open } = lab();
const LARGE = { width: 1440, height: 900 };
const SMALL = { width: 390, height: 844 };

/** Puts the page into a state; it is paused before. */
const STATES = {
  "a node selected": async (page) => {
    await page.keyboard.press("1");
    await page.locator('[data-node="n2"]').click();
  },
  "an event selected": async (page) => {
    await page.keyboard.press("2");
    await page.locator("[data-event]").first().click();
  },
  "the clients' operations": (page) => page.keyboard.press("3"),
  "requests in the diagram": (page) => page.keyboard.press("o"),
  "a cut": (page) => page.keyboard.press("x"),
  "two events compared": async (page) => {
    for (const nth of [0, 4]) {
      await page.keyboard.press("2");
      await page.locator("[data-event]").nth(nth).click();
      if (nth === 0) await page.locator("[data-pin] button").click();
    }
  },
  "nodes gathered": (page) => page.keyboard.press("p"),
  "work on the network": async (page) => {
    await page.keyboard.press("1");
    await page.locator('[data-node="n2"]').click();
    await page.keyboard.press("e");
    await page.locator("[data-shape]").selectOption("random");
  },
  "a form": async (page) => {
    await page.keyboard.press("Control+k");
    await page.keyboard.type("n1: skew");
    await page.keyboard.press("Enter");
  },
  "the gallery": (page) => page.keyboard.press("g"),
  "a protocol's cards in the gallery": async (page) => {
    await page.keyboard.press("g");
    await page.locator('[data-protocol="raft"]').click();
    await page.locator("[data-scenario-card]").first().waitFor();
  },
  "a scenario file": async (page) => {
    await page.keyboard.press("g");
    await page.locator('dialog [role="tab"]').nth(1).click();
  },
  "help": (page) => page.keyboard.press("?"),
  "the command palette": (page) => page.keyboard.press("Control+k"),
  "the rules": (page) => page.locator('.text-panel [role="tab"]').nth(1).click(),
  "the protocol's page": (page) => page.locator('.text-panel [role="tab"]').nth(2).click(),
  "both panels folded": (page) => page.keyboard.press("["),
  "the list of nodes": (page) => page.keyboard.press("]"),
  "the menu of tools": (page) => page.locator("#more").click(),
};

test("a scan finds nothing in any state", async (context) => {
  const { page: first } = await open("#raft/calm", { permissions: ["clipboard-read", "clipboard-write"] });
  await play(first, 60);
  const { hash } = new URL(await copyLink(first));
  await first.close();
  for (const [name, reach] of sample(Object.entries(STATES), "a node selected", "the gallery", "the command palette")) {
    await context.test(name, async () => {
      const { page } = await open(hash, { viewport: LARGE });
      await stop(page);
      await reach(page);
      assert.deepEqual(await violations(page), []);
    });
  }
});

test("a scan finds nothing where there are measures", async () => {
  for (const viewport of sample([LARGE, SMALL])) {
    const { page } = await open("#gossip/calm", { viewport });
    if (viewport === SMALL) await page.getByRole("tab", { name: "Measures" }).click();
    else await page.keyboard.press("m");
    await stop(page);
    assert.deepEqual(await violations(page), []);
  }
});

test("a scan finds nothing on a telephone", async () => {
  const { page } = await open("#raft/calm", { viewport: SMALL, hasTouch: true });
  for (const tab of sample(await page.locator('.small-tabs [role="tab"]').all())) {
    await tab.click();
    assert.deepEqual(await violations(page), []);
  }
});
