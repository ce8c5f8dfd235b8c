// Raft for lin-kv, with the lab's state report. One goroutine owns all of the state.

package main

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"os"
	"slices"
	"time"
)

const (
	heartbeatInterval = 100 * time.Millisecond
	electionTimeout   = 300 * time.Millisecond
)

type role string

const (
	follower  role = "follower"
	candidate role = "candidate"
	leader    role = "leader"
)

type entry struct {
	Term int `json:"term"`
	command
}

// raftBody has the fields of clients' requests and of Raft's four messages.
type raftBody struct {
	command
	MsgID int `json:"msg_id,omitempty"`
	Term  int `json:"term,omitempty"`
	// A candidate's last entry, the entry before Entries, or the last one that may match.
	Index   int     `json:"index,omitempty"`
	LogTerm int     `json:"log_term,omitempty"`
	Entries []entry `json:"entries,omitempty"`
	Commit  int     `json:"commit,omitempty"`
	Success bool    `json:"success,omitempty"`
}

type raft struct {
	node
	persistentState
	storage storage
	store   store
	role    role
	// Entries are applied as soon as they are committed.
	commitIndex int
	// The leader's next heartbeat, or another node's election timeout.
	timer      *time.Timer
	votes      map[string]bool
	nextIndex  map[string]int
	matchIndex map[string]int
	// The requests that this leader has yet to answer, by log index.
	waiting map[int]message[raftBody]
}

func runRaft(storage storage) {
	n, inbox := start[raftBody]()
	r := raft{node: n, storage: storage, store: store{}, role: follower}
	r.Log = []entry{{}}
	storage.load(&r.persistentState)
	r.report(1)
	r.resetTimer()
	for {
		select {
		case received := <-inbox:
			r.handle(received)
		case <-r.timer.C:
			r.resetTimer()
			if r.role == leader {
				r.replicate(r.peers...)
			} else {
				r.campaign()
			}
		}
	}
}

func (r *raft) handle(received message[raftBody]) {
	peer, body := received.Src, received.Body
	if body.Term > r.Term {
		r.Term, r.VotedFor = body.Term, ""
		r.become(follower)
		r.persist(len(r.Log))
	}
	switch body.Type {
	case "read", "write", "cas":
		r.onRequest(received)
	case "request_vote":
		r.tell(peer, "vote", raftBody{Success: r.grantVote(peer, body)})
	case "vote":
		if r.role == candidate && body.Term == r.Term && body.Success {
			r.countVote(peer)
		}
	case "append_entries":
		r.tell(peer, "appended", r.appendEntries(body))
	case "appended":
		if r.role == leader && body.Term == r.Term {
			r.onAppended(peer, body)
		}
	}
}

func (r *raft) tell(peer, kind string, body raftBody) {
	body.Type, body.Term = kind, r.Term
	r.send(peer, body)
}

// report tells the lab this node's state, and its log from the index from on.
func (r *raft) report(from int) {
	const format = `raft-state {"term":%d,"role":"%s","commit":%d,"from":%d,"log":%s}` + "\n"
	log := must(json.Marshal(r.Log[from:]))
	fmt.Fprintf(os.Stderr, format, r.Term, r.role, r.commitIndex, from, log)
}

func (r *raft) persist(from int) {
	r.report(from)
	r.storage.save(r.persistentState, from)
}

func (r *raft) resetTimer() {
	if r.timer != nil {
		r.timer.Stop()
	}
	if r.role == leader {
		r.timer = time.NewTimer(heartbeatInterval)
	} else {
		r.timer = time.NewTimer(electionTimeout + time.Duration(rand.Int63n(int64(electionTimeout))))
	}
}

func (r *raft) become(next role) {
	if r.role != next {
		r.role, r.waiting = next, map[int]message[raftBody]{}
		r.resetTimer()
		r.report(len(r.Log))
	}
}

func (r *raft) last() (index, term int) {
	return len(r.Log) - 1, r.Log[len(r.Log)-1].Term
}

