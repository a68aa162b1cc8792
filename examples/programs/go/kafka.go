package main

import (
	"slices"
	"sync"
	"time"
)

// A poll need not show the latest messages. So most polls need no call to lin-kv.
const pollStaleness = 100 * time.Millisecond

// topic is a log and its committed offset, each in one key of lin-kv. That suits the test's short logs. Long ones
// would need a key for each segment.
type topic struct {
	messages register[[]int] // the index is the offset
	consumed register[int]   // the committed offset plus 1, so that 0 means none
}

// kafka solves challenge 5: logs in the style of Kafka. Any node serves any log.
type kafka struct {
	node   *node
	mu     sync.Mutex
	topics map[string]*topic
}

func serveKafka(n *node) {
	k := &kafka{node: n, topics: map[string]*topic{}}
	n.handleAsync("send", k.send)
	n.handleAsync("poll", k.poll)
	n.handleAsync("commit_offsets", k.commit)
	n.handleAsync("list_committed_offsets", k.listCommitted)
}

func (k *kafka) topic(key string) *topic {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.topics[key] == nil {
		k.topics[key] = &topic{
			messages: register[[]int]{node: k.node, service: "lin-kv", key: "log/" + key},
			consumed: register[int]{node: k.node, service: "lin-kv", key: "consumed/" + key},
		}
	}
	return k.topics[key]
}

func (k *kafka) send(m *message) (any, error) {
	type sendOK struct {
		header
		Offset int `json:"offset"`
	}
	messages, err := k.topic(m.Body.Key).messages.update(func(old []int) ([]int, bool) {
		return append(slices.Clip(old), m.Body.Msg), true
	})
	return sendOK{m.ok(), len(messages) - 1}, err
}

func (k *kafka) poll(m *message) (any, error) {
	type pollOK struct {
		header
		Msgs map[string][][2]int `json:"msgs"`
	}
	found := map[string][][2]int{}
	for key, from := range m.Body.Offsets {
		messages, err := k.topic(key).messages.read(pollStaleness)
		if err != nil {
			return nil, err
		}
		for offset := max(from, 0); offset < len(messages); offset++ {
			found[key] = append(found[key], [2]int{offset, messages[offset]})
		}
	}
	return pollOK{m.ok(), found}, nil
}

// commit never moves an offset back.
func (k *kafka) commit(m *message) (any, error) {
	for key, offset := range m.Body.Offsets {
		_, err := k.topic(key).consumed.update(func(old int) (int, bool) { return offset + 1, offset >= old })
		if err != nil {
			return nil, err
		}
	}
	return m.ok(), nil
}

func (k *kafka) listCommitted(m *message) (any, error) {
	type listOK struct {
		header
		Offsets map[string]int `json:"offsets"`
	}
	offsets := map[string]int{}
	for _, key := range m.Body.Keys {
		consumed, err := k.topic(key).consumed.read(0)
		if err != nil {
			return nil, err
		}
		if consumed > 0 {
			offsets[key] = consumed - 1
		}
	}
	return listOK{m.ok(), offsets}, nil
}
