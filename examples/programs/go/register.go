package main

import (
	"encoding/json"
	"errors"
	"sync"
	"time"
)

// register is one key of a key-value service. It remembers the value that it saw last. A key that does not exist has
// the zero value.
type register[T any] struct {
	node    *node
	service string
	key     string

	mu     sync.Mutex // guards the rest, and is held during calls
	value  T
	seenAt time.Time
}

// read returns the value, which may be as old as maxAge.
func (r *register[T]) read(maxAge time.Duration) (T, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if time.Since(r.seenAt) < maxAge {
		return r.value, nil
	}
	err := r.fetch()
	return r.value, err
}

// update changes the value with compare-and-set, and returns the new one. If another node was faster, it tries again.
// If change returns false, nothing needs to be written.
func (r *register[T]) update(change func(T) (T, bool)) (T, error) {
	type cas struct {
		header
		Key    string `json:"key"`
		From   T      `json:"from"`
		To     T      `json:"to"`
		Create bool   `json:"create_if_not_exists"`
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for {
		next, differs := change(r.value)
		if !differs {
			return r.value, nil
		}
		_, err := r.node.call(r.service, "cas", func(h header) any { return cas{h, r.key, r.value, next, true} })
		if err == nil {
			r.value, r.seenAt = next, time.Now()
			return next, nil
		}
		if errors.Is(err, errPreconditionFailed) {
			err = r.fetch()
		}
		if err != nil {
			return r.value, err
		}
	}
}

func (r *register[T]) fetch() error {
	type read struct {
		header
		Key string `json:"key"`
	}
	var value T
	answer, err := r.node.call(r.service, "read", func(h header) any { return read{h, r.key} })
	if err == nil {
		err = json.Unmarshal(answer.Body.Value, &value)
	}
	if err != nil && !errors.Is(err, errKeyDoesNotExist) {
		return err
	}
	r.value, r.seenAt = value, time.Now()
	return nil
}