func (r *raft) campaign() {
	r.Term, r.VotedFor, r.votes = r.Term+1, r.id, map[string]bool{}
	r.become(candidate)
	r.persist(len(r.Log))
	index, term := r.last()
	for _, peer := range r.peers {
		r.tell(peer, "request_vote", raftBody{Index: index, LogTerm: term})
	}
	r.countVote(r.id)
}

func (r *raft) grantVote(peer string, body raftBody) bool {
	index, term := r.last()
	canVote := body.Term == r.Term && (r.VotedFor == "" || r.VotedFor == peer)
	isUpToDate := body.LogTerm > term || (body.LogTerm == term && body.Index >= index)
	if !canVote || !isUpToDate {
		return false
	}
	r.VotedFor = peer
	r.persist(len(r.Log))
	r.resetTimer()
	return true
}

func (r *raft) countVote(voter string) {
	r.votes[voter] = true
	if 2*len(r.votes) <= len(r.peers)+1 {
		return
	}
	r.become(leader)
	r.nextIndex, r.matchIndex = map[string]int{}, map[string]int{}
	for _, peer := range r.peers {
		r.nextIndex[peer] = len(r.Log)
	}
	r.replicate(r.peers...)
}

// onRequest logs reads too, because a leader may have been replaced without knowing it.
func (r *raft) onRequest(request message[raftBody]) {
	if r.role != leader {
		r.reply(request.Src, request.Body.MsgID, refusal(temporarilyUnavailable))
		return
	}
	r.waiting[len(r.Log)] = request
	r.Log = append(r.Log, entry{r.Term, request.Body.command})
	r.persist(len(r.Log) - 1)
	r.replicate(r.peers...)
	r.commitByMajority()
}

// replicate sends each entry once. If it is lost, the follower refuses the next message.
func (r *raft) replicate(peers ...string) {
	for _, peer := range peers {
		index := r.nextIndex[peer] - 1
		r.nextIndex[peer] = len(r.Log)
		r.tell(peer, "append_entries", raftBody{
			Index: index, LogTerm: r.Log[index].Term, Entries: r.Log[index+1:], Commit: r.commitIndex,
		})
	}
}

func (r *raft) appendEntries(body raftBody) raftBody {
	if body.Term < r.Term {
		return raftBody{}
	}
	r.become(follower)
	r.resetTimer()
	if body.Index >= len(r.Log) {
		return raftBody{Index: len(r.Log) - 1}
	}
	if r.Log[body.Index].Term != body.LogTerm {
		return raftBody{Index: r.commitIndex}
	}
	// This message may be an old one, so entries are removed only where they conflict with it.
	for offset, next := range body.Entries {
		if index := body.Index + 1 + offset; index == len(r.Log) || r.Log[index].Term != next.Term {
			r.Log = append(r.Log[:index], body.Entries[offset:]...)
			r.persist(index)
			break
		}
	}
	match := body.Index + len(body.Entries)
	r.commit(min(body.Commit, match))
	return raftBody{Index: match, Success: true}
}

func (r *raft) onAppended(peer string, body raftBody) {
	index := max(body.Index, r.matchIndex[peer])
	if body.Success {
		r.matchIndex[peer] = index
		r.commitByMajority()
	} else if index+1 < r.nextIndex[peer] {
		r.nextIndex[peer] = index + 1
		r.replicate(peer)
	}
}

func (r *raft) commitByMajority() {
	stored := []int{len(r.Log) - 1}
	for _, peer := range r.peers {
		stored = append(stored, r.matchIndex[peer])
	}
	slices.Sort(stored)
	// An older term's entry can be overwritten even though a majority has it.
	if index := stored[(len(stored)-1)/2]; r.Log[index].Term == r.Term {
		r.commit(index)
	}
}

func (r *raft) commit(index int) {
	if index <= r.commitIndex {
		return
	}
	for r.commitIndex < index {
		r.commitIndex++
		result := r.store.apply(r.Log[r.commitIndex].command)
		if request, isWaiting := r.waiting[r.commitIndex]; isWaiting {
			r.reply(request.Src, request.Body.MsgID, result)
			delete(r.waiting, r.commitIndex)
		}
	}
	r.report(len(r.Log))
}
