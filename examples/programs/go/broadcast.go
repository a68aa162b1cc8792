package main

// Challenge 3: broadcast. The nodes form a star around the first one, and not the topology that the test suggests. So a
// value reaches everybody in two hops, and batches keep the messages few.
func serveBroadcast(n *node) {
	type list struct {
		header
		Messages []int `json:"messages"`
	}
	var neighbours []*outbox[int]
	gossip := func(h header, batch []int) any { return list{h, batch} }
	for _, peer := range n.all {
		if hub := n.all[0]; peer != n.id && (peer == hub || n.id == hub) {
			neighbours = append(neighbours, &outbox[int]{node: n, peer: peer, kind: "gossip", body: gossip})
		}
	}

	values, known := []int{}, map[int]bool{}
	learn := func(m *message, heard ...int) {
		before := len(values)
		for _, value := range heard {
			if !known[value] {
				values, known[value] = append(values, value), true
			}
		}
		for _, neighbour := range neighbours {
			if neighbour.peer != m.Src {
				neighbour.add(values[before:]...)
			}
		}
		n.send(m.Src, m.ok())
	}
	n.handle("broadcast", func(m *message) { learn(m, m.Body.Message) })
	n.handle("gossip", func(m *message) { learn(m, m.Body.Messages...) })

	// The counter has a read, too. Only this challenge begins with a topology.
	n.handle("topology", func(m *message) {
		n.handle("read", func(m *message) { n.send(m.Src, list{m.ok(), values}) })
		n.send(m.Src, m.ok())
	})
}
