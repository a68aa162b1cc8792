// Shows the bug without Netsplit and without our node: `node alone.mjs`. It fails if liferaft does not have the bug.
//
// An empty log claims that its last entry has the current term (`getLastEntry` in liferaft's log.js). So a candidate without
// entries seems more up to date than any voter, wins, and overwrites what was committed. Raft forbids that vote (§5.4.1).

import assert from "node:assert/strict";
import Raft from "@markwylde/liferaft";
import Log from "@markwylde/liferaft/log.js";
import memdown from "memdown";

// No timeout expires by itself: `promote` stands for that of an election.
const options = { Log, adapter: memdown, heartbeat: "1 hour", "election min": "2 hours", "election max": "3 hours" };
const servers = ["a", "b", "c"].map((name) => new Raft(name, { ...options }));
const [a, b, c] = servers;

for (const from of servers) {
  for (const to of servers) {
    from.join(to.address, (packet, done) => {
      // The only fault: a and c cannot reach each other before this program ends.
      if (from !== b && to !== b) return;
      to.emit("data", structuredClone(packet), async (answer) => done(null, await answer));
    });
  }
}

const once = (server, event) => new Promise((resolve) => server.once(event, resolve));

/** Lets a server win an election and commit a command. Returns the first command of its log. */
async function leadAndCommit(server, command) {
  server.promote();
  await once(server, "leader");
  server.command(command);
  await once(server, "commit");
  const entry = await server.log.get(1);
  console.log(`${server.address} leads term ${server.term}, and has committed "${entry.command}" at index 1`);
  return entry.command;
}

setTimeout(() => assert.fail("no second command was committed"), 10_000);
const first = await leadAndCommit(a, "x = 1");
// c needs two elections, because b has voted in term 1.
await c.promote();
const second = await leadAndCommit(c, "x = 2");
assert.notEqual(first, second);
process.exit();
