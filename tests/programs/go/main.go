// Nodes for the long tests of the WASI sandbox. They use only the standard library.
package main

import (
	"log"
	"os"
	"strings"
)

var programs = map[string]func(){
	"":              func() { runRaft(&appendedFile{syncs: true}) },
	"raft no-fsync": func() { runRaft(&appendedFile{}) },
	"raft rewrite":  func() { runRaft(rewrittenFile{}) },
	"broadcast":     runBroadcast,
	"probe files":   probe(files),
	"probe order":   probe(order),
	"probe waits":   probe(waits),
	"bad loop":      spinOnFlag,
	"bad signal":    awaitSignal,
	"bad memory":    hoard,
	"bad stack":     func() { recurse(0) },
	"bad panic":     writeNilMap,
	"bad deadlock":  func() { select {} },
	"bad exit":      func() { log.Fatal("giving up") },
}

func main() {
	program, isKnown := programs[strings.Join(os.Args[1:], " ")]
	if !isKnown {
		log.Fatalf("unknown arguments %q", os.Args[1:])
	}
	program()
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
