package main

import (
	"bufio"
	"encoding/json"
	"log"
	"math/rand"
	"os"
	"sync"
	"time"
)

const (
	callTimeout = time.Second
	longestLine = 16 << 20
)

// node reads messages from standard input, and writes messages to standard output.
type node struct {
	id       string
	all      []string
	input    *bufio.Scanner
	early    []*message // what other nodes sent before init
	handlers map[string]func(*message)
	jobs     chan func() // idle goroutines wait here

	mu      sync.Mutex // guards the rest
	output  *json.Encoder
	lastID  int
	waiting map[int]chan *message // the calls without an answer, by msg_id
}

// start waits for init, and answers it.
func start() *node {
	n := &node{
		input:    bufio.NewScanner(os.Stdin),
		handlers: map[string]func(*message){},
		jobs:     make(chan func()),
		output:   json.NewEncoder(os.Stdout),
		lastID:   rand.Intn(1 << 30), // so that a late answer from before a restart fits no call
		waiting:  map[int]chan *message{},
	}
	n.input.Buffer(nil, longestLine)
	m := n.receive()
	for ; m.Body.Type != "init"; m = n.receive() {
		n.early = append(n.early, m)
	}
	n.id, n.all = m.Body.NodeID, m.Body.NodeIDs
	n.send(m.Src, m.ok())
	return n
}

// handle sets the handler for a type. These handlers run one at a time, so they need no locks, and must not wait.
func (n *node) handle(kind string, handler func(*message)) {
	n.handlers[kind] = handler
}

// handleAsync sets a handler that may wait. It runs in a goroutine, and its result is the answer.
func (n *node) handleAsync(kind string, handler func(*message) (any, error)) {
	n.handle(kind, func(m *message) {
		n.spawn(func() {
			answer, err := handler(m)
			if err != nil {
				// The request may have taken effect, so the error must be an indefinite one.
				answer = m.failed(errCrash, err.Error())
			}
			n.send(m.Src, answer)
		})
	})
}

// spawn runs a job in a goroutine that is idle, or else in a new one. A new one must first grow its stack, which takes
// longer than most jobs.
func (n *node) spawn(job func()) {
	select {
	case n.jobs <- job:
	default:
		go func() {
			for ; ; job = <-n.jobs {
				job()
			}
		}()
	}
}

// run handles messages until the input ends.
func (n *node) run() {
	for _, m := range n.early {
		n.dispatch(m)
	}
	for {
		n.dispatch(n.receive())
	}
}

func (n *node) dispatch(m *message) {
	if m.Body.InReplyTo != 0 {
		if caller := n.takeCaller(m.Body.InReplyTo); caller != nil {
			caller <- m
		}
	} else if handler := n.handlers[m.Body.Type]; handler != nil {
		handler(m)
	} else {
		n.send(m.Src, m.failed(errNotSupported, "unknown type "+m.Body.Type))
	}
}

// receive returns the next message. At the end of the input, the program exits.
func (n *node) receive() *message {
	if !n.input.Scan() {
		check(n.input.Err())
		os.Exit(0)
	}
	var m message
	check(json.Unmarshal(n.input.Bytes(), &m))
	return &m
}

func (n *node) send(dest string, body any) {
	type envelope struct {
		Src  string `json:"src"`
		Dest string `json:"dest"`
		Body any    `json:"body"`
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	check(n.output.Encode(&envelope{n.id, dest, body}))
}

// call sends the request that body makes from a header, and waits for the answer.
func (n *node) call(dest, kind string, body func(header) any) (*message, error) {
	answer := make(chan *message, 1)
	n.mu.Lock()
	n.lastID++
	id := n.lastID
	n.waiting[id] = answer
	n.mu.Unlock()

	n.send(dest, body(header{Type: kind, MsgID: id}))
	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	select {
	case m := <-answer:
		if m.Body.Type == "error" {
			return nil, m.Body.Code
		}
		return m, nil
	case <-timeout.C:
		n.takeCaller(id)
		return nil, errTimeout
	}
}

// takeCaller ends a call. It returns nil if the call has ended already.
func (n *node) takeCaller(id int) chan *message {
	n.mu.Lock()
	defer n.mu.Unlock()
	caller := n.waiting[id]
	delete(n.waiting, id)
	return caller
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
