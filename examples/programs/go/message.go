package main

import (
	"encoding/json"
	"fmt"
)

// header is the part that all bodies have. Each body that we send embeds it.
type header struct {
	Type      string `json:"type"`
	MsgID     int    `json:"msg_id,omitempty"`
	InReplyTo int    `json:"in_reply_to,omitempty"`
}

// message is a message that has arrived. It has the fields of all types, so that a line is decoded only once.
type message struct {
	Src  string `json:"src"`
	Body struct {
		header
		NodeID   string          `json:"node_id"`  // init
		NodeIDs  []string        `json:"node_ids"` // init
		Echo     any             `json:"echo"`     // echo
		Message  int             `json:"message"`  // broadcast
		Delta    int             `json:"delta"`    // add
		Key      string          `json:"key"`      // send
		Msg      int             `json:"msg"`      // send
		Offsets  map[string]int  `json:"offsets"`  // poll, commit_offsets
		Keys     []string        `json:"keys"`     // list_committed_offsets
		Txn      []operation     `json:"txn"`      // txn
		Messages []int           `json:"messages"` // gossip
		Writes   []write         `json:"writes"`   // replicate
		Value    json.RawMessage `json:"value"`    // read_ok of a service
		Code     errorCode       `json:"code"`     // error
	} `json:"body"`
}

// ok is the header of the answer to a request that has succeeded.
func (m *message) ok() header {
	return header{Type: m.Body.Type + "_ok", InReplyTo: m.Body.MsgID}
}

// errorCode is one of Maelstrom's errors.
type errorCode int

const (
	errTimeout            errorCode = 0
	errNotSupported       errorCode = 10
	errCrash              errorCode = 13
	errKeyDoesNotExist    errorCode = 20
	errPreconditionFailed errorCode = 22
)

func (code errorCode) Error() string {
	return fmt.Sprintf("error %d", int(code))
}

type errorBody struct {
	header
	Code errorCode `json:"code"`
	Text string    `json:"text"`
}

// failed is the answer to a request that has not succeeded.
func (m *message) failed(code errorCode, text string) errorBody {
	return errorBody{header{Type: "error", InReplyTo: m.Body.MsgID}, code, text}
}
