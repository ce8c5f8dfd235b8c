// A broadcast in which one goroutine for each value and peer retries until it is acknowledged.

package main

import (
	"slices"
	"time"
)

type broadcastBody struct {
	Type    string `json:"type"`
	MsgID   int    `json:"msg_id"`
	Message int    `json:"message"`
}

type delivery struct {
	peer  string
	value int
}

func runBroadcast() {
	n, inbox := start[broadcastBody]()
	values := []int{}
	pending := map[delivery]chan struct{}{}
	for received := range inbox {
		value, answer := received.Body.Message, fields{"type": received.Body.Type + "_ok"}
		switch received.Body.Type {
		case "broadcast":
			values = append(values, value)
			for _, peer := range n.peers {
				key := delivery{peer, value}
				pending[key] = make(chan struct{})
				go deliver(n, key, pending[key])
			}
		case "gossip":
			if !slices.Contains(values, value) {
				values = append(values, value)
			}
			answer["message"] = value
		case "gossip_ok":
			if key := (delivery{received.Src, value}); pending[key] != nil {
				close(pending[key])
				delete(pending, key)
			}
			continue
		case "read":
			answer["messages"] = values
		}
		n.reply(received.Src, received.Body.MsgID, answer)
	}
}

func deliver(n node, what delivery, acknowledged <-chan struct{}) {
	for {
		n.send(what.peer, broadcastBody{Type: "gossip", Message: what.value})
		select {
		case <-acknowledged:
			return
		case <-time.After(time.Second):
		}
	}
}
