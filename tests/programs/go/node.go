// Messages, and the handshake that every node begins with.

package main

import (
	"bufio"
	"encoding/json"
	"os"
	"slices"
)

type message[Body any] struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body Body   `json:"body"`
}

type fields map[string]any

type node struct {
	id    string
	peers []string
}

type initBody struct {
	MsgID   int      `json:"msg_id"`
	NodeIDs []string `json:"node_ids"`
}

// start answers init, and returns a channel with all later messages.
func start[Body any]() (node, <-chan message[Body]) {
	input := bufio.NewReader(os.Stdin)
	first := receive[initBody](input)
	isSelf := func(id string) bool { return id == first.Dest }
	n := node{first.Dest, slices.DeleteFunc(first.Body.NodeIDs, isSelf)}
	n.reply(first.Src, first.Body.MsgID, fields{"type": "init_ok"})
	inbox := make(chan message[Body])
	go func() {
		for {
			inbox <- receive[Body](input)
		}
	}()
	return n, inbox
}

func receive[Body any](input *bufio.Reader) (received message[Body]) {
	check(json.Unmarshal(must(input.ReadBytes('\n')), &received))
	return received
}

func (n node) send(dest string, body any) {
	check(json.NewEncoder(os.Stdout).Encode(message[any]{n.id, dest, body}))
}

func (n node) reply(dest string, msgID int, body fields) {
	body["in_reply_to"] = msgID
	n.send(dest, body)
}
