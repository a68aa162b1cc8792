package main

// Challenge 4: a grow-only counter, which is one key of seq-kv.
func serveCounter(n *node) {
	type readOK struct {
		header
		Value int `json:"value"`
	}
	total := &register[int]{node: n, service: "seq-kv", key: "total"}
	reads := &register[int]{node: n, service: "seq-kv", key: "reads/" + n.id}

	n.handleAsync("add", func(m *message) (any, error) {
		_, err := total.update(func(sum int) (int, bool) { return sum + m.Body.Delta, m.Body.Delta != 0 })
		return m.ok(), err
	})
	n.handleAsync("read", func(m *message) (any, error) {
		// seq-kv may answer from the past, but not from before our own last write. So we write something first.
		if _, err := reads.update(func(count int) (int, bool) { return count + 1, true }); err != nil {
			return nil, err
		}
		sum, err := total.read(0)
		return readOK{m.ok(), sum}, err
	})
}
