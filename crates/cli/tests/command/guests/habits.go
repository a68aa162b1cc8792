// A node for echo and unique-ids with a habit that is harmless on a real machine. Tests write the habit into the module.
package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"time"
)

var habit = "HABIT=.........."

type message struct {
	Src  string         `json:"src"`
	Dest string         `json:"dest"`
	Body map[string]any `json:"body"`
}

func main() {
	count := 0
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); count++ {
		var m message
		json.Unmarshal(lines.Bytes(), &m)
		if count == 0 {
			begin(strings.Trim(habit[len("HABIT="):], "."))
		}
		m.Body["type"], m.Body["in_reply_to"] = fmt.Sprint(m.Body["type"], "_ok"), m.Body["msg_id"]
		m.Body["id"] = fmt.Sprint(os.Getpid(), "-", count)
		json.NewEncoder(os.Stdout).Encode(message{m.Dest, m.Src, m.Body})
	}
}

func begin(habit string) {
	switch habit {
	case "encode":
		for round := 0; round < 200; round++ {
			json.Marshal(struct{ Inner json.RawMessage }{must(json.Marshal(make([]int, 1000)))})
		}
	case "home":
		file := filepath.Join(must(os.UserHomeDir()), ".node")
		must(os.Create(file)).Close()
	case "signal":
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	case "nap":
		go func() {
			for {
				time.Sleep(time.Nanosecond)
			}
		}()
	case "poll":
		go func() {
			for never := make(chan int); ; {
				select {
				case <-never:
				default:
				}
			}
		}()
	case "deadlock":
		select {}
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
