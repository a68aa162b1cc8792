// One node for all six challenges of Gossip Glomers. Each of the four larger ones has a file of its own.
//
//	GOOS=wasip1 GOARCH=wasm go build -o node.wasm .
//	netsplit test -w broadcast --bin node.wasm --node-count 5 --time-limit 20 --rate 10 --nemesis partition
package main

import (
	"log"
	"math/rand"
	"strconv"
)

func main() {
	log.SetFlags(0)
	n := start()
	log.Printf("%s is one of %d nodes", n.id, len(n.all))
	serveEcho(n)
	serveIDs(n)
	serveCounter(n)
	serveBroadcast(n)
	serveKafka(n)
	serveTransactions(n)
	n.run()
}

// Challenge 1: echo.
func serveEcho(n *node) {
	type echoOK struct {
		header
		Echo any `json:"echo"`
	}
	n.handle("echo", func(m *message) { n.send(m.Src, echoOK{m.ok(), m.Body.Echo}) })
}

// Challenge 2: unique ids. The node's name sets them apart from those of other nodes, and a random number from
// those that it gave out before a crash.
func serveIDs(n *node) {
	type generateOK struct {
		header
		ID string `json:"id"`
	}
	prefix, count := n.id+"-"+strconv.FormatInt(rand.Int63(), 36)+"-", 0
	n.handle("generate", func(m *message) {
		count++
		n.send(m.Src, generateOK{m.ok(), prefix + strconv.Itoa(count)})
	})
}
