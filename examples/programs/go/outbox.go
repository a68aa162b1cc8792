package main

import (
	"log"
	"sync"
	"time"
)

const batchInterval = 100 * time.Millisecond

// outbox delivers items to one peer, in batches. It repeats a batch until the peer acknowledges it, so no partition
// can lose an item. The peer may get an item twice.
type outbox[T any] struct {
	node *node
	peer string
	kind string
	body func(header, []T) any

	mu      sync.Mutex // guards the rest
	queued  []T
	sending bool
}

func (o *outbox[T]) add(items ...T) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.queued = append(o.queued, items...)
	if !o.sending && len(o.queued) > 0 {
		o.sending = true
		go o.drain()
	}
}

func (o *outbox[T]) drain() {
	for batch := o.take(); len(batch) > 0; batch = o.take() {
		next := time.Now().Add(batchInterval)
		for o.deliver(batch) != nil {
			log.Printf("%s does not answer; sending again", o.peer)
		}
		time.Sleep(time.Until(next))
	}
}

func (o *outbox[T]) take() []T {
	o.mu.Lock()
	defer o.mu.Unlock()
	batch := o.queued
	o.queued, o.sending = nil, len(batch) > 0
	return batch
}

func (o *outbox[T]) deliver(batch []T) error {
	_, err := o.node.call(o.peer, o.kind, func(h header) any { return o.body(h, batch) })
	return err
}
