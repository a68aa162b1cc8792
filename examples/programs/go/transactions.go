package main

import "slices"

// operation is ["r", key, value] or ["w", key, value].
type operation [3]any

// write is a value with the Lamport time of its transaction.
type write struct {
	Key   any `json:"k"`
	Value any `json:"v"`
	Time  int `json:"t"`
}

// Challenge 6: totally available transactions, read committed. A node runs a whole transaction on its own copy, and
// sends the writes to the others afterwards. The later time wins, so all nodes order the transactions alike.
func serveTransactions(n *node) {
	type txnOK struct {
		header
		Txn []operation `json:"txn"`
	}
	type replicate struct {
		header
		Writes []write `json:"writes"`
	}
	var peers []*outbox[write]
	body := func(h header, batch []write) any { return replicate{h, batch} }
	for _, peer := range n.all {
		if peer != n.id {
			peers = append(peers, &outbox[write]{node: n, peer: peer, kind: "replicate", body: body})
		}
	}

	store, clock := map[any]write{}, 0
	nodes, place := len(n.all), slices.Index(n.all, n.id)
	n.handle("txn", func(m *message) {
		// Each node has its own remainder, so no two transactions have the same time.
		clock = (clock/nodes+1)*nodes + place
		var writes []write
		for i, op := range m.Body.Txn {
			if kind, key := op[0], op[1]; kind == "r" {
				m.Body.Txn[i][2] = store[key].Value
			} else {
				store[key] = write{key, op[2], clock}
				writes = append(writes, store[key])
			}
		}
		for _, peer := range peers {
			peer.add(writes...)
		}
		n.send(m.Src, txnOK{m.ok(), m.Body.Txn})
	})
	// A batch holds whole transactions, so nobody reads a value that its own transaction overwrites.
	n.handle("replicate", func(m *message) {
		for _, w := range m.Body.Writes {
			if w.Time >= store[w.Key].Time {
				store[w.Key] = w
			}
			clock = max(clock, w.Time)
		}
		n.send(m.Src, m.ok())
	})
}
