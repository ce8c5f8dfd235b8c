// Two ways to keep Raft's persistent state on the disk.

package main

import (
	"encoding/json"
	"errors"
	"os"
)

type persistentState struct {
	Term     int
	VotedFor string
	// The log begins with a placeholder, so its first index is 1.
	Log []entry
}

type storage interface {
	// load leaves the state as it is if nothing has been saved.
	load(state *persistentState)
	// save stores a state whose log is unchanged before the index from.
	save(state persistentState, from int)
}

// appendedFile adds one record for each change.
type appendedFile struct {
	syncs bool
	file  *os.File
}

// A record holds the log only from the index From on.
type record struct {
	persistentState
	From int
}

func (s *appendedFile) load(state *persistentState) {
	s.file = must(os.OpenFile("raft.jsonl", os.O_CREATE|os.O_RDWR|os.O_APPEND, 0o644))
	for decoder := json.NewDecoder(s.file); decoder.More(); {
		var next record
		check(decoder.Decode(&next))
		next.Log = append(state.Log[:next.From], next.Log...)
		*state = next.persistentState
	}
}

func (s *appendedFile) save(state persistentState, from int) {
	state.Log = state.Log[from:]
	check(json.NewEncoder(s.file).Encode(record{state, from}))
	if s.syncs {
		check(s.file.Sync())
	}
}

// rewrittenFile replaces the whole file for each change.
type rewrittenFile struct{}

func (rewrittenFile) load(state *persistentState) {
	if bytes, err := os.ReadFile("raft.json"); !errors.Is(err, os.ErrNotExist) {
		check(json.Unmarshal(must(bytes, err), state))
	}
}

func (rewrittenFile) save(state persistentState, _ int) {
	file := must(os.Create("raft.next"))
	check(errors.Join(json.NewEncoder(file).Encode(state), file.Sync(), file.Close()))
	check(os.Rename("raft.next", "raft.json"))
	folder := must(os.Open("."))
	check(errors.Join(folder.Sync(), folder.Close()))
}
